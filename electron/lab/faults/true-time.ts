/** Corrects the times that a member reports while the lab makes its clock wrong. Has no side effects. */

/** From this true time on, the member's clock was this far ahead. */
export interface ClockSetting {
  readonly from: number;
  readonly aheadMs: number;
}

/** A member hears of a new setting a moment after the lab has noted it. */
const slackMs = 1_000;

/**
 * The true time at which the member's clock showed `at`. `settings` are sorted by time. A clock that was set back shows
 * some times twice, and then the later one is meant.
 */
export function trueTime(settings: readonly ClockSetting[], at: number, now: number): number {
  // One reading for each period of the clock, the first of which had no fault: what `at` means if it is from then.
  const readings = [{ from: -Infinity, aheadMs: 0 }, ...settings].map(({ from, aheadMs }, index) => ({
    time: at - aheadMs,
    from,
    until: (settings[index]?.from ?? now) + slackMs,
  }));

  const fitting = readings.findLast(({ time, from, until }) => time >= from && time <= until);
  if (fitting !== undefined) return fitting.time;

  // None fits if the member was frozen, because it hears of a new setting only when it is thawed.
  const [nearest] = readings.toSorted((a, b) => Math.abs(a.time - now) - Math.abs(b.time - now));
  return nearest?.time ?? at;
}
