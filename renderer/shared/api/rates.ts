import type { ChartSeries } from '../../ui/line-chart.tsx';

/** A member with many tasks returns a lot of statistics, so they are not read more often than this. */
export const everyMs = 5_000;

export interface Sample {
  readonly member: string;
  readonly at: number;
  /** The number of points that the member has received since it started. Null if the request failed. */
  readonly total: number | null;
}

/** Points per second for each member. A failed request, a restart or a long pause leaves a gap in the series. */
export function ratesOf(samples: readonly Sample[]): readonly ChartSeries[] {
  return [...new Set(samples.map(({ member }) => member))].map((name) => ({
    name,
    points: samples
      .filter(({ member }) => member === name)
      .map(({ at, total }, index, own) => {
        const before = own[index - 1];
        if (total === null || before === undefined || before.total === null) return { at, value: null };
        const ms = at - before.at;
        const isKnown = total >= before.total && ms > everyMs / 2 && ms < 3 * everyMs;
        return { at, value: isKnown ? ((total - before.total) * 1_000) / ms : null };
      }),
  }));
}
