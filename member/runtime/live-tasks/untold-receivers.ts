/**
 * Finds out whether a rule that has started on another rule's level has a receiver that was never told of it (rule D54).
 * A handler may select only one of the rules, or stand in its script. It changes nothing.
 */
import type { HandlerQueue } from '../../alerts/delivery/delivery.ts';
import { receiverKey } from '../../alerts/model/receiver-key.ts';
import { feedsOf, isSelected } from '../../alerts/ownership/holders.ts';
import { otherOpenSources, seenState, type SeenState } from '../../alerts/ownership/seen.ts';
import type { OwnershipState } from '../../alerts/ownership/state.ts';
import type { JoiningAlert } from '../../pipeline/ports/live-task.ts';
import type { Heirs } from './heirs.ts';

export function hasUntoldReceiver(state: OwnershipState, heirs: Heirs, alert: JoiningAlert): boolean {
  const { topic, topics, event, level, task, node, name, group, tags } = alert;
  const others = sourcesOn(state, topic, alert);
  const [last] = others;
  if (last === undefined) return false;

  const own = { ...last, level, origin: { task, node, name, group, tags, isCleared: false, via: null } };
  const queues = reachedBy(state, topics, own);
  const receivers = new Set(queues.map(({ spec }) => receiverKey(spec)));
  const told = new Set<string>();

  for (const other of others) {
    if (other.origin === null) return false;
    const keys = reachedBy(state, [topic], other).map(({ spec }) => receiverKey(spec));
    const earlier = { ...other.origin, topic };

    // After a rename, the handlers that have sent the page may select only the new name by now.
    const mayBeOldName = other === last ? !heirs.runsBeside(earlier, alert) : heirs.isSameRule(earlier, alert);
    if (mayBeOldName && keys.every((key) => receivers.has(key))) return false;
    for (const key of keys) told.add(key);
  }

  // The script's own topics may have a mere copy of the other rule's event.
  const isToldElsewhere = ({ spec }: HandlerQueue): boolean =>
    feedsOf(state, spec, event).some(
      ({ topic: { id }, queue }) =>
        !topics.includes(id) && sourcesOn(state, id, alert).some((seen) => isSelected(queue, seen)),
    );
  return queues.some((queue) => !told.has(receiverKey(queue.spec)) && !isToldElsewhere(queue));
}

/** The topic's sources that have the alert's ID and level, beginning with the one that has published last. */
function sourcesOn(state: OwnershipState, id: string, { event, level }: JoiningAlert): readonly SeenState[] {
  const topic = state.topics.get(id);
  const last = topic && seenState(state, topic, event);
  if (topic === undefined || last === undefined) return [];
  return [last, ...otherOpenSources(state, topic, event, last)].filter((seen) => seen.level === level);
}

/** The handlers that an event in these topics ends at, also behind `publish` handlers. */
function reachedBy(state: OwnershipState, first: readonly string[], seen: SeenState): readonly HandlerQueue[] {
  const topics = new Set(first);
  const reached: HandlerQueue[] = [];

  for (const topic of topics)
    for (const queue of state.handlers.get(topic) ?? []) {
      if (!isSelected(queue, seen)) continue;

      const { effect } = queue.prepared;
      if (effect.kind === 'publish') for (const next of effect.topics) topics.add(next);
      else reached.push(queue);
    }
  return reached;
}
