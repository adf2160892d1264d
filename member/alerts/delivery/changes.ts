/**
 * The few ways in which other folders may change a delivery, and the list of what has changed in this step. A change
 * starts no attempt by itself. It marks its queue, and `sending/sending.ts` looks at the marked queues before the step
 * ends.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { Level } from '../model/publication.ts';
import type { Delivery, HandlerQueue, AlertQueue } from './delivery.ts';
import type { DeliveryState } from './state.ts';

/** Call this after any change to the alert's deliveries. */
export function markAlertQueue({ changedAlertQueues }: DeliveryState, alertQueue: AlertQueue): void {
  changedAlertQueues.add(alertQueue);
}

/** Call this when the handler may be able to start an attempt. */
export function markQueue({ changedQueues }: DeliveryState, queue: HandlerQueue): void {
  changedQueues.add(queue);
}

/** Also yields the alert queues that change meanwhile. */
export function* takeChangedAlertQueues(state: DeliveryState): Iterable<AlertQueue> {
  const { changedAlertQueues } = state;
  for (const alertQueue of changedAlertQueues) {
    changedAlertQueues.delete(alertQueue);
    noteQueueChange(state, alertQueue);
    yield alertQueue;
  }
}

/** Keeps the index up to date, and marks the alert queues that wait for this one. */
function noteQueueChange(state: DeliveryState, alertQueue: AlertQueue): void {
  const { alertQueuesById } = state;
  const { id, deliveries, heldUp } = alertQueue;
  const withId = alertQueuesById.get(id);

  if (deliveries.length === 0) {
    withId?.delete(alertQueue);
    if (withId?.size === 0) alertQueuesById.delete(id);
  } else if (withId === undefined) alertQueuesById.set(id, new Set([alertQueue]));
  else withId.add(alertQueue);

  if (heldUp === null) return;
  alertQueue.heldUp = null;
  for (const waiting of heldUp) markAlertQueue(state, waiting);
}

/** `waiting` is looked at again when `first` changes. */
export function holdUp(first: AlertQueue, waiting: AlertQueue): void {
  (first.heldUp ??= new Set()).add(waiting);
}

export function* takeChangedQueues({ changedQueues }: DeliveryState): Iterable<HandlerQueue> {
  for (const queue of changedQueues) if (changedQueues.delete(queue)) yield queue;
}

/** It is this member's turn to send the event. */
export function activate(state: DeliveryState, delivery: Delivery): void {
  delivery.status = 'queued';
  delivery.turnSinceMs = state.nowMs;
  delivery.failure = null;
  markAlertQueue(state, delivery.alertQueue);
}

/** It is another owner's turn. */
export function standBy(state: DeliveryState, delivery: Delivery): void {
  delivery.status = 'standby';
  delivery.isCollected = false;
  markAlertQueue(state, delivery.alertQueue);
}

/** No attempt starts before this time. */
export function scheduleAttempt(delivery: Delivery, atMs: Millis): void {
  delivery.dueMs = atMs;
}

/** The handler gets the event, and is told that the alert had this level before. */
export function approve(delivery: Delivery, previousLevel: Level): void {
  delivery.previousLevel = previousLevel;
}

/** The handler gets this OK only later, because that task holds its ID (rule D54). */
export function postpone(delivery: Delivery, task: string): void {
  delivery.waitsFor = task;
}

/** No more OKs go before this page (rule D54). */
export function noteLed(page: Delivery): void {
  page.wasLed = true;
}
