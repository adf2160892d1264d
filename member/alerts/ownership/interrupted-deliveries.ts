/**
 * Records the levels that an edit of a script leaves undelivered (rule D18). Such an event may still wait for a retry or
 * for another owner, and may then end without a note. So its level counts as given up until a receiver accepts it.
 */
import type { Delivery } from '../delivery/delivery.ts';
import { changeOf, isEntry, resultOf } from '../history/event-notes.ts';
import type { HandlerSpec } from '../model/event.ts';
import { receiverMark } from '../model/script-topic.ts';
import type { StepContext } from '../step/state.ts';
import { verdictFor } from './deduplication-facts.ts';
import { occasionOf } from './delivery-history.ts';
import { pendingOrNull } from './pending.ts';
import type { OwnershipState } from './state.ts';

const reason = "the script's handlers were changed before it had arrived";

/** Call this before the inline topic's new handlers start. The records are only this member's, and in no history. */
export function recordInterrupted(
  { state, out }: StepContext<OwnershipState>,
  own: string,
  handlers: readonly HandlerSpec[],
): void {
  const kept = new Set(handlers.map(receiverMark));

  for (const queue of state.drainingQueues.values()) {
    if (!queue.isInline || queue.spec.topic !== own || kept.has(receiverMark(queue.spec))) continue;

    for (const { deliveries } of queue.alertQueues.values()) {
      const last = deliveries.findLast((delivery) => isDue(state, delivery));
      if (last === undefined) continue;

      const occasion = occasionOf(state, last);
      const results = [{ ...resultOf(state, queue, 'given-up', occasion.sender), reason, error: last.lastError }];
      const known = state.history.open.get(last.publication)?.change;
      const isChange = isEntry(last.publication, occasion.previousLevel) && !last.isResent;

      if (!isChange && known?.level === last.publication.level) state.history.open.adopt(out, [{ ...known, results }]);
      else state.history.open.adopt(out, [changeOf(state, occasion, results, occasion.previousLevel, false)]);
    }
  }
}

function isDue(state: OwnershipState, delivery: Delivery): boolean {
  const { replay, isStateOnly } = delivery.publication;
  const pending = pendingOrNull(delivery);
  if (replay !== null || isStateOnly) return false;
  if (pending === null) return true;

  const isForIt = pending.provenance.only === undefined || delivery.isResent;
  return isForIt && verdictFor(state, pending) === 'send';
}
