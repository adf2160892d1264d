/** Whom each alert node reaches at its highest level, and whether a change has taken that away. */
import { grouped } from '../../base/grouped.ts';
import type { AlertLevel, KnownOutline, OutlinedAlert } from './outline.ts';
import { isSending, roleRank, type Role, type Route, type SendingRoute } from './route.ts';

/** It is stored, and sent to members. */
export type Reach = {
  /** Holds only what the script says, so node numbers and the IDs of handlers don't matter. */
  readonly key: string;
  /** The best role of the usable receivers. */
  readonly role: Role;
  /** The number of usable receivers, without logs. */
  readonly count: number;
};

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

/** `doubt` means that other receivers remain, and that it is unknown whether they or the lost one page anybody. */
export interface Shortfall {
  readonly kind: 'doubt' | 'cut';
  readonly before: Reach;
  readonly now: NodeReach;
}

export const bestRole = (all: readonly Role[]): Role =>
  all.reduce<Role>((best, role) => (roleRank(role) > roleRank(best) ? role : best), 'log');

/** The level at which an alert node's reach is judged. Undefined if it raises none. */
export const highestLevel = ({ levels }: Pick<OutlinedAlert, 'levels'>) => levels.findLast((level) => level !== 'OK');

/** `routes` are those of this task. */
export function reachOf({ alerts }: Pick<KnownOutline, 'alerts'>, routes: readonly Route[]): readonly NodeReach[] {
  const hasCritical = alerts.some(({ levels }) => levels.includes('CRITICAL'));
  return alerts.flatMap((alert) => {
    const level = highestLevel(alert);
    if (level === undefined) return [];
    const own = routes.filter(({ node }) => node === alert.node);
    const open = own.filter(({ levels }) => levels.includes(level));
    const receivers = distinct(
      open.filter(isSending).filter(({ end }) => end.obstacle === null && end.destination.role !== 'log'),
    );
    const best = bestRole(receivers.map(({ end }) => end.destination.role));
    const scripted = bestRole(
      own.filter(isSending).flatMap(({ via, end }) => (via[0]?.origin === 'script' ? end.destination.role : [])),
    );
    // A log or a chat beside a topic must not change the key, or adding one would excuse a deleted pager.
    const ownPager = alert.topic === '' || roleRank(scripted) > roleRank('chat') ? scripted : 'log';
    return {
      key: JSON.stringify([alert.topic, level, ownPager]),
      role: best === 'unknown' && hasCritical && level !== 'CRITICAL' ? 'chat' : best,
      count: receivers.length,
      node: alert.node,
      topic: alert.topic,
      level,
      receivers,
      isDeadEnd: alert.topic !== '' && receivers.every(({ via }) => via[0]?.topic !== alert.topic),
      isUnread: open.some(({ end }) => end.kind === 'unread'),
    };
  });
}

/** Two ways to one handler are one receiver. */
function distinct(routes: readonly SendingRoute[]): readonly SendingRoute[] {
  return [
    ...new Map(routes.map((route) => [`${route.via.at(-1)?.topic}/${route.via.at(-1)?.handler}`, route])).values(),
  ];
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
    const before = settled.find(({ key }) => key === now.key) ?? (now.isDeadEnd ? edited : undefined);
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

/** Nothing lasting tells nodes with one key apart, so they count as one, which has all their receivers. */
export function mergedByKey(nodes: readonly NodeReach[]): readonly NodeReach[] {
  if (nodes.length < 2) return nodes;
  return [...grouped(nodes, ({ key }) => key).values()].map((alike) =>
    alike.reduce((all, one) => {
      const receivers = distinct([...all.receivers, ...one.receivers]);
      return {
        ...all,
        role: bestRole([all.role, one.role]),
        count: receivers.length,
        receivers,
        isDeadEnd: all.isDeadEnd && one.isDeadEnd,
        isUnread: all.isUnread || one.isUnread,
      };
    }),
  );
}

export function isLower(now: Reach, before: Reach): boolean {
  return roleRank(now.role) < roleRank(before.role) && now.count < before.count;
}

export const storedReach = ({ key, role, count }: Reach): Reach => ({ key, role, count });
