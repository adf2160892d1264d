/**
 * How a group stands to the *head*: the last event that any member has published for it (rule D33). It says when the two
 * must be compared again, and for how long they have disagreed. Times are of the monotonic clock.
 *
 * Invariant: while a dispute lasts, its start never moves.
 *
 * In a *dispute*, the head has another level than the node, and is not in line with its events. After one delay, the
 * head is *stuck*.
 */
import { never, type Millis } from '../../../../base/time/deadline.ts';

/** How often a group whose level stays the same is compared with its shared topic. */
const compareEveryMs = 100;

export class HeadWatch {
  #compareAtMs: Millis = 0;
  /** How many tasks had stopped when the node last looked for an alert to take over. -1 before it has looked. */
  #stopCount = -1;
  /** Since when the head has been apart from this node, with another level. `never` if it isn't. */
  #disputedSinceMs: Millis = never;
  /** True if the other members have not confirmed the last late change, until the data reaches the head. */
  #isLagging = false;

  get isDisputed(): boolean {
    return this.#disputedSinceMs !== never;
  }

  get isLagging(): boolean {
    return this.#isLagging;
  }

  /** Without its other two fields, a group only compares itself with its topic once more. */
  get isCalm(): boolean {
    return this.#disputedSinceMs === never && !this.#isLagging;
  }

  /** Negative if there is no dispute. */
  disputedForMs(nowMs: Millis): Millis {
    return nowMs - this.#disputedSinceMs;
  }

  isComparisonDue(nowMs: Millis): boolean {
    return nowMs >= this.#compareAtMs;
  }

  /** False if another task has stopped since the last look, so that this one may have to take its alert over. */
  hasLookedForOrphans(stopCount: number): boolean {
    return this.#stopCount === stopCount;
  }

  noteCompared(nowMs: Millis): void {
    this.#compareAtMs = nowMs + compareEveryMs;
  }

  noteLookedForOrphans(stopCount: number): void {
    this.#stopCount = stopCount;
  }

  noteDispute(nowMs: Millis): void {
    this.#disputedSinceMs = Math.min(this.#disputedSinceMs, nowMs);
  }

  endDispute(): void {
    this.#disputedSinceMs = never;
  }

  noteLagging(): void {
    this.#isLagging = true;
  }

  noteCaughtUp(): void {
    this.#isLagging = false;
  }
}
