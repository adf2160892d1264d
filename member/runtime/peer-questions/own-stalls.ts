/**
 * Keeps a member from taking its own stall for the others' silence (rule D33). A process that runs again handles its
 * timers before its sockets, so a question times out although the answer has arrived. Many callers take silence for
 * consent. Times are of the monotonic clock.
 *
 * A question that fails over 100 ms after its timeout is asked again for up to 2 s, at most twice.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { ClockPort } from '../ports.ts';
import type { OpinionPeers } from './opinion-peers.ts';

/** A timer that is later than this shows a stall. */
const punctualMs = 100;
/** What the others get after a stall. They have had their time to judge, but a connection may have to be opened again. */
const afterStallMs = 2_000;
/** A member that is always late must still page when the others really are silent. */
const mostRepeats = 2;

/** Whether this member has stalled, if something that was due at `dueMs` only happens now. */
export function hasStalled(dueMs: Millis, clock: ClockPort): boolean {
  return clock.nowMs() - dueMs > punctualMs;
}

/** How long the others have to answer after this member's stall. It is never more than `usualMs`. */
export function timeoutAfterStall(usualMs: Millis): Millis {
  return Math.min(usualMs, afterStallMs);
}

/** The same call, which is made again if its failure comes later than its timeout. */
export function repeatingAfterStalls(
  { call, delayMs }: Pick<OpinionPeers, 'call' | 'delayMs'>,
  clock: ClockPort,
): OpinionPeers['call'] {
  return (to, request, firstTimeoutMs, done) => {
    const attempt = (timeoutMs: Millis, repeatsLeft: number): void => {
      const dueMs = clock.nowMs() + timeoutMs;

      call(to, request, timeoutMs, (answer) => {
        const mayHaveMissedAnswer = answer === null && hasStalled(dueMs, clock);
        if (mayHaveMissedAnswer && repeatsLeft > 0) attempt(timeoutAfterStall(delayMs()), repeatsLeft - 1);
        else done(answer);
      });
    };

    attempt(firstTimeoutMs, mostRepeats);
  };
}
