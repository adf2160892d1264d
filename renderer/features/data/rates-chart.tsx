/** A chart of the points that each member receives. It is empty when it opens. */
import type { ReactElement } from 'react';
import { useNow } from '../../ui/use-now.ts';
import { ratesOf } from '../../shared/api/rates.ts';
import { longestMs, useSamples } from './use-samples.ts';
import { TimeChart, type ChartLine } from '../../shared/chart/time-chart.tsx';

const shortestMs = 60_000;

/** `marked` lists the members whose lines are highlighted and labelled. */
export function RatesChart({ marked = [] }: { readonly marked?: readonly string[] }): ReactElement {
  const samples = useSamples();
  const now = useNow(1000);
  const lines = ratesOf(samples).map(({ name, points }): ChartLine => ({
    key: name,
    name,
    curve: points.map(({ at, value }) => [at, value]),
    tone: marked.includes(name) ? 'plain' : undefined,
  }));
  const label = 'Points per second on each member';
  const isEmpty = lines.every(({ curve }) => curve.every(([, value]) => value === null));
  const from = Math.max(now - longestMs, Math.min(now - shortestMs, samples[0]?.at ?? now));
  return (
    <section className="border-b border-line-1 px-5 py-3 text-xs text-ink-3">
      <h2>{label}</h2>
      {isEmpty ? (
        <p className="grid h-[120px] place-items-center">Waiting for statistics from the members</p>
      ) : (
        <TimeChart label={label} fromMs={from} toMs={now} lines={lines} height={120} hasZero />
      )}
    </section>
  );
}
