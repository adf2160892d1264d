/** How the owners and the senders change a delivery, and the list of what must then be looked at. */
import type { Millis } from '../../base/deadline.ts';
import type { Level } from '../model/publication.ts';
import type { Delivery, HandlerQueue, Line } from './delivery.ts';
import type { DeliveryState } from './state.ts';

/** Whoever changes a line says so, and `sending/` looks at it before the step ends. */
export function markLine({ changedLines }: DeliveryState, line: Line): void {
  changedLines.add(line);
}

export function markQueue({ changedQueues }: DeliveryState, queue: HandlerQueue): void {
  changedQueues.add(queue);
}

/** Also yields the lines that change meanwhile. */
export function* takeChangedLines({ changedLines }: DeliveryState): Iterable<Line> {
  for (const line of changedLines) if (changedLines.delete(line)) yield line;
}

export function* takeChangedQueues({ changedQueues }: DeliveryState): Iterable<HandlerQueue> {
  for (const queue of changedQueues) if (changedQueues.delete(queue)) yield queue;
}

/** It is this member's turn to send the event. */
export function activate(state: DeliveryState, delivery: Delivery): void {
  delivery.status = 'queued';
  delivery.turnSinceMs = state.nowMs;
  delivery.failure = null;
  markLine(state, delivery.line);
}

export function standBy(state: DeliveryState, delivery: Delivery): void {
  delivery.status = 'standby';
  delivery.isCollected = false;
  markLine(state, delivery.line);
}

export function scheduleAttempt(delivery: Delivery, atMs: Millis): void {
  delivery.dueMs = atMs;
}

/** The handler gets the event, and is told that the alert had this level before. */
export function approve(delivery: Delivery, previousLevel: Level): void {
  delivery.previousLevel = previousLevel;
}
