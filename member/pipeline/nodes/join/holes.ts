/** The gaps in a member's data, which a shifted join meets again after its shift (rule D32). Times are unshifted seconds. */
import { farSeconds } from '../../../alerts/publishing/place.ts';
import type { Clock } from '../../environment.ts';

interface Hole {
  from: number;
  to: number;
}

/** An overloaded member has gap after gap. Beyond this many, the oldest two become one. */
const mostHoles = 32;

export class Holes {
  private readonly clock: Clock;
  /** For how long each shifted parent's points wait. */
  private readonly leads: readonly number[];
  private holes: Hole[] = [];

  constructor(clock: Clock, shifts: readonly number[]) {
    this.clock = clock;
    this.leads = shifts.map((shift) => shift - Math.min(...shifts)).filter((lead) => lead > 0);
  }

  get isEmpty(): boolean {
    return this.holes.length === 0;
  }

  add(from: number, to: number): void {
    const { holes } = this;
    const last = holes.at(-1);
    if (last !== undefined && from <= last.to) last.to = Math.max(last.to, to);
    else holes.push({ from, to });

    const [oldest, next] = holes;
    if (holes.length <= mostHoles || oldest === undefined || next === undefined) return;

    next.from = oldest.from;
    holes.shift();
  }

  /** Whether a result with this time, which is made from the `reach` seconds before it, has a hole on its past side. */
  affects(time: number, reach: number): boolean {
    for (const { from, to } of this.holes) {
      for (const lead of this.leads) {
        const end = to + lead + reach;
        // The clock ends it for data that is dated far back.
        if (from + lead < time && time <= end && Number(this.clock.wallNs()) / 1e9 < end + farSeconds) return true;
      }
    }
    return false;
  }

  save(): readonly number[] {
    return this.holes.flatMap(({ from, to }) => [from, to]);
  }

  load(saved: readonly number[]): void {
    this.holes = [];
    for (let at = 0; at + 1 < saved.length; at += 2) this.add(saved[at] ?? 0, saved[at + 1] ?? 0);
  }
}
