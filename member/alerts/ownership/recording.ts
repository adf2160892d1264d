/** Tells the history what has become of deliveries. What an alert's level was depends on the pending events. */
import type { StepContext } from '../step/state.ts';
import type { Delivery } from '../delivery/delivery.ts';
import { isDropReason, noteDrop, unqueue } from '../delivery/finishing.ts';
import { happenedMs } from '../history/dating.ts';
import { handlersOf, isEntry, record, recordOutcome, type Occasion } from '../history/recording.ts';
import type { Outcome } from '../model/handler-port.ts';
import type { AlertsState } from '../state.ts';
import { previousLevelOf } from './verdict.ts';

export function occasionOf(
  state: AlertsState,
  { publication, pending, previousLevel, sinceWallMs, isResent }: Delivery,
): Occasion {
  return {
    publication,
    previousLevel: previousLevel ?? (pending === null ? 'OK' : previousLevelOf(state, pending)),
    sinceWallMs: pending === null ? sinceWallMs : happenedMs(pending),
    isShared: pending !== null,
    handlerCount: pending?.deliveries.length ?? handlersOf(state, publication).length,
    isResent,
  };
}

/** Takes a delivery that this member has ended out of its line. `matchError` is set if the handler's `match` has failed. */
export function endDelivery(
  context: StepContext<AlertsState>,
  delivery: Delivery,
  outcome: Outcome,
  matchError: string | null,
): void {
  recordDelivery(context, delivery, outcome, matchError);
  unqueue(context.state, delivery, outcome);
  if (isDropReason(outcome)) noteDrop(context, delivery.line.queue, delivery.ref, outcome);
}

function recordDelivery(
  context: StepContext<AlertsState>,
  delivery: Delivery,
  outcome: Outcome,
  matchError: string | null,
): void {
  const { pending, line, failure } = delivery;
  if (outcome === 'no-change') return;
  // An event that is late for all handlers is no change.
  if (outcome === 'late' && pending?.deliveries.some((other) => other.outcome === 'accepted') !== true) return;
  const occasion = occasionOf(context.state, delivery);
  if (outcome === 'merged' && !delivery.publication.roster) return record(context, occasion, []);
  if (pending?.trail.only !== undefined && !delivery.isResent) return;
  const error = outcome === 'unmatched' ? matchError : (failure ?? line.queue.lastFailure)?.message;
  recordOutcome(context, occasion, line.queue, outcome === 'merged' ? 'superseded' : outcome, error ?? null);
}

/** Opens a change whose first attempt has failed, so that its repeats have something to be counted with. */
export function recordDelay(context: StepContext<AlertsState>, delivery: Delivery): void {
  const occasion = occasionOf(context.state, delivery);
  if (isEntry(delivery.publication, occasion.previousLevel) && !delivery.isResent) record(context, occasion, []);
}
