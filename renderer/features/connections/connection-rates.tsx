/** A chart of the points that each member receives. It starts out empty, because members keep no history. */
import { useEffect, useState, type ReactElement } from 'react';
import { z } from 'zod';
import { countsIn } from '../../../electron/contract/member-counts.ts';
import { useMemberApi } from '../../shared/api/member-api.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { wallNow } from '../../ui/clock.ts';
import { LineChart } from '../../ui/line-chart.tsx';
import { useNow } from '../../ui/use-now.ts';
import { everyMs, ratesOf, type Sample } from './rates.ts';

const [shortestMs, longestMs] = [60_000, 15 * 60_000];

export function ConnectionRates(): ReactElement {
  const samples = useSamples();
  const now = useNow(1000);
  const series = ratesOf(samples);
  const label = 'Points per second on each member';
  const isEmpty = series.every(({ points }) => points.every(({ value }) => value === null));
  const from = Math.max(now - longestMs, Math.min(now - shortestMs, samples[0]?.at ?? now));
  return (
    <section className="border-b border-line-1 px-5 py-3 text-xs text-ink-3">
      <h2>{label}</h2>
      {isEmpty ? (
        <p className="grid h-[120px] place-items-center">Waiting for statistics from the members</p>
      ) : (
        <LineChart label={label} from={from} to={now} series={series} height={120} />
      )}
    </section>
  );
}

function useSamples(): readonly Sample[] {
  const api = useMemberApi();
  const members = useAnswering();
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  useEffect(() => {
    const read = async (member: string): Promise<void> => {
      const answer = await api.read(member, '/debug/vars', z.unknown());
      const sample = { member, at: wallNow(), total: answer.ok ? (countsIn(answer.value)?.points ?? null) : null };
      setSamples((known) => [...known.filter(({ at }) => at > sample.at - longestMs), sample]);
    };
    const readAll = (): void => {
      if (!document.hidden) for (const member of members) void read(member);
    };
    readAll();
    const timer = setInterval(readAll, everyMs);
    return () => clearInterval(timer);
  }, [api, members]);
  return samples;
}
