const everyMs = 5_000;
const bytesPerMs = 25;

/** A member with thousands of tasks returns megabytes of statistics, so a large answer is read less often. */
export const pauseAfter = (bytes: number): number => Math.max(everyMs, bytes / bytesPerMs);

export interface Sample {
  readonly member: string;
  readonly at: number;
  /** The number of points that the member has received since it started. Null if the request failed. */
  readonly total: number | null;
  /** The planned time until the next sample. */
  readonly pauseMs: number;
}

interface MemberRates {
  readonly name: string;
  readonly points: readonly { readonly at: number; readonly value: number | null }[];
}

/** Points per second for each member. A failed request, a restart or a long pause leaves a gap in the series. */
export function ratesOf(samples: readonly Sample[]): readonly MemberRates[] {
  return [...new Set(samples.map(({ member }) => member))].map((name) => ({
    name,
    points: samples
      .filter(({ member }) => member === name)
      .map(({ at, total }, index, own) => {
        const before = own[index - 1];
        if (total === null || before === undefined || before.total === null) return { at, value: null };
        const ms = at - before.at;
        const isKnown = total >= before.total && ms > everyMs / 2 && ms < 3 * before.pauseMs;
        return { at, value: isKnown ? ((total - before.total) * 1_000) / ms : null };
      }),
  }));
}
