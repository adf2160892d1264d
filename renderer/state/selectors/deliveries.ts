/**
 * Determines which owner delivers a topic's alerts: the owner that delivered in the last ten seconds or, failing that,
 * the first live owner. During a split, this is determined per side, since each side delivers. The caller passes in the
 * current time.
 */
import { eventAccounts, type AlertAccount } from '../../../electron/contract/alert-account.ts';
import { turnAfterMs, type Waiting } from '../../../electron/contract/alert-turns.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { latestArrivals, refusalOf } from './inbox.ts';
import { allMembers, type MemberFacts } from './members.ts';
import { memberOf } from './names.ts';
import { answers, clusterSides, splitSince } from './sides.ts';
import { ranksOf, shortEvent, topicsOf } from './topics.ts';
import { duration } from './words.ts';

/** A delivery stays on the map for this long, or until the next one. */
export const justMs = 10_000;
/** It is normal for an owner to wait briefly for a higher-ranked one, so waits shorter than this are not shown. */
export const quietWaitMs = 400;

/**
 * `silent`: the owner's process is not responding. `standby`: the owner would deliver if those ahead of it were silent.
 * `idle`: the topic has no handlers, so nobody delivers.
 */
export type OwnerRole = 'delivers' | 'waits' | 'standby' | 'silent' | 'idle';

export interface Owner {
  readonly name: string;
  readonly rank: number;
  readonly role: OwnerRole;
  readonly wait: Waiting | null;
  /** How long this owner would wait for the others before it delivers a new event. Null if that is unknown. */
  readonly turnAfterMs: number | null;
  /** True if this owner's attempts are failing, or the inbox has a fault that will make them fail. */
  readonly isRefused: boolean;
  /** The event that this owner has just taken over and delivered. */
  readonly tookOver: string | null;
}

/** An event that has been delivered. See `AlertAccount`. */
export interface Arrival {
  /** The `key` of the event's `AlertRecord`. */
  readonly key: string;
  readonly event: string;
  readonly at: number;
  readonly from: readonly string[];
  readonly takenOverBy: string | null;
}

export interface TopicScene {
  /** Sorted by rank. */
  readonly owners: readonly Owner[];
  /** The topic's latest delivery, for `justMs`. */
  readonly arrival: Arrival | null;
  /** Whether an alert may be delivered more than once, because at least two sides of a split have an owner. */
  readonly mayDouble: boolean;
  /** The newest event that has arrived more than once since the cluster split. */
  readonly doubled: Arrival | null;
  /** The members whose inline handlers have sent the alert that arrived last. */
  readonly inlineSenders: readonly string[];
}

/** The owners that are waiting for their turn to send an event. */
export function allWaits(host: HostState): readonly Waiting[] {
  return eventAccounts(host).flatMap(({ wait }) => (wait?.for === 'turn' ? wait.turns : []));
}

/**
 * Lists the owners that have been waiting at least `quietWaitMs` for a higher-ranked owner to deliver. After its wait, an
 * owner needs up to half a delay to ask the others. If it has not taken over by then, it has left the event to them.
 */
export function notableWaits(host: HostState, now: number): readonly Waiting[] {
  const askingMs = host.lab.plan.delayPerMemberMs / 2;
  return allWaits(host)
    .filter((wait) => now - wait.from >= quietWaitMs && now <= wait.until + askingMs && wait.before.length > 0)
    .toSorted((a, b) => a.until - b.until);
}

export function stepsInText(owner: Owner): string {
  if (owner.turnAfterMs === null) return 'steps in after a delay';
  return owner.turnAfterMs === 0 ? 'steps in at once' : `steps in after ${duration(owner.turnAfterMs)}`;
}

const scenes = new WeakMap<HostState, { readonly key: string; readonly scene: TopicScene }>();

/** The last result is cached, because the map, sidebar and inspector all call this with the same arguments. */
export function topicScene(host: HostState, topic: string | null, now: number): TopicScene {
  const key = `${now} ${topic ?? ''}`;
  const last = scenes.get(host);
  if (last?.key === key) return last.scene;
  const scene = sceneOf(host, topic, now);
  scenes.set(host, { key, scene });
  return scene;
}

function sceneOf(host: HostState, topic: string | null, now: number): TopicScene {
  const found = topicsOf(host).find((each) => each.topic === topic) ?? null;
  const ranks = ranksOf(host, found);
  const accounts = eventAccounts(host).filter(({ alert }) => alert.topic === topic && !alert.inline);
  const arrivals = accounts
    .slice(0, recentAlerts)
    .flatMap(arrivalOf)
    .toSorted((a, b) => b.at - a.at);
  const arrival = arrivals.find(({ at }) => now - at < justMs) ?? null;
  const failing = new Set(accounts.flatMap(({ wait }) => (wait?.for === 'receiver' ? wait.refused : [])));
  const waits = notableWaits(host, now).filter((wait) => wait.topic === topic);
  const members = allMembers(host)
    .filter((member) => ranks[member.name] !== undefined)
    .toSorted((a, b) => (ranks[a.name] ?? 0) - (ranks[b.name] ?? 0));
  const senders = sendersOf(host, members, arrival);
  const mayDouble = sidesWithOwner(host, topic).length > 1;
  const owners = members.map(({ name }, index): Owner => {
    const before = members.slice(0, index).map((member) => member.name);
    const place = {
      name,
      rank: ranks[name] ?? 0,
      turnAfterMs: turnAfterMs(host, name, before),
      isRefused: refusalOf(host, name) !== null || failing.has(name),
    };
    if (found?.handlers === 0) return { ...place, role: 'idle', wait: null, tookOver: null };
    const wait = waits.find((each) => each.member === name) ?? null;
    const isSilent = !isAsked(host, name);
    // If a split separates the owners, each side delivers on its own. That is not shown as a takeover, because no owner
    // has failed.
    const hasTaken = !mayDouble && arrival?.takenOverBy === name;
    // The tick beside "took over" says that alerts get through.
    const tookOver = hasTaken && !place.isRefused ? shortEvent(arrival.event) : null;
    const role = isSilent ? 'silent' : wait !== null ? 'waits' : senders.has(name) ? 'delivers' : 'standby';
    return { ...place, role, wait, tookOver: role === 'delivers' ? tookOver : null };
  });
  const splitAt = (splitSince(host) ?? now) - beforeSplitMs;
  const inlineSenders =
    topic?.startsWith('main:') === true
      ? (eventAccounts(host).find(({ alert, sentAt }) => alert.topic === topic && sentAt !== null)?.senders ?? [])
      : latestArrivals(host).flatMap(({ isInline, senders: names }) => (isInline ? names : []));
  return {
    owners,
    arrival,
    mayDouble,
    doubled: mayDouble ? (arrivals.find(({ from, at }) => from.length > 1 && at > splitAt) ?? null) : null,
    inlineSenders: [...new Set(inlineSenders)],
  };
}

function isAsked(host: HostState, name: string): boolean {
  const member = memberOf(host.members, name);
  return member !== undefined && answers(member);
}

/**
 * The owners that currently deliver the topic's alerts: those that sent the last one, or one per side. Lower-ranked owners must wait
 * for an unresponsive owner until it is declared dead (rule D18). Until then, an owner counts as a sender only after it
 * has taken over an event.
 */
function sendersOf(host: HostState, owners: readonly MemberFacts[], arrival: Arrival | null): ReadonlySet<string> {
  const senders = clusterSides(host).sides.flatMap((side) => {
    // An owner that does not get through gives up its turn, unless it has been told to wait with a 429.
    const isAble = ({ name }: MemberFacts): boolean => (refusalOf(host, name)?.kind ?? 'inbox-429') === 'inbox-429';
    const present = owners.filter((owner) => side.includes(owner.name));
    const here = present.some(isAble) ? present.filter(isAble) : present;
    const last = here.filter((owner) => arrival?.from.includes(owner.name) === true);
    if (last.length > 0) return last.map(({ name }) => name);
    const first = here.find((owner) => owner.status === 'alive') ?? here[0];
    const before = first === undefined ? [] : owners.slice(0, owners.indexOf(first));
    const isWaitedFor = ({ name, status }: MemberFacts): boolean =>
      !isAsked(host, name) && (status === 'alive' || status === 'suspect');
    return first === undefined || before.some(isWaitedFor) ? [] : first.name;
  });
  return new Set(senders);
}

/** Only this many of the newest alerts are searched, because older ones are never drawn. */
const recentAlerts = 100;
/**
 * Duplicates delivered up to this long before a split was detected are attributed to the split. After links are cut,
 * both sides deliver independently for several seconds before they declare each other dead.
 */
const beforeSplitMs = 15_000;

function arrivalOf({ alert: { key, event }, sentAt, senders, takenOverBy }: AlertAccount): readonly Arrival[] {
  return sentAt === null ? [] : [{ key, event, at: sentAt, from: senders, takenOverBy }];
}

/** The sides of a split that contain one of the topic's owners. An alert may be delivered once per such side. */
export function sidesWithOwner(host: HostState, topic: string | null): readonly (readonly string[])[] {
  const ranks = ranksOf(host, topicsOf(host).find((each) => each.topic === topic) ?? null);
  return clusterSides(host).sides.filter((side) => side.some((name) => ranks[name] !== undefined));
}
