/**
 * Counts a `group` handler's `wait`: how long a new group collects alerts before its first message (rule D39). It
 * counts the time for which the group has had alerts. A recovery only pauses the count, or a host in a crash loop would
 * never page. Times are of the monotonic clock.
 */
import { never, type Millis } from '../../base/time/deadline.ts';
import type { GroupEffect } from '../model/event.ts';

export class FirstWait {
  readonly #waitMs: Millis;
  /** The count starts anew after this long without alerts. */
  readonly #forgetMs: Millis;
  /** Since when the group has had alerts without a break. `never` while it has none. */
  #sinceMs: Millis = never;
  /** For how long it had alerts before that. */
  #earlierMs: Millis = 0;
  /** When the last of those went. */
  #endedMs: Millis = 0;

  constructor({ waitMs, intervalMs }: Pick<GroupEffect, 'waitMs' | 'intervalMs'>) {
    this.#waitMs = waitMs;
    this.#forgetMs = Math.max(waitMs, intervalMs);
  }

  /** When the wait is over. `never` while the group has no alerts. */
  get overMs(): Millis {
    return this.#sinceMs + this.#waitMs - this.#earlierMs;
  }

  /** When a paused count starts anew. `never` unless it is paused. */
  get forgottenMs(): Millis {
    return this.#sinceMs === never && this.#earlierMs > 0 ? this.#endedMs + this.#forgetMs : never;
  }

  get hasBegun(): boolean {
    return this.#sinceMs !== never || this.#earlierMs > 0;
  }

  /** The group has alerts, of which the first has arrived at this time. */
  noteAlerts(arrivalMs: Millis): void {
    // An alert that returns from a silence has arrived before the time that is already counted.
    this.#sinceMs = Math.min(this.#sinceMs, this.#earlierMs > 0 ? Math.max(arrivalMs, this.#endedMs) : arrivalMs);
  }

  /**
   * The group has no alerts. A member that was behind doesn't know when they have ended, so it doesn't count their
   * time.
   */
  noteNone(nowMs: Millis, isBehind: boolean): void {
    if (this.#sinceMs !== never && !isBehind) {
      this.#earlierMs += nowMs - this.#sinceMs;
      this.#endedMs = nowMs;
    }

    this.#sinceMs = never;
    if (nowMs >= this.#endedMs + this.#forgetMs) this.reset();
  }

  reset(): void {
    this.#sinceMs = never;
    this.#earlierMs = 0;
  }
}
