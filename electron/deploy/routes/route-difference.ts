/** Compares a task's routes before and after a plan. This module has no side effects. */
import { fewNames } from '../../../member/base/text/few-names.ts';
import type { KnownOutline } from '../../../member/health/routes/outline.ts';
import {
  bestRole,
  reachOf,
  shortfallsOf,
  storedReach,
  type Loss,
  type NodeReach,
} from '../../../member/health/routes/reach.ts';
import {
  isSending,
  receiverName,
  roleRank,
  type Route,
  type SendingRoute,
} from '../../../member/health/routes/route.ts';

export interface RoutedTask {
  readonly outline: KnownOutline;
  readonly routes: readonly Route[];
}

export interface RouteDifference {
  readonly task: string;
  /** The receivers that it no longer reaches. Empty if others take their place, as after a rename. */
  readonly lost: readonly SendingRoute[];
  /** The receivers that the same alerts still reach, without logs. */
  readonly remaining: readonly SendingRoute[];
  /** True if it certainly loses its pager, or its last receiver. */
  readonly losesBest: boolean;
  /** The topics without handlers to which its alerts newly go. */
  readonly deadEnds: readonly string[];
  /** Its receivers that can't send. */
  readonly unusable: readonly SendingRoute[];
  /** Its receivers that have nowhere to send. */
  readonly incomplete: readonly SendingRoute[];
  /** What the members are to take as intended. */
  readonly losses: readonly Loss[];
}

/** One alert node before and after the plan, with the receivers that it loses. */
interface NodeChange {
  readonly old: NodeReach;
  readonly now: NodeReach;
  readonly lost: readonly SendingRoute[];
}

/** Says what a plan does to one task's routes. `before` is null for a task that is new or was disabled. */
export function routeDifference(before: RoutedTask | null, after: RoutedTask): RouteDifference {
  const { task } = after.outline;
  const oldRoutes = before?.routes ?? [];
  const oldReach = before === null ? [] : reachOf(before.outline, oldRoutes);
  const newReach = reachOf(after.outline, after.routes);

  // Handlers that were not read may make up for any loss.
  const isUnread = after.routes.some(({ end }) => end.kind === 'unread');
  const nodes = isUnread ? [] : pairNodes(oldReach, newReach);
  const shortfalls = isUnread ? [] : shortfallsOf(oldReach, newReach);
  const lostByTask = isUnread ? [] : lostBetween(usableReceivers(oldRoutes), usableReceivers(after.routes));
  const lost = distinctBy([...lostByTask, ...nodes.flatMap((node) => node.lost)], receiverKey);

  const firstAffected = shortfalls[0] ?? nodes.find((node) => node.lost.length > 0);
  const remaining = firstAffected?.now.receivers ?? usableReceivers(after.routes);

  const losesBest =
    shortfalls.some(({ kind }) => kind === 'cut') ||
    nodes.some(({ old, now }) => old.role === 'pager' && isDemoted([old], [now])) ||
    (newReach.length > 0 && isDemoted(oldReach, newReach));

  // A topic that leads nowhere is more often a typo than a wish, so the members still report it.
  const deadEnds = newDeadEnds(oldRoutes, after.routes);
  const excused = newReach.filter(({ node }) => deadEnds.every((deadEnd) => deadEnd.node !== node));

  return {
    task,
    lost,
    remaining: remaining.filter((route) => receiverRank(route) > 0),
    losesBest,
    deadEnds: [...new Set(deadEnds.map(({ topic }) => topic))],
    unusable: sendingRoutes(after.routes).filter(({ end }) => end.obstacle !== null),
    incomplete: sendingRoutes(after.routes).filter(({ end }) => end.unmetNeed !== undefined),
    losses: lost.length === 0 ? [] : excused.map((reach) => ({ task, left: storedReach(reach) })),
  };
}

const carriesAlerts = ({ levels }: Route): boolean => levels.some((level) => level !== 'OK');
const sendingRoutes = (routes: readonly Route[]): SendingRoute[] => routes.filter(carriesAlerts).filter(isSending);
const receiverRank = ({ end }: SendingRoute): number => roleRank(end.destination.role);

/** Identifies a receiver. An edit may renumber a script's nodes and handlers, so those go by their kind. */
function receiverKey(route: SendingRoute): string {
  const { kind, entry } = route.end.destination;
  return `${receiverName(route)} ${kind} ${entry}`;
}

function distinctBy(routes: readonly SendingRoute[], toKey: (route: SendingRoute) => string): SendingRoute[] {
  const byKey = new Map(routes.map((route) => [toKey(route), route]));
  return [...byKey.values()];
}

/** One route for each handler that can send. Several alert nodes, and several ways from one node, may lead to it. */
function usableReceivers(routes: readonly Route[]): readonly SendingRoute[] {
  const usable = sendingRoutes(routes).filter(({ end }) => end.obstacle === null);
  return distinctBy(usable, ({ via }) => `${via.at(-1)?.topic}/${via.at(-1)?.handler}`);
}

/** Removes one route for each of the `others` that has the same receiver. */
function subtract(routes: readonly SendingRoute[], others: readonly SendingRoute[]): readonly SendingRoute[] {
  const unmatched = others.map(receiverKey);
  const rest: SendingRoute[] = [];

  for (const route of routes) {
    const index = unmatched.indexOf(receiverKey(route));
    if (index >= 0) unmatched.splice(index, 1);
    else rest.push(route);
  }

  return rest;
}

/** The receivers that are gone. Nothing is lost if as many are added, and one of those is as good. */
function lostBetween(before: readonly SendingRoute[], after: readonly SendingRoute[]): readonly SendingRoute[] {
  const lost = subtract(before, after);
  const gained = subtract(after, before);

  const isAsGood = Math.max(...gained.map(receiverRank)) >= Math.max(...lost.map(receiverRank));
  return gained.length >= lost.length && isAsGood ? [] : lost;
}

function pairNodes(before: readonly NodeReach[], after: readonly NodeReach[]): NodeChange[] {
  return after.flatMap((now) => {
    const alike = before.filter(({ key }) => key === now.key);
    const old = alike.find(({ node }) => node === now.node) ?? alike[0];
    return old === undefined ? [] : [{ old, now, lost: lostBetween(old.receivers, now.receivers) }];
  });
}

/** True if only a chat takes a pager's place, or nobody is left. An edit of the script doesn't hide that. */
function isDemoted(before: readonly NodeReach[], after: readonly NodeReach[]): boolean {
  const oldRole = bestRole(before.map(({ role }) => role));
  const newRole = bestRole(after.map(({ role }) => role));
  return (oldRole === 'pager' && newRole === 'chat') || (oldRole !== 'log' && newRole === 'log');
}

/** The topics without handlers that no old route has touched, each with the alert node that leads there. */
function newDeadEnds(before: readonly Route[], after: readonly Route[]): { node: string; topic: string }[] {
  const oldTopics = new Set<string>();
  for (const { via, end } of before) {
    for (const { topic } of via) oldTopics.add(topic);
    if (end.kind !== 'destination') oldTopics.add(end.topic);
  }

  return after.filter(carriesAlerts).flatMap(({ node, end }) => {
    const isNewDeadEnd = end.kind === 'no-handler' && !oldTopics.has(end.topic);
    return isNewDeadEnd ? [{ node, topic: end.topic }] : [];
  });
}

/**
 * Says which receivers are lost, and which remain. It ends a sentence that begins with the names of tasks. `knowsAll` is
 * false if the configuration may add receivers to every script.
 */
export function lossText({ lost, remaining }: RouteDifference, knowsAll: boolean): string {
  const topics = new Set(lost.map(({ via }) => via.at(-1)?.topic));
  const shortName = (route: SendingRoute): string => {
    const last = route.via.at(-1);
    const isInSameTopic = last?.origin === 'topic' && topics.size === 1 && topics.has(last.topic);
    return isInSameTopic ? last.handler : receiverName(route);
  };

  const lostNames = [...new Set(lost.map(receiverName))];
  const remainingNames = [...new Set(remaining.map(shortName))];
  return `will no longer reach ${fewNames(lostNames)}; ${remainderText(remainingNames, knowsAll)}.`;
}

function remainderText(names: readonly string[], knowsAll: boolean): string {
  if (names.length === 0) return knowsAll ? 'nobody remains' : 'no other receiver is known';

  const verb = names.length === 1 ? 'remains' : 'remain';
  return `${fewNames(names)} ${verb}`;
}
