/** The first run through described series, as lines for a chart. Times are milliseconds since the start. */
import { valueAt, type Described } from '../../../electron/contract/series/series.ts';
import type { ChartLine } from '../../shared/chart/time-chart.tsx';

const mostLines = 8;
const mostPoints = 400;
const leastSeconds = 60;

export function seriesChart({ series, seconds }: Described): { readonly toMs: number; readonly lines: ChartLine[] } {
  // The chart goes a little further than the steps, to show what follows them.
  const end = Math.max(leastSeconds, Math.ceil(seconds * 1.2));
  const lines = series
    .flatMap((one) => one.fields.map((field) => ({ one, field })))
    .filter(({ field }) => field.steps.some(({ kind }) => kind === 'line' || kind === 'between'))
    .slice(0, mostLines)
    .map(({ one, field }, index): ChartLine => {
      const step = one.every * Math.ceil(end / one.every / mostPoints);
      const curve = Array.from({ length: Math.floor(end / step) + 1 }, (_, at) => {
        const value = valueAt(one, field, at * step);
        return [at * step * 1_000, typeof value === 'number' ? value : null] as const;
      });
      return { key: `${one.key} ${field.name}`, name: '', curve, tone: index === 0 ? 'plain' : undefined };
    });
  return { toMs: end * 1_000, lines };
}
