/**
 * The deliveries that a member makes by itself because an OK has waited (rule D54). They change no topic's state, and no
 * other owner takes them over.
 */
import type { Delivery, HandlerQueue } from '../delivery/delivery.ts';
import { markDeleted } from '../delivery/handler-set.ts';
import { queueLocal, restoredQueue, type LocalFacts } from '../delivery/local-deliveries.ts';
import type { DeliveryState } from '../delivery/state.ts';
import type { WaitingOk } from '../delivery/waiting-oks.ts';
import { eventFacts, eventKey, eventRef } from '../model/event-key.ts';
import type { Level, Publication } from '../model/publication.ts';
import { feedOf } from '../model/script-topic.ts';
import { feedsOf, isSameReceiver, worstHolder } from '../ownership/holders.ts';
import { shownAlert } from '../ownership/seen.ts';
import type { OwnershipState } from '../ownership/state.ts';
import type { StepContext } from '../step/state.ts';

/** The handler that the OK is for, unless it has stopped. A topic's handler may have been edited since. */
export function runningQueue({ handlers }: DeliveryState, { spec, isInline }: WaitingOk): HandlerQueue | undefined {
  const queues = handlers.get(feedOf(spec));
  return queues?.find((queue) => (isInline ? isSameReceiver(queue.spec, spec) : queue.spec.id === spec.id));
}

/** A deleted handler gets one attempt, as for its other events. */
export function queueOf(state: DeliveryState, waiting: WaitingOk): HandlerQueue {
  const running = runningQueue(state, waiting);
  if (running !== undefined) return running;

  const stopped = restoredQueue(state, waiting.spec, waiting.isInline);
  if (!waiting.isInline) markDeleted(state, stopped);
  return stopped;
}

export function waitedFacts({ wallMs }: DeliveryState, { key, publication, previousLevel }: WaitingOk): LocalFacts {
  return { publication, ref: eventRef(key, publication), previousLevel, sinceWallMs: wallMs, purpose: 'waited' };
}

export function sendWaited(context: StepContext<DeliveryState>, waiting: WaitingOk): void {
  queueLocal(context, queueOf(context.state, waiting), waitedFacts(context.state, waiting));
}

/** Gives the handler a level that it has had before, under a key of its own. */
export function sendRestated(
  context: StepContext<DeliveryState>,
  queue: HandlerQueue,
  publication: Publication,
  previousLevel: Level,
): void {
  const { wallMs, options } = context.state;
  const ref = eventRef(eventKey(publication, `restated by ${options.self} at ${wallMs}`), publication);

  observeMade(context, { publication, ref });
  queueLocal(context, queue, { publication, ref, previousLevel, sinceWallMs: wallMs, purpose: 'restated' });
}

/** Reports an event that no topic has handled. The app would otherwise take it for lost. */
export function observeMade(
  { out }: StepContext<DeliveryState>,
  { publication, ref }: Pick<Delivery, 'publication' | 'ref'>,
): void {
  out.observe({ kind: 'handled', ...ref, ...eventFacts(publication), rank: 0, latencyMs: 0 });
}

/** Whether the delivery was made from a stored state, which keeps no data. */
export function isFromState({ purpose, publication }: Delivery): boolean {
  return purpose === 'restated' || (purpose === 'lead' && publication.task === '');
}

/** Whether such a delivery is no longer true. Another owner or handler may have sent a newer level meanwhile. */
export function isOutdated(state: OwnershipState, delivery: Delivery): boolean {
  const { purpose, publication, alertQueue, sinceWallMs, leadsTo } = delivery;
  // Only the member that sends the page can keep the order.
  if (leadsTo !== null) return leadsTo.status !== 'queued';
  if (purpose === null || purpose === 'lead') return false;

  // A standalone member's queue keeps the order, unless it is held up while another handler's gets through.
  const { spec, lastFailure } = alertQueue.queue;
  const hasFailed = lastFailure !== null && lastFailure.atWallMs >= sinceWallMs;
  if (!state.view.isInitialized && !hasFailed) return false;

  const { event, level, task } = publication;
  if (task === '') return shownAlert(state, publication)?.level !== level;

  const holder = worstHolder(state, feedsOf(state, spec, event), event);
  return (holder?.seen.level ?? 'OK') !== level;
}
