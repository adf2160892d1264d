/**
 * Ends one handler's delivery of a shared event, and completes the event if that was its last handler. It also works
 * out which earlier sends the receiver has had by then, so that `corrections.ts` can find an old level that has arrived
 * too late.
 */
import { holdsPlace, type Delivery } from '../delivery/delivery.ts';
import type { Outcome } from '../model/handler-port.ts';
import { joinSends, noSends, type Sends } from '../model/sends.ts';
import type { StepContext } from '../step/state.ts';
import type { TopicsState } from '../topics/state.ts';
import { lastComplete } from './deduplication-facts.ts';
import { endDelivery } from './delivery-history.ts';
import { complete, finishStraggler } from './event-completion.ts';
import { laterThan, pendingBefore, pendingOf } from './pending.ts';
import { tellOwners } from './progress.ts';
import { sendOf, sendsTo } from './sends.ts';
import type { OwnershipState, Pending } from './state.ts';

/** Ends a delivery on this member's own decision. `matchError` is set if the handler's `match` has failed. */
export function finishShared(
  context: StepContext<OwnershipState>,
  delivery: Delivery,
  outcome: Outcome,
  matchError: string | null = null,
): void {
  const { state } = context;
  const pending = pendingOf(delivery);
  endDelivery(context, delivery, outcome, matchError);

  const isAccepted = delivery.outcome === 'accepted' && delivery.alertQueue.queue.prepared.effect.kind === 'send';
  const before = isAccepted ? delivery.sendsBefore : null;
  delivery.sends = joinSends(before ?? sendsBefore(state, delivery), delivery.sends);
  if (isAccepted || delivery.failure?.kind === 'timeout') mayHaveArrived(state, delivery);
  if (pending.completion !== null) return finishStraggler(context, pending);
  if (pending.deliveries.every(({ status }) => status === 'finished')) return complete(context, pending);

  state.changedPending.add(pending);
  tellOwners(state, pending);
}

/** Records this member as a sender of the event. */
export function mayHaveArrived(state: TopicsState, delivery: Delivery): void {
  const pending = pendingOf(delivery);
  const { placeNs } = pending.publication;
  delivery.sends = joinSends(delivery.sends, sendOf(state.options.self, delivery));
  pending.wasSentLate ||= delivery.isOvertaken || (lastComplete(state, pending)?.placeNs ?? placeNs) > placeNs;
}

/**
 * The sends to this handler that the receiver had got before this event: those of the event before it, and of a newer
 * one that has made it late. That one's attempt may still be running.
 */
export function sendsBefore(state: OwnershipState, delivery: Delivery): Sends {
  const pending = pendingOf(delivery);
  const isPlaced = (one: Pending): boolean => one.source === pending.source && placedIn(one, delivery) !== undefined;
  const last = lastComplete(state, pending);

  const sendsOf = (other: Pending | undefined): Sends =>
    other !== undefined && (last === undefined || other.publication.placeNs >= last.placeNs)
      ? (placedIn(other, delivery)?.sends ?? noSends)
      : sendsTo(delivery, last?.sends ?? noSends);

  const earlier = sendsOf(pendingBefore(state, pending, isPlaced));
  return delivery.outcome === 'late' ? joinSends(earlier, sendsOf(laterThan(state, pending).find(isPlaced))) : earlier;
}

/** The event's delivery to the same handler, if it has taken its place in the order of the alert queue. */
export function placedIn({ deliveries }: Pending, { alertQueue: { queue } }: Delivery): Delivery | undefined {
  return deliveries.find(
    ({ alertQueue, outcome, isCollected }) => alertQueue.queue === queue && (isCollected || holdsPlace(outcome)),
  );
}
