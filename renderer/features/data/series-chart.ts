/** The first run through described series, as lines for a chart. Times are milliseconds since the start. */
import { valueAt, type Described } from '../../../member/base/series/series.ts';
import type { ChartSeries } from '../../ui/line-chart.tsx';

const mostLines = 8;
const mostPoints = 400;
const leastSeconds = 60;

export function seriesChart({ series, seconds }: Described): { readonly to: number; readonly series: ChartSeries[] } {
  // The chart goes a little further than the steps, to show what follows them.
  const end = Math.max(leastSeconds, Math.ceil(seconds * 1.2));
  const lines = series
    .flatMap((one) => one.fields.map((field) => ({ one, field })))
    .filter(({ field }) => field.steps.some(({ kind }) => kind === 'line' || kind === 'between'))
    .slice(0, mostLines)
    .map(({ one, field }, index): ChartSeries => {
      const step = one.every * Math.ceil(end / one.every / mostPoints);
      const points = Array.from({ length: Math.floor(end / step) + 1 }, (_, at) => {
        const value = valueAt(one, field, at * step);
        return { at: at * step * 1_000, value: typeof value === 'number' ? value : null };
      });
      return { name: `${one.key} ${field.name}`, points, isStrong: index === 0 };
    });
  return { to: end * 1_000, series: lines };
}
