/**
 * What owners tell each other about an event that is not complete yet: which handlers have it, and who is trying.
 * Another owner then sends the event only to the handlers that still lack it (rule D18).
 */
import { unqueue } from '../delivery/delivery-outcomes.ts';
import type { Delivery } from '../delivery/delivery.ts';
import type { DeliveryState } from '../delivery/state.ts';
import { joinSends } from '../model/sends.ts';
import { tell } from '../peers/queues.ts';
import type { PeersState } from '../peers/state.ts';
import type { StepContext } from '../step/state.ts';
import type { EventProgress, HandlerProgress } from '../wire/messages.ts';
import { noteAnnounced } from './seen.ts';
import { sendsOfEvent } from './sends.ts';
import type { OwnershipState, Pending } from './state.ts';

/** Merges what another owner, or this one before a restart, knew about a delivery. Returns true if it has ended. */
export function takeProgress(state: DeliveryState, delivery: Delivery, known: HandlerProgress): boolean {
  delivery.timeouts = Math.max(delivery.timeouts, known.timeouts);
  delivery.sends = joinSends(delivery.sends, sendsOfEvent(delivery, known.sends));

  if (known.state === 'waiting' || known.state === 'trying') {
    if (known.claim < noPriority) delivery.worstPriority = Math.max(delivery.worstPriority, known.claim);
    if (known.refusedBy.length > 0) delivery.refusedBy = [...new Set([...delivery.refusedBy, ...known.refusedBy])];
    return false;
  }

  // A running attempt can't be taken back. Its own result ends the delivery.
  if (delivery.status === 'running' || delivery.status === 'finished') return false;

  delivery.sends = joinSends(delivery.sends, known.sends);
  unqueue(state, delivery, known.state);
  return true;
}

/** The priority of an owner that does not want the turn. Any other one beats it. */
export const noPriority = 2 ** 32 - 1;

/** Applies `takeProgress` to each of the event's deliveries. */
export function mergeProgress(state: OwnershipState, pending: Pending, handlers: readonly HandlerProgress[]): void {
  let hasEnded = false;
  for (const delivery of pending.deliveries) {
    const known = handlers.find(({ handler }) => handler === delivery.sender.id);
    if (known !== undefined && takeProgress(state, delivery, known)) hasEnded = true;
  }

  if (hasEnded) state.changedPending.add(pending);
}

/** Takes another member's news. An owner gets the handlers' progress, and any other member only the alert's level. */
export function receiveProgress({ state, out }: StepContext<OwnershipState>, progress: EventProgress): void {
  const pending = state.pending.get(progress.key);
  if (pending !== undefined) mergeProgress(state, pending, progress.handlers);
  else if (progress.seen !== null) noteAnnounced(state, out, progress.seen);
}

/** Queues the event's progress for its other owners. */
export function tellOwners(state: PeersState, { knownOwners, key }: Pending): void {
  for (const peer of state.peers.values()) if (knownOwners.has(peer.id)) tell(state, peer, key, true);
}

/** Tells the members that don't own the topic about an event that is taking long, so that they show its level too. */
export function announce(state: PeersState, pending: Pending): void {
  if (pending.isAnnounced) return;
  pending.isAnnounced = true;
  for (const peer of state.peers.values()) if (!pending.knownOwners.has(peer.id)) tell(state, peer, pending.key, false);
}
