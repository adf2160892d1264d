/**
 * Handlers that send to one address with one credential share its concurrency and its `Retry-After`, and take turns (rule
 * D18). Queues, retries and refusals stay with each handler, so a wrong channel delays no other.
 */
import type { Millis } from '../../base/deadline.ts';
import type { AttemptFailure } from '../model/handler-port.ts';
import { markQueue } from './changes.ts';
import type { HandlerQueue } from './delivery.ts';
import { ceilingStep, retryDelayMs } from './pace.ts';
import type { DeliveryState } from './state.ts';

export interface Destination {
  readonly key: string;
  runningCount: number;
  /** Throttling lowers this below the concurrency of the handlers' kind. It rises slowly. */
  ceiling: number;
  pausedUntilMs: Millis;
  /** Since when it has had requests, and has neither accepted nor throttled one. Null while it is idle. */
  unheardSinceMs: Millis | null;
  /** The handlers that wait for their turn, in order. Those with a CRITICAL go first. */
  readonly waiting: readonly [urgent: Set<HandlerQueue>, others: Set<HandlerQueue>];
}

function destinationOf(
  { destinations }: DeliveryState,
  { prepared: { effect } }: HandlerQueue,
): Destination | undefined {
  const key = effect.kind === 'send' ? effect.destination : undefined;
  if (key === undefined) return undefined;
  let found = destinations.get(key);
  if (found === undefined) {
    const waiting = [new Set<HandlerQueue>(), new Set<HandlerQueue>()] as const;
    found = { key, runningCount: 0, ceiling: Infinity, pausedUntilMs: 0, unheardSinceMs: null, waiting };
    destinations.set(key, found);
  }
  return found;
}

function firstOf({ waiting: [urgent, others] }: Destination): HandlerQueue | undefined {
  const [first] = urgent.size > 0 ? urgent : others;
  return first;
}

/** For a handler with an attempt that is due. If it may not start now, it is looked at again when its turn comes. */
export function awaitTurn(state: DeliveryState, queue: HandlerQueue): boolean {
  const destination = destinationOf(state, queue);
  // A changed definition or configuration may have given it another destination.
  if (queue.waitsAt !== destination) leaveLine(state, queue);
  if (destination === undefined || queue.prepared.effect.kind !== 'send') return true;
  const [urgent, others] = destination.waiting;
  if (queue.criticalCount > 0) others.delete(queue);
  if (!urgent.has(queue)) (queue.criticalCount > 0 ? urgent : others).add(queue);
  queue.waitsAt = destination;
  if (destination.runningCount >= Math.min(queue.prepared.effect.concurrency, Math.floor(destination.ceiling)))
    return false;
  const first = firstOf(destination) ?? queue;
  if (state.nowMs < destination.pausedUntilMs)
    state.timers.set(first, destination.pausedUntilMs, { kind: 'queue', queue: first });
  else if (first !== queue) markQueue(state, first);
  else return true;
  return false;
}

/** Call this when the handler has used its turn, or has nothing to send any more. */
export function leaveLine(state: DeliveryState, queue: HandlerQueue): void {
  const destination = queue.waitsAt;
  if (destination === undefined) return;
  queue.waitsAt = undefined;
  for (const line of destination.waiting) line.delete(queue);
  callNext(state, destination);
}

/** Returns the destination that the attempt occupies. */
export function occupy(state: DeliveryState, queue: HandlerQueue): Destination | undefined {
  const destination = destinationOf(state, queue);
  if (destination === undefined) return undefined;
  destination.runningCount++;
  destination.unheardSinceMs ??= state.nowMs;
  return destination;
}

export function vacate(state: DeliveryState, destination: Destination, failure: AttemptFailure | null): void {
  const { nowMs, view } = state;
  if (failure?.kind === 'throttled') destination.ceiling = Math.max(1, Math.floor(destination.runningCount / 2));
  else if (failure === null) destination.ceiling += ceilingStep;
  if (failure?.kind === 'throttled' || failure?.retryAfterMs !== undefined) {
    // The limit may concern only that handler's channel.
    const pauseMs = Math.min(retryDelayMs(failure, 1, 0), view.delayPerMemberMs);
    destination.pausedUntilMs = Math.max(destination.pausedUntilMs, nowMs + pauseMs);
  }
  if (failure === null || failure.kind === 'throttled')
    destination.unheardSinceMs = Math.max(nowMs, destination.pausedUntilMs);
  destination.runningCount--;
  callNext(state, destination);
}

function callNext(state: DeliveryState, destination: Destination): void {
  const first = firstOf(destination);
  if (first !== undefined) markQueue(state, first);
  else if (destination.runningCount === 0) destination.unheardSinceMs = null;
}

/** An idle destination starts afresh. */
export function forgetIdleDestinations({ destinations, nowMs }: DeliveryState): void {
  for (const one of destinations.values())
    if (one.runningCount === 0 && firstOf(one) === undefined && nowMs >= one.pausedUntilMs)
      destinations.delete(one.key);
}
