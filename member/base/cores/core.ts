import type { Millis } from '../time/deadline.ts';

/** The current time on a process's monotonic clock and wall clock. */
export interface Now {
  /** Monotonic: it never goes backwards. */
  readonly nowMs: Millis;
  /** Milliseconds since 1970; may jump. */
  readonly wallMs: number;
}

/**
 * A part of the member that makes decisions without any IO: gossip, the cluster, alerts. The same events at the same
 * times always give the same outputs. The caller's loop:
 *
 * 1. When something has happened (a packet, a command, a response), pass it to `step` together with the time.
 * 2. Perform the outputs in order. Outputs after a synced `persist` wait until its data is on disk.
 * 3. Call `nextDeadline`. When that deadline is reached, pass in any events that are waiting, followed by
 *    `{ kind: 'wake' }`.
 *
 * `member/runtime/links/core-driver.ts` implements this loop. The main file of each core begins with an example.
 */
export interface Core<Event, Output> {
  /** Returns the outputs, which the caller must process in order. */
  step(event: Event, now: Now): readonly Output[];
  /** The time at which the caller must next pass in `{ kind: 'wake' }`. It may change with each step. */
  nextDeadline(): Millis;
}
