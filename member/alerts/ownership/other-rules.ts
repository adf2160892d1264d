/**
 * Tells whether two events with one ID come from different rules (rule D54). Each alert node is a rule. An event numbers
 * its node only within its topic, so across topics the running task is asked. It changes nothing.
 *
 * A node that doesn't run on this member counts only if its task or its number differs. It may be the same node before
 * an edit, and an OK must not wait for itself.
 */
import { sourceOf } from '../model/event-key.ts';
import type { Publication } from '../model/publication.ts';
import type { EventOrigin } from '../model/register.ts';
import { findHead } from '../topics/topics.ts';
import type { OwnershipState } from './state.ts';

type Published = Pick<Publication, 'topic' | 'event' | 'task' | 'node' | 'name' | 'group'>;
type Origin = Pick<EventOrigin, 'task' | 'node' | 'name' | 'group' | 'via'>;

/**
 * Whether the event in `topic` is from another rule than `own`. A node that doesn't run here may be the same one before an
 * edit, so only its number can tell it apart.
 */
export function isOtherRule(
  state: OwnershipState,
  own: Published,
  topic: string,
  { task, node, via }: Origin,
): boolean {
  if (task !== own.task || node !== own.node) return true;
  if (topic === own.topic) return false;

  const { runningNode } = state.options;
  const other = runningNode({ task, node, topic: via ?? topic });
  return other !== undefined && other !== runningNode({ task, node, topic: viaOf(state, own) ?? own.topic });
}

/** Like `isOtherRule`, but another group of the same rule counts too. */
export function isOtherSource(state: OwnershipState, own: Published, topic: string, origin: Origin): boolean {
  return sourceOf(origin) !== sourceOf(own) || isOtherRule(state, own, topic, origin);
}

/** The topic that has forwarded the events of this source. Null if its node publishes them there itself. */
export function viaOf(state: OwnershipState, source: Published): string | null {
  return findHead(state, source.topic, source.event, sourceOf(source))?.origin?.via ?? null;
}
