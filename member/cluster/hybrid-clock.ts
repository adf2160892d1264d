/**
 * Hybrid logical time: close to the wall clock, but never behind any known stamp. A new change always gets a later
 * stamp than any change the member has already seen, regardless of clock skew.
 */
import type { MemberId } from '../base/cluster/ids.ts';

export interface Stamp {
  /** Milliseconds since 1970. */
  readonly ms: number;
  /** Orders stamps within one millisecond. */
  readonly counter: number;
  /** The member that created the stamp. Breaks ties between equal times. */
  readonly by: MemberId;
}

export function compareStamps(a: Stamp, b: Stamp): number {
  if (a.ms !== b.ms) return a.ms - b.ms;
  if (a.counter !== b.counter) return a.counter - b.counter;
  if (a.by === b.by) return 0;
  return a.by < b.by ? -1 : 1;
}

export interface HybridClock {
  /** Returns a stamp that is later than all stamps created or seen so far. */
  next(wallMs: number, by: MemberId): Stamp;
  observe(stamp: Stamp): void;
}

export function createHybridClock(): HybridClock {
  let ms = 0;
  let counter = 0;
  return {
    next(wallMs, by) {
      const now = Math.floor(wallMs);
      if (now > ms) {
        ms = now;
        counter = 0;
      } else {
        counter++;
      }
      return { ms, counter, by };
    },
    observe(stamp) {
      if (stamp.ms > ms) {
        ms = stamp.ms;
        counter = stamp.counter;
      } else if (stamp.ms === ms && stamp.counter > counter) {
        counter = stamp.counter;
      }
    },
  };
}
