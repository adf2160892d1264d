/**
 * Keeps an alert's levels in order at a receiver that gets them from several handlers (rule D18). That happens when a
 * rule gets another name or topic, and the old handler still has a backlog.
 *
 * An attempt waits while another handler has an earlier event for the same receiver, with the same ID and another
 * level. It waits only for an alert queue whose first event has an earlier place. All owners agree on places, so two
 * queues never wait for each other.
 */
import { holdUp } from '../delivery/changes.ts';
import type { AlertQueue, Delivery } from '../delivery/delivery.ts';
import { isSameReceiver } from '../ownership/holders.ts';
import type { OwnershipState } from '../ownership/state.ts';
import { judge } from './delivery-decisions.ts';

/** Whether another handler must go first. If so, the delivery is looked at again when that one's queue changes. */
export function waitsForOtherHandler(state: OwnershipState, delivery: Delivery): boolean {
  const { alertQueue, purpose } = delivery;
  // A page may be waiting for such a delivery (rule D54).
  if (purpose !== null) return false;

  for (const other of state.alertQueuesById.get(alertQueue.id) ?? []) {
    if (!goesFirst(state, other, delivery)) continue;
    if (judge(state, delivery).kind !== 'send') return false;

    holdUp(other, alertQueue);
    return true;
  }
  return false;
}

function goesFirst(state: OwnershipState, other: AlertQueue, { alertQueue, publication }: Delivery): boolean {
  const { placeNs, level, task, topic } = publication;
  const [first] = other.deliveries;
  if (first === undefined || first.publication.placeNs >= placeNs) return false;
  if (!isSameReceiver(other.queue.spec, alertQueue.queue.spec)) return false;

  return other.deliveries.some((one) => {
    const earlier = one.publication;
    // A rule's earlier events in this topic are in this handler's own queue, if it wants them.
    const isElsewhere = earlier.task !== task || earlier.topic !== topic;
    return isElsewhere && earlier.placeNs < placeNs && earlier.level !== level && judge(state, one).kind === 'send';
  });
}
