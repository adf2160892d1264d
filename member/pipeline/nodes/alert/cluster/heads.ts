/** Reads a group's *head* from the shared topics: the last event that this node has published for it, on any member. */
import { levelRank } from '../../../../alerts/model/level.ts';
import type { SeenState } from '../../../../alerts/ownership/seen.ts';
import type { Question } from '../../../../alerts/publishing/opinions.ts';
import type { LiveTask } from '../../../ports/live-task.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import { isOwnEvent, nodeIn } from '../definition/node-topics.ts';
import { otherRaisers } from '../groups/other-nodes.ts';
import type { AlertState } from '../state/alert-state.ts';

/** The scope of a node that runs on a member, and not in a replay or a preview. */
export interface LiveScope extends AlertScope {
  readonly live: LiveTask;
}

/**
 * The owners of each shared topic drop what is placed before its head, so with two of them, the later head counts. Of two
 * in one place, it is the one that the node disagrees with, or that topic would keep its level.
 */
export function headOf(scope: LiveScope, state: AlertState): SeenState | undefined {
  const { topic, scriptTopic } = scope.topics;
  const named = headIn(scope, topic, state);
  if (named !== undefined && isLeftToOtherNode(scope, state, named)) return undefined;

  const other = scriptTopic === topic ? undefined : headIn(scope, scriptTopic, state);
  if (named === undefined || other === undefined) return named;
  if (other.placeNs !== named.placeNs) return other.placeNs > named.placeNs ? other : named;

  const isContradicted = other.level !== named.level && levelRank(named.level) === state.data.computed;
  return isContradicted ? other : named;
}

/** The head may be the alert of a node that had this number before an edit. A healthy group's OK would end it (rule D54). */
function isLeftToOtherNode(scope: LiveScope, state: AlertState, head: SeenState): boolean {
  const isHealthy = !state.isOpen && state.data.computed === 0;
  return isHealthy && head.level !== 'OK' && otherRaisers(scope, state.identity.id, state.group.id).length > 0;
}

function headIn(scope: LiveScope, topic: string, { identity, group, level }: AlertState): SeenState | undefined {
  const { context, live, topics } = scope;
  if (topic === '' || !live.cluster.isClustered()) return undefined;

  const task = context.environment.taskId;
  const source = { topic, event: identity.id, task, node: nodeIn(topic, topics), name: identity.name, group: group.id };
  const head = live.topics.head(source, level.current);
  return isOwnEvent(scope, topic, head?.origin) ? head : undefined;
}

/** Whether a shared topic has any event with this ID. It is much cheaper than `headOf`. */
export function mayHaveHead({ live, topics: { topic, scriptTopic } }: LiveScope, id: string): boolean {
  return live.topics.knowsEvent(topic, id) || (scriptTopic !== '' && live.topics.knowsEvent(scriptTopic, id));
}

/** Names the group as all members know it. */
export function sourceOf({ context, topics }: AlertScope, { group, identity }: AlertState): Omit<Question, 'time'> {
  const { topic, node } = topics;
  return { task: context.environment.taskId, topic, node, group: group.id, event: identity.id };
}
