/**
 * Keeps apart the nodes of one script that share a topic and an ID (rule D54). An event names its node by its position,
 * so after an edit it may seem to be another node's. The saved state follows the node, and tells whose alert it is.
 */
import { levelRank } from '../../../../alerts/model/level.ts';
import type { EventOrigin } from '../../../../alerts/model/register.ts';
import type { AlertScope } from '../definition/alert-scope.ts';
import type { AlertState } from '../state/alert-state.ts';

/** The numbers of the script's other nodes that have raised this alert by their own data, and have not ended it. */
export function otherRaisers({ otherNodes }: AlertScope, id: string, group: string): readonly number[] {
  return otherNodes(group)
    .filter(({ state }) => state.identity.id === id)
    .filter(({ state: { published } }) => published.sent !== 0 && published.inheritedFrom === undefined)
    .map(({ node }) => node);
}

/** Whether the ID's last event is another node's open alert. A new group that took its level would send a false OK. */
export function isRaisedByOtherNode(scope: AlertScope, { identity: { id } }: AlertState): boolean {
  const { context, topics } = scope;
  const origin = lastOfTask(scope, id)?.origin;
  if (origin === undefined) return false;

  // Under this node's number, it can only be the alert of a node that has none under its own.
  const isUnrecorded = (node: number): boolean => {
    const head = context.environment.live?.topics.head({ ...origin, topic: topics.topic, event: id, node }, 0);
    return (head?.level ?? 'OK') === 'OK';
  };
  return otherRaisers(scope, id, origin.group).some((node) => origin.node !== topics.node || isUnrecorded(node));
}

/** Whether the ID's last event has the level that this group has sent, but another node's number. */
export function isUnderOtherNumber(scope: AlertScope, { identity, group, published }: AlertState): boolean {
  const last = lastOfTask(scope, identity.id);
  if (last?.level !== published.sent || published.inheritedFrom !== undefined) return false;
  if (last.origin.group !== group.id || last.origin.node === scope.topics.node) return false;

  // A level that is only held back is still owed to the handlers.
  const sent = scope.context.environment.live?.topics.sentLevel(scope.topics.topic, identity.id);
  return sent !== undefined && levelRank(sent) === last.level;
}

/**
 * The numbers of the healthy nodes under which the topic still has this alert open. It would be listed as firing for
 * good. In a cluster, those nodes correct that themselves, because another member may know of a fault.
 */
export function formerNumbers(scope: AlertScope, { identity, group }: AlertState): readonly number[] {
  const { live, taskId } = scope.context.environment;
  if (live === undefined || live.cluster.isClustered()) return [];

  const source = { topic: scope.topics.topic, event: identity.id, task: taskId, name: identity.name, group: group.id };
  return scope
    .otherNodes(group.id)
    .filter(({ node, state }) => !state.isOpen && (live.topics.head({ ...source, node }, 0)?.level ?? 'OK') !== 'OK')
    .map(({ node }) => node);
}

/** The ID's last event in the node's `.topic()`, if that is an open alert of this task. */
function lastOfTask({ context, node }: AlertScope, id: string): { level: number; origin: EventOrigin } | undefined {
  const { alerts, taskId } = context.environment;
  const { level = 'OK', origin } = (node.topic === '' ? undefined : alerts.eventState(node.topic, id)) ?? {};
  if (level === 'OK' || origin?.task !== taskId || origin.via !== null) return undefined;
  return { level: levelRank(level), origin };
}
