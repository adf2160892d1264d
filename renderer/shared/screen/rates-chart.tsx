/** A chart of the points that each member receives. Members keep no history, so the chart is empty when it opens. */
import type { ReactElement } from 'react';
import { LineChart } from '../../ui/line-chart.tsx';
import { useNow } from '../../ui/use-now.ts';
import { ratesOf } from '../api/rates.ts';
import { longestMs, useSamples } from '../api/use-samples.ts';

const shortestMs = 60_000;

/** `marked` lists the members whose lines are highlighted and labelled. */
export function RatesChart({ marked = [] }: { readonly marked?: readonly string[] }): ReactElement {
  const samples = useSamples();
  const now = useNow(1000);
  const series = ratesOf(samples).map((one) => ({ ...one, isStrong: marked.includes(one.name) }));
  const label = 'Points per second on each member';
  const isEmpty = series.every(({ points }) => points.every(({ value }) => value === null));
  const from = Math.max(now - longestMs, Math.min(now - shortestMs, samples[0]?.at ?? now));
  return (
    <section className="border-b border-line-1 px-5 py-3 text-xs text-ink-3">
      <h2>{label}</h2>
      {isEmpty ? (
        <p className="grid h-[120px] place-items-center">Waiting for statistics from the members</p>
      ) : (
        <LineChart label={label} from={from} to={now} series={series} height={120} hasZero />
      )}
    </section>
  );
}
