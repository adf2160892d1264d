import type { AlertRecord, AlertStep, HostState, TopicOwners } from '../../../electron/contract/state.ts';
import { nameOf } from './names.ts';
import { timesWord } from './words.ts';

/** Member name → rank, for one topic. */
export type Ranks = Readonly<Record<string, number>>;

export function ranksOf(host: HostState, topic: TopicOwners | null): Ranks {
  if (topic === null) return {};
  return Object.fromEntries(topic.owners.map((owner, rank) => [nameOf(host.members, owner), rank]));
}

/** The requested topic. Falls back to the first topic with handlers, then to the first topic with owners. */
export function shownTopic(host: HostState, wanted: string | null): TopicOwners | null {
  const byName = (name: string | null | undefined): TopicOwners | undefined =>
    host.topics.find((topic) => topic.topic === name);
  const owned = host.topics.filter((topic) => topic.owners.length > 0);
  return byName(wanted) ?? owned.find((topic) => topic.handlers > 0) ?? owned[0] ?? host.topics[0] ?? null;
}

/** An owner that is holding an event to give the owners ahead of it time to handle the event. */
export interface Waiting {
  readonly key: string;
  readonly member: string;
  readonly rank: number;
  readonly event: string;
  readonly level: AlertRecord['level'];
  readonly topic: string;
  readonly from: number;
  readonly until: number;
  /** The owners that rank ahead of this one and should act first. */
  readonly before: readonly string[];
}

/**
 * All owners that are currently waiting for their turn to handle an event. An owner's wait ends when it reports one of
 * the steps in `ends`, or when any owner handles the event.
 */
export function allWaits(host: HostState): readonly Waiting[] {
  const known = knownWaits.get(host);
  if (known !== undefined) return known;
  const ranks = new Map(host.topics.map((topic) => [topic.topic, ranksOf(host, topic)]));
  const waits = host.alerts
    .filter((alert) => alert.outcome === 'pending')
    .flatMap((alert) => waitsOf(host, alert, ranks.get(alert.topic) ?? {}));
  knownWaits.set(host, waits);
  return waits;
}

/**
 * Caches the result of `allWaits` per host state. Several components call it, and during a backlog it can return a
 * thousand entries.
 */
const knownWaits = new WeakMap<HostState, readonly Waiting[]>();

/**
 * The steps that end an owner's wait. `dropped` is not one of them: the owner may have dropped only a duplicate from
 * another publisher, and still be waiting with the original.
 */
const ends = new Set(['took-over', 'handled', 'attempted', 'told']);

function waitsOf(host: HostState, alert: AlertRecord, ranks: Ranks): readonly Waiting[] {
  // Once an attempt has failed, the delay no longer says when the next owner will deliver.
  if (alert.steps.some(({ did }) => did === 'handled' || did === 'took-over' || did === 'failed')) return [];
  const waits = new Map<string, Waiting>();
  for (const step of alert.steps) {
    const member = nameOf(host.members, step.member);
    if (ends.has(step.did)) waits.delete(member);
    if (step.did !== 'waiting') continue;
    const rank = step.rank ?? ranks[member] ?? 1;
    const before = Object.entries(ranks)
      .filter(([, other]) => other < rank)
      .map(([name]) => name);
    const until = step.at + rank * host.lab.plan.delayPerMemberMs;
    waits.set(member, {
      key: alert.key,
      member,
      rank,
      event: alert.event,
      level: alert.level,
      topic: alert.topic,
      from: step.at,
      until,
      before,
    });
  }
  return [...waits.values()];
}

/**
 * Whether the step is a takeover, in which an owner other than the first delivers. An owner usually reports a takeover
 * when its wait ends. But if it checked with the other owners first, it reports only that it handled the event, so the
 * takeover is inferred from its rank.
 */
export function isTakeover(step: AlertStep): boolean {
  return step.did === 'took-over' || (step.did === 'handled' && (step.rank ?? 0) > 0);
}

/** Whether anything has happened to the alert since the given time. Steps and deliveries are sorted by time. */
export function isActive(alert: AlertRecord, since: number): boolean {
  return (alert.steps.at(-1)?.at ?? 0) >= since || (alert.deliveries.at(-1)?.at ?? 0) >= since;
}

/** Returns `web-03` for `cpu_high:web-03`. Labels show only the part that distinguishes events. */
export function shortEvent(event: string): string {
  const tail = event.split(':').at(-1);
  return tail === undefined || tail === '' ? event : tail;
}

/**
 * Says how many times the latest alert has been delivered, counting all tasks and handlers: `web-03, twice`. The text
 * is meant for the audience of a presentation.
 */
export function newestArrivals(alerts: readonly AlertRecord[]): string {
  const [newest] = alerts;
  if (newest === undefined) return 'nothing yet';
  const name = shortEvent(newest.event);
  const same = alerts.filter(
    (alert) => alert.at === newest.at && alert.level === newest.level && shortEvent(alert.event) === name,
  );
  const count = same.reduce((sum, { deliveries }) => sum + deliveries.length, 0);
  if (count === 0) return 'nothing yet';
  return `${name}, ${count > 2 ? `${count}×` : timesWord(count)}`;
}
