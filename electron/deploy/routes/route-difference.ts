/** Compares a task's routes before and after a plan. This module has no side effects. */
import { fewNames } from '../../../member/base/few-names.ts';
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
  readonly losesBest: boolean;
  /** The topics without handlers to which its alerts newly go. */
  readonly deadEnds: readonly string[];
  /** Its receivers that can't send. `isNewBest` is true if the plan adds one, and no usable one is as good. */
  readonly unusable: readonly { readonly route: SendingRoute; readonly isNewBest: boolean }[];
  /** What the members are to take as intended. */
  readonly losses: readonly Loss[];
}

const isOpen = ({ levels }: Route): boolean => levels.some((level) => level !== 'OK');
const sendingIn = (routes: readonly Route[]): readonly SendingRoute[] => routes.filter(isOpen).filter(isSending);
const rankOf = ({ end }: SendingRoute): number => roleRank(end.destination.role);

/** Several alert nodes, and several ways from one node, may lead to one handler of a topic. */
function usableIn(routes: readonly Route[]): readonly SendingRoute[] {
  const usable = sendingIn(routes).filter(({ end }) => end.obstacle === null);
  return [...new Map(usable.map((one) => [`${one.via.at(-1)?.topic}/${one.via.at(-1)?.handler}`, one])).values()];
}

/** An edit may renumber a script's nodes and handlers, so those go by their kind. */
const identityOf = (route: SendingRoute): string =>
  `${receiverName(route)} ${route.end.destination.kind} ${route.end.destination.entry}`;

function without(all: readonly SendingRoute[], others: readonly SendingRoute[]): readonly SendingRoute[] {
  const left = others.map(identityOf);
  return all.filter((route) => {
    const at = left.indexOf(identityOf(route));
    if (at >= 0) left.splice(at, 1);
    return at < 0;
  });
}

/** Nothing is lost if as many receivers are added, and one of them is as good. */
function lostBetween(before: readonly SendingRoute[], after: readonly SendingRoute[]): readonly SendingRoute[] {
  const [lost, gained] = [without(before, after), without(after, before)];
  const isReplaced = gained.length >= lost.length && Math.max(...gained.map(rankOf)) >= Math.max(...lost.map(rankOf));
  return isReplaced ? [] : lost;
}

/** True if only a chat takes a pager's place, or nobody is left. An edit of the script doesn't hide that. */
function isDemoted(before: readonly NodeReach[], after: readonly NodeReach[]): boolean {
  const [old, now] = [bestRole(before.map(({ role }) => role)), bestRole(after.map(({ role }) => role))];
  return (old === 'pager' && now === 'chat') || (old !== 'log' && now === 'log');
}

function topicsOf({ via, end }: Route): readonly string[] {
  return [...via.map(({ topic }) => topic), ...(end.kind === 'destination' ? [] : [end.topic])];
}

/** `before` is null for a task that is new or was disabled. */
export function routeDifference(before: RoutedTask | null, after: RoutedTask): RouteDifference {
  const { task } = after.outline;
  const earlier = before?.routes ?? [];
  const [settled, present] = [
    before === null ? [] : reachOf(before.outline, earlier),
    reachOf(after.outline, after.routes),
  ];
  const known = new Set(earlier.flatMap(topicsOf));
  const deadEndsOf = (routes: readonly Route[]): readonly string[] =>
    routes.filter(isOpen).flatMap(({ end }) => (end.kind === 'no-handler' && !known.has(end.topic) ? end.topic : []));
  const isUnread = after.routes.some(({ end }) => end.kind === 'unread');
  const pairs = present.flatMap((now) => {
    const same = settled.filter(({ key }) => key === now.key);
    const old = same.find(({ node }) => node === now.node) ?? same[0];
    return old === undefined || isUnread ? [] : [{ old, now, lost: lostBetween(old.receivers, now.receivers) }];
  });
  const shortfalls = isUnread ? [] : shortfallsOf(settled, present);
  const ofTask = isUnread ? [] : lostBetween(usableIn(earlier), usableIn(after.routes));
  const ofNodes = pairs.flatMap((pair) => pair.lost);
  const lost = [...new Map([...ofTask, ...ofNodes].map((route) => [identityOf(route), route])).values()];
  const hit = [...shortfalls, ...pairs.filter((pair) => pair.lost.length > 0)].map(({ now }) => now);
  // A topic that leads nowhere is more often a typo than a wish, so the members still report it.
  const isExcused = ({ node }: NodeReach): boolean =>
    deadEndsOf(after.routes.filter((route) => route.node === node)).length === 0;
  const wasUnusable = sendingIn(earlier).filter(({ end }) => end.obstacle !== null);
  const unusable = sendingIn(after.routes).filter(({ end }) => end.obstacle !== null);
  const added = without(unusable, wasUnusable);
  const isBest = (route: SendingRoute): boolean =>
    rankOf(route) > roleRank(present.find(({ node }) => node === route.node)?.role ?? 'pager');
  return {
    task,
    lost,
    remaining: (hit[0]?.receivers ?? usableIn(after.routes)).filter((route) => rankOf(route) > 0),
    losesBest:
      shortfalls.some(({ kind }) => kind === 'cut') ||
      pairs.some(({ old, now }) => old.role === 'pager' && isDemoted([old], [now])) ||
      (present.length > 0 && isDemoted(settled, present)),
    deadEnds: [...new Set(deadEndsOf(after.routes))],
    unusable: unusable.map((route) => ({ route, isNewBest: added.includes(route) && isBest(route) })),
    losses: (lost.length === 0 ? [] : present).filter(isExcused).map((now) => ({ task, left: storedReach(now) })),
  };
}

/** Continues the names of tasks. `knowsAll` is false if the configuration may add receivers to every script. */
export function lossText({ lost, remaining }: RouteDifference, knowsAll: boolean): string {
  const topics = new Set(lost.map(({ via }) => via.at(-1)?.topic));
  const shortName = (route: SendingRoute): string => {
    const last = route.via.at(-1);
    return last?.origin === 'topic' && topics.size === 1 && topics.has(last.topic) ? last.handler : receiverName(route);
  };
  const names = [...new Set(remaining.map(shortName))];
  const nobody = knowsAll ? 'nobody remains' : 'no other receiver is known';
  const rest = names.length === 0 ? nobody : `${fewNames(names)} ${names.length === 1 ? 'remains' : 'remain'}`;
  return `will no longer reach ${fewNames([...new Set(lost.map(receiverName))])}; ${rest}.`;
}
