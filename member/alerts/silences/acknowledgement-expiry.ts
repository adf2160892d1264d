/**
 * Ends the acknowledgements whose time is over, so that their alerts are repeated again (rule D36). `alerts.ts` calls
 * it from a timer, which it sets anew while any acknowledgement has an expiry.
 */
import type { StepContext } from '../step/state.ts';
import { armExpiry, mergeRecords } from './book.ts';
import type { SilencesState } from './state.ts';

/** Acknowledgements expire by the wall clock, which can jump, so the timer never waits longer than this. */
const longestExpiryWaitMs = 10_000;

/** An expired acknowledgement is ended like any other, so that it also ends on the members that know no expiry. */
export function expireAcknowledgements(context: StepContext<SilencesState>): void {
  const { state } = context;
  const { expiring, records } = state.silences;
  let nextMs = longestExpiryWaitMs;

  for (const [id, untilMs] of expiring) {
    const record = records.get(id);
    if (untilMs > state.wallMs) nextMs = Math.min(nextMs, untilMs - state.wallMs);
    else if (record !== undefined) mergeRecords(context, [{ ...record, endedMs: untilMs }], null);
  }

  if (expiring.size > 0) armExpiry(state, Math.max(1, nextMs));
}
