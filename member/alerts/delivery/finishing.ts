/** Takes deliveries out of their queue, and reports attempts and the events that a handler gives up on. */
import type { Millis } from '../../base/deadline.ts';
import { dropReasons, type DropReason, type EventRef } from '../../base/observation.ts';
import type { StepContext } from '../context.ts';
import type { Outcome } from '../model/handler-port.ts';
import type { AlertsState } from '../state.ts';
import { holdsPlace, overtakes, type Delivery, type HandlerQueue } from './delivery.ts';

/** Ends a delivery on this member's own decision. `matchError` is set if the handler's `match` has failed. */
export function finish(
  context: StepContext,
  delivery: Delivery,
  outcome: Outcome,
  matchError: string | null = null,
): void {
  context.recordDelivery(delivery, outcome, matchError);
  unqueue(context.state, delivery, outcome);
  if (isDropReason(outcome)) noteDrop(context, delivery.line.queue, delivery.ref, outcome);
  context.storeOf(delivery).finished(context, delivery);
}

/** Ends the delivery if its handler must not get the event, and returns false then. */
export function mustSend(context: StepContext, delivery: Delivery): boolean {
  const verdict = context.storeOf(delivery).judge(context.state, delivery);
  if (verdict.kind === 'send') {
    delivery.previousLevel = verdict.previousLevel;
    return true;
  }
  const error = verdict.kind === 'unmatched' ? verdict.error : null;
  if (error !== null) noteAttempt(context, delivery.line.queue, delivery.ref, { durationMs: 0, error });
  finish(context, delivery, verdict.kind, error);
  return false;
}

/** Only takes the delivery out of its line. For an event that another owner has dealt with. */
export function unqueue(state: AlertsState, delivery: Delivery, outcome: Outcome | null): void {
  if (delivery.status === 'finished') return;
  const { line } = delivery;
  const { queue, deliveries } = line;
  delivery.status = 'finished';
  delivery.outcome = outcome;
  const index = deliveries.indexOf(delivery);
  if (index === 0) deliveries.shift();
  else {
    deliveries.splice(index, 1);
    if (holdsPlace(outcome))
      for (const earlier of deliveries.slice(0, index)) earlier.isOvertaken ||= overtakes(delivery, earlier);
  }
  queue.size--;
  queue.fresh.clear(line);
  queue.retries.clear(line);
  if (deliveries.length === 0) queue.lines.delete(line.id);
  state.changedLines.add(line);
}

function isDropReason(outcome: Outcome): outcome is DropReason {
  return dropReasons.some((reason) => reason === outcome);
}

export function noteDrop({ state, out }: StepContext, queue: HandlerQueue, ref: EventRef, reason: DropReason): void {
  const { id: handler, kind: handlerKind } = queue.spec;
  const error = queue.lastFailure?.message ?? null;
  out.observe({ kind: 'delivery-dropped', ...ref, handler, handlerKind, reason, error });
  // Merging repeats loses no change of level.
  if (reason === 'merged') return;
  queue.givenUp.count++;
  queue.givenUp.atMs = state.nowMs;
}

export function noteAttempt(
  { out }: StepContext,
  { spec }: HandlerQueue,
  { topic, event, level, eventTime, key }: EventRef,
  result: { readonly durationMs: Millis; readonly error: string | null; readonly retryInMs?: Millis | undefined },
): void {
  const { durationMs, error, retryInMs } = result;
  // Written field by field, because an object built with spread syntax takes several times as much memory, and many of
  // these objects are kept.
  const attempt = {
    kind: 'handler-attempt',
    topic,
    event,
    level,
    eventTime,
    key,
    handler: spec.id,
    handlerKind: spec.kind,
    durationMs,
    error,
  } as const;
  out.observe(retryInMs === undefined ? attempt : { ...attempt, retryInMs });
}
