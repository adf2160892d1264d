/**
 * Whom each alert node reaches at its highest level, and whether a change has taken that away.
 *
 * - The loss is certain if nobody is left, or only a chat in place of a pager. If other receivers are left and a role
 *   is unknown, the verdict is `at-risk` without an alert.
 * - A lost chat counts only if the task then reaches nobody. In a task that also has a critical node, an unknown
 *   receiver of a node that only warns counts as a chat.
 * - If you edit a node's topic, its highest level or the pager in its script, the member learns the node again. That
 *   doesn't excuse a topic that leads to nobody, such as a misspelt one.
 *
 * A member follows each alert node to its receivers: through the handlers in the script, global ones, and those of its
 * topic, also behind `publish`, `aggregate` and `group`. A `match` counts as far as the script decides it. A `match`
 * that depends on the data counts as open.
 */
import { grouped } from '../../base/values/grouped.ts';
import type { AlertLevel, KnownOutline, OutlinedAlert } from './outline.ts';
import { isSending, roleRank, type Role, type Route, type SendingRoute } from './route.ts';

/** How well an alert node reaches people. It is stored and sent to members, so its field names must stay. */
export type Reach = {
  /** Holds only what the script says, so node numbers and the IDs of handlers don't matter. */
  readonly key: string;
  /** The best role of the usable receivers. */
  readonly role: Role;
  /** The number of usable receivers, without logs. */
  readonly count: number;
};

/** The present reach of one alert node, with the receivers behind it. */
export interface NodeReach extends Reach {
  readonly node: string;
  readonly topic: string;
  readonly level: AlertLevel;
  /** The usable receivers, without logs. */
  readonly receivers: readonly SendingRoute[];
  /** It has a topic, which leads to nobody. */
  readonly isDeadEnd: boolean;
  /** Some of its handlers have not been read, so it may reach more. */
  readonly isUnread: boolean;
}

/**
 * What a plan takes away from a task. It lowers what is expected of the node with that key to `left`, and no further. With
 * a count of 0, the task may also lose its last handler, even if that is only a log.
 */
export type Loss = { readonly task: string; readonly left: Reach };

/**
 * An alert node that reaches less than before. `cut` is a certain loss. `doubt` means that other receivers remain,
 * and that it is unknown whether they or the lost one page anybody.
 */
export interface Shortfall {
  readonly kind: 'doubt' | 'cut';
  readonly before: Reach;
  readonly now: NodeReach;
}

/** The role that most surely gets a person's attention. `log` for an empty list. */
export function bestRole(roles: readonly Role[]): Role {
  return roles.reduce<Role>((best, role) => (roleRank(role) > roleRank(best) ? role : best), 'log');
}

/** The level at which an alert node's reach is judged. Undefined if it raises none. */
export const highestLevel = ({ levels }: Pick<OutlinedAlert, 'levels'>) => levels.findLast((level) => level !== 'OK');

/** The reach of each of a task's alert nodes, given the task's routes. */
export function reachOf({ alerts }: Pick<KnownOutline, 'alerts'>, routes: readonly Route[]): readonly NodeReach[] {
  const hasCritical = alerts.some(({ levels }) => levels.includes('CRITICAL'));

  return alerts.flatMap((alert) => {
    const level = highestLevel(alert);
    if (level === undefined) return [];

    const nodeRoutes = routes.filter(({ node }) => node === alert.node);
    const openRoutes = nodeRoutes.filter(({ levels }) => levels.includes(level));
    const usableRoutes = openRoutes
      .filter(isSending)
      .filter(({ end }) => end.obstacle === null && end.destination.role !== 'log');
    const receivers = distinctReceivers(usableRoutes);

    const role = bestRole(receivers.map(({ end }) => end.destination.role));
    const isLesserAlert = hasCritical && level !== 'CRITICAL';

    return {
      key: reachKey(alert.topic, level, nodeRoutes),
      role: role === 'unknown' && isLesserAlert ? 'chat' : role,
      count: receivers.length,
      node: alert.node,
      topic: alert.topic,
      level,
      receivers,
      isDeadEnd: alert.topic !== '' && receivers.every(({ via }) => via[0]?.topic !== alert.topic),
      isUnread: openRoutes.some(({ end }) => end.kind === 'unread'),
    };
  });
}

/** Identifies an alert node across edits: by its topic, its level, and the best handler in its script. */
function reachKey(topic: string, level: AlertLevel, nodeRoutes: readonly Route[]): string {
  const scriptRoutes = nodeRoutes.filter(isSending).filter(({ via }) => via[0]?.origin === 'script');
  const scriptRole = bestRole(scriptRoutes.map(({ end }) => end.destination.role));

  // A log or a chat beside a topic must not change the key, or adding one would excuse a deleted pager.
  const isPartOfKey = topic === '' || roleRank(scriptRole) > roleRank('chat');
  return JSON.stringify([topic, level, isPartOfKey ? scriptRole : 'log']);
}

/** Keeps one route for each receiver, because several routes may lead to the same handler. */
function distinctReceivers(routes: readonly SendingRoute[]): readonly SendingRoute[] {
  const byHandler = new Map<string, SendingRoute>();
  for (const route of routes) {
    const last = route.via.at(-1);
    byHandler.set(`${last?.topic}/${last?.handler}`, route);
  }
  return [...byHandler.values()];
}

/**
 * The nodes that have both a lower role and fewer receivers than `settled`. Renaming or replacing a handler keeps the
 * number, and removing a chat beside a pager keeps the role. An edit that changes a node's key excuses it, unless its
 * topic now leads to nobody.
 */
export function shortfallsOf(settled: readonly Reach[], nodes: readonly NodeReach[]): readonly Shortfall[] {
  const present = mergedByKey(nodes);
  const edited = withoutSuccessor(settled, present);
  const reachesAnybody = present.some(({ count }) => count > 0);

  return present.flatMap((now) => {
    let before = settled.find(({ key }) => key === now.key);
    if (now.isDeadEnd) before ??= edited;

    if (before === undefined || now.isUnread || !isLower(now, before)) return [];
    if (before.role === 'chat' && reachesAnybody) return [];

    const isDoubt = now.count > 0 && (before.role === 'unknown' || now.role === 'unknown');
    return { kind: isDoubt ? 'doubt' : 'cut', before, now };
  });
}

/** The best of the settled nodes whose key is gone, and for which no new node reaches as much. */
function withoutSuccessor(settled: readonly Reach[], present: readonly NodeReach[]): Reach | undefined {
  const gone = settled
    .filter(({ key }) => present.every((now) => now.key !== key))
    .sort((a, b) => roleRank(b.role) - roleRank(a.role));

  for (const now of present) {
    if (now.isDeadEnd || settled.some(({ key }) => key === now.key)) continue;

    const replaced = gone.findIndex(({ role }) => roleRank(role) <= roleRank(now.role));
    if (replaced >= 0) gone.splice(replaced, 1);
  }

  return gone[0];
}

/** Merges the nodes that share a key into one with all their receivers, because nothing lasting tells them apart. */
export function mergedByKey(nodes: readonly NodeReach[]): readonly NodeReach[] {
  if (nodes.length < 2) return nodes;

  const byKey = grouped(nodes, ({ key }) => key);
  return Array.from(byKey.values(), (sameKey) => sameKey.reduce(mergeNodes));
}

function mergeNodes(first: NodeReach, second: NodeReach): NodeReach {
  const receivers = distinctReceivers([...first.receivers, ...second.receivers]);
  return {
    ...first,
    role: bestRole([first.role, second.role]),
    count: receivers.length,
    receivers,
    isDeadEnd: first.isDeadEnd && second.isDeadEnd,
    isUnread: first.isUnread || second.isUnread,
  };
}

/** Whether a node has both a weaker role and fewer receivers than before. */
export function isLower(now: Reach, before: Reach): boolean {
  return roleRank(now.role) < roleRank(before.role) && now.count < before.count;
}

/** A copy with only the fields that are stored. */
export const storedReach = ({ key, role, count }: Reach): Reach => ({ key, role, count });
