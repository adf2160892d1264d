/**
 * Deliveries of events that a topic's owners share. Every owner queues every event for every handler, so that all keep
 * the same order. A delivery stays on standby until this member takes its turn (see `turns.ts`).
 */
import { present } from '../../base/assert.ts';
import type { DeliveryStore, StepContext } from '../context.ts';
import { isAggregate } from '../delivery/aggregating.ts';
import {
  addDelivery,
  holdsPlace,
  nextSequence,
  overtakes,
  type Delivery,
  type HandlerQueue,
} from '../delivery/delivery.ts';
import { unqueue } from '../delivery/finishing.ts';
import { judgeMatch } from '../delivery/matching.ts';
import { levelBeforeChange } from '../history/recording.ts';
import { joinSends, noSends, type Sends } from '../model/sends.ts';
import { isUnplacedChange } from '../older-members.ts';
import type { AlertsState, Pending } from '../state.ts';
import { complete, finishStraggler, noteSend } from './completing.ts';
import { isOwedChange } from './followers.ts';
import { laterThan, pendingBefore, wakePending } from './pending.ts';
import { announce, takeProgress, tellOwners } from './progress.ts';
import { sendOf, sendsTo } from './sends.ts';
import { leavesToOthers } from './stopping.ts';
import { checkRefusal, release } from './turns.ts';
import { isLateAfter, lastComplete, previousLevelOf, reasonToDrop } from './verdict.ts';

const pendingOf = ({ pending }: Delivery): Pending => present(pending, 'a shared delivery has an event');

export const sharedStore: DeliveryStore = {
  judge(state, delivery) {
    const pending = pendingOf(delivery);
    const { publication, trail } = pending;
    const { queue } = delivery.line;
    const reason = delivery.isOvertaken && isLateInLine(state, delivery) ? 'late' : reasonToDrop(state, pending);
    // A summary has no order, so it counts what the other handlers have got, even if a newer event is complete by now.
    const isCounted = isAggregate(queue) && pending.deliveries.some(({ outcome }) => outcome === 'accepted');
    if (reason !== null && !isCounted) return { kind: reason };
    if (delivery.tries > 0) {
      // A new owner may have got the event before this one only after its first attempt.
      const isLikeRepeat = delivery.previousLevel === publication.level && trail.only === undefined;
      return {
        kind: 'send',
        previousLevel: isLikeRepeat ? previousLevelOf(state, pending) : (delivery.previousLevel ?? 'OK'),
      };
    }
    if (trail.only !== undefined)
      return delivery.isResent
        ? { kind: 'send', previousLevel: levelBeforeChange(state, publication) }
        : { kind: 'unmatched', error: null };
    // Other topics have recognized the overtaken attempt as a duplicate, so they need no correction.
    if (trail.corrects !== undefined && queue.prepared.effect.kind !== 'send')
      return { kind: 'unmatched', error: null };
    // The handler has had a newer event, which may still be pending for another one.
    const overtaker = delivery.isOvertaken && trail.corrects === undefined ? overtakerOf(state, delivery) : undefined;
    const previousLevel = overtaker?.publication.level ?? previousLevelOf(state, pending);
    const isOwed = previousLevel !== publication.level && isOwedChange(state, pending, queue);
    return judgeMatch(queue, publication, previousLevel, isOwed);
  },

  starting({ state }, delivery) {
    const pending = pendingOf(delivery);
    noteSend(state, pending);
    delivery.sendsBefore = sendsBefore(state, delivery);
    if (delivery.isStoredAsSent || delivery.status !== 'running') return;
    // After a crash, this member must know that the event may have reached the receiver (see `corrections.ts`).
    delivery.isStoredAsSent = true;
    state.changedPending.add(pending);
  },

  failed(context, delivery) {
    const { state } = context;
    const pending = pendingOf(delivery);
    const kind = delivery.failure?.kind;
    if (kind === 'timeout') {
      mayHaveArrived(state, delivery);
      // Leave the next owner time to ask for the turn.
      if (pending.union.size > 1)
        delivery.dueMs = Math.max(delivery.dueMs, state.nowMs + 1.5 * state.view.delayPerMemberMs);
    }
    if (pending.completion !== null) {
      unqueue(state, delivery, null);
      return finishStraggler(context, pending);
    }
    announce(state, pending);
    if (kind === 'sender-refused') {
      delivery.refusedBy = [...new Set([...delivery.refusedBy, state.options.self])];
      state.changedPending.add(pending);
      if (checkRefusal(context, delivery)) return;
    }
    // Another owner may have taken over while this member was stalled.
    const hasStalled = state.stalledMs >= delivery.startedMs;
    if (hasStalled || leavesToOthers(state, pending)) release(state, delivery);
    if (hasStalled) wakePending(state, pending, state.nowMs);
  },

  finished(context, delivery) {
    const { state } = context;
    const pending = pendingOf(delivery);
    const isAccepted = delivery.outcome === 'accepted' && delivery.line.queue.prepared.effect.kind === 'send';
    const before = isAccepted ? delivery.sendsBefore : null;
    delivery.sends = joinSends(before ?? sendsBefore(state, delivery), delivery.sends);
    if (isAccepted || delivery.failure?.kind === 'timeout') mayHaveArrived(state, delivery);
    if (pending.completion !== null) return finishStraggler(context, pending);
    if (pending.deliveries.every(({ status }) => status === 'finished')) return complete(context, pending);
    state.changedPending.add(pending);
    tellOwners(state, pending);
  },
};

/** For a delivery whose handler has already dealt with a newer event from the same source. */
function isLateInLine(state: AlertsState, delivery: Delivery): boolean {
  const { publication } = delivery;
  // The newer event may be complete by now, and is then no longer in the lane.
  const { kind } = publication;
  if (kind === 'repeat' || kind === 'change' || kind === 'correction' || isUnplacedChange(publication)) return true;
  const newest = overtakerOf(state, delivery);
  return newest !== undefined && isLateAfter(state, publication, newest.publication);
}

function overtakerOf(state: AlertsState, delivery: Delivery): Pending | undefined {
  return laterThan(state, pendingOf(delivery)).findLast((later) => {
    const other = placedIn(later, delivery);
    return other !== undefined && overtakes(other, delivery);
  });
}

function mayHaveArrived(state: AlertsState, delivery: Delivery): void {
  const pending = pendingOf(delivery);
  const { placeNs } = pending.publication;
  delivery.sends = joinSends(delivery.sends, sendOf(state.options.self, delivery));
  pending.wasSentLate ||= delivery.isOvertaken || (lastComplete(state, pending)?.placeNs ?? placeNs) > placeNs;
}

/**
 * The sends to this handler that the receiver had got before this event: those of the event before it, or of the newer
 * one that has made it late.
 */
function sendsBefore(state: AlertsState, delivery: Delivery): Sends {
  const pending = pendingOf(delivery);
  const isPlaced = (one: Pending): boolean => one.source === pending.source && placedIn(one, delivery) !== undefined;
  const other =
    delivery.outcome === 'late' ? laterThan(state, pending).find(isPlaced) : pendingBefore(state, pending, isPlaced);
  const last = lastComplete(state, pending);
  if (other !== undefined && (last === undefined || other.publication.placeNs >= last.placeNs))
    return placedIn(other, delivery)?.sends ?? noSends;
  return sendsTo(delivery, last?.sends ?? noSends);
}

/** The event's delivery to the same handler, if it has taken its place in the order of the line. */
function placedIn({ deliveries }: Pending, { line: { queue } }: Delivery): Delivery | undefined {
  return deliveries.find(
    ({ line, outcome, isCollected }) => line.queue === queue && (isCollected || holdsPlace(outcome)),
  );
}

/** Queues a new pending event for its topic's handlers. */
export function queueForHandlers(state: AlertsState, pending: Pending): void {
  for (const queue of state.handlers.get(pending.publication.topic) ?? []) queueFor(state, pending, queue);
}

function queueFor(state: AlertsState, pending: Pending, queue: HandlerQueue): Delivery {
  const { publication, ref, receivedWallMs: sinceWallMs } = pending;
  const sequence = nextSequence(state);
  const delivery = addDelivery(queue, { sequence, publication, ref, sinceWallMs, pending, previousLevel: null });
  pending.deliveries.push(delivery);
  delivery.isOvertaken = overtakerOf(state, delivery) !== undefined;
  const stored = pending.storedProgress.find(({ handler }) => handler === queue.spec.id);
  if (stored !== undefined) takeProgress(state, delivery, stored);
  state.changedLines.add(delivery.line);
  return delivery;
}

/** A new handler also gets the events that are still pending. All owners do the same, so their lines stay alike. */
export function followHandler({ state }: StepContext, queue: HandlerQueue): void {
  for (const lane of state.lanes.get(queue.spec.topic)?.values() ?? [])
    for (const pending of lane) {
      if (pending.completion !== null || pending.deliveries.some(({ line }) => line.queue.spec.id === queue.spec.id))
        continue;
      const delivery = queueFor(state, pending, queue);
      if (pending.asking !== null) pending.asking.taken.add(delivery);
      else if (pending.hasHadTurn) wakePending(state, pending, state.nowMs);
    }
}

/** A deleted handler keeps only the deliveries whose turn this member has. */
export function leaveHandler({ state }: StepContext, queue: HandlerQueue): void {
  for (const delivery of [...queue.lines.values()].flatMap(({ deliveries }) => deliveries)) {
    if (delivery.status !== 'standby') continue;
    const { deliveries } = pendingOf(delivery);
    unqueue(state, delivery, null);
    deliveries.splice(deliveries.indexOf(delivery), 1);
  }
}
