import { formatGoDuration } from '../base/time/duration.ts';
import type { MemberId } from '../base/cluster/ids.ts';

/** The maximum tolerated clock skew. */
const toleranceMs = 600_000;

/** Another member's wall clock, compared with this member's when the response arrived. */
export interface ClockSeen {
  readonly member: MemberId;
  /** How far this member's clock is ahead of the other one. Negative if it is behind. */
  readonly aheadMs: number;
}

/**
 * Checks this member's clock. Handler changes are ordered by time, so a member whose clock is wrong must not change
 * handlers. The clock counts as correct if a majority of members, including this one, roughly agree with it. Returns
 * undefined in that case. Otherwise returns the closest of the clocks that disagree.
 */
export function findClockFault(clocks: readonly ClockSeen[]): ClockSeen | undefined {
  const others = clocks
    .filter(({ aheadMs }) => Math.abs(aheadMs) > toleranceMs)
    .sort((a, b) => Math.abs(a.aheadMs) - Math.abs(b.aheadMs));
  const sharing = clocks.length - others.length + 1;
  return sharing > others.length ? undefined : others[0];
}

export function describeClockFault({ member, aheadMs }: ClockSeen): string {
  const difference = formatGoDuration(BigInt(Math.round(Math.abs(aheadMs) / 1_000)) * 1_000_000_000n);
  const tolerance = formatGoDuration(BigInt(toleranceMs) * 1_000_000n);
  const where = `${difference} ${aheadMs > 0 ? 'ahead of' : 'behind'} the clock of member ${member}`;
  return `the clock of this member is ${where} (at most ${tolerance} is allowed): set the clock and try again`;
}
