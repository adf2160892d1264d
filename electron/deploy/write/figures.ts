/** Measures a member's load, so that a rollout can show how much the changes increase or reduce it. */
import type { MemberFigures } from '../../contract/connections.ts';

/** A member's cumulative counts since it started. */
export interface MemberCounts {
  readonly at: number;
  readonly points: number;
  readonly alerts: number;
  readonly failingTasks: number;
}

/** The minimum interval for computing an alert rate. Over a shorter one, a single alert would look like a flood. */
const shortestForAlertsMs = 20_000;

/**
 * Compares two sets of counts from the same member. The rates are null if the interval is too short, or if the member
 * restarted.
 */
export function figuresBetween(first: MemberCounts | null, last: MemberCounts): MemberFigures {
  const ms = first === null ? 0 : last.at - first.at;
  const rate = (key: 'points' | 'alerts', shortestMs: number, perMs: number): number | null => {
    const more = last[key] - (first?.[key] ?? 0);
    return ms < shortestMs || more < 0 ? null : (more * perMs) / ms;
  };

  return {
    pointsPerSecond: rate('points', 1_000, 1_000),
    alertsPerMinute: rate('alerts', shortestForAlertsMs, 60_000),
    failingTasks: last.failingTasks,
  };
}
