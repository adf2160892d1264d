/**
 * Reads what is firing from a member's state, never from the events that the app happened to see. Our members list it in
 * one response. Others are asked topic by topic, and again only for the topics that have changed.
 */
import type { FiringAlert, RefusedRecoveries } from '../../member/api/firing.ts';
import { slashCause } from '../../member/api/odd-entries.ts';
import { listFiring } from '../../member/api/routes/alerts.ts';
import { listEvents, listTopics } from '../../member/api/routes/topics.ts';
import { parseGoDuration } from '../../member/base/time/duration.ts';
import { fewNames } from '../../member/base/text/few-names.ts';
import { ok, type Result } from '../../member/base/errors/result.ts';
import { taskOfTopic } from '../../member/base/rules/script-topic.ts';
import type { Get } from './api-answers.ts';
import type { HostError } from './requests.ts';

export interface MemberFiring {
  readonly alerts: readonly FiringAlert[];
  readonly recoveries?: readonly RefusedRecoveries[] | undefined;
  /** What was read of each topic. Null if the member lists its alerts itself, and so knows deliveries and silences. */
  readonly topics: ReadonlyMap<string, TopicRead> | null;
}

interface TopicRead {
  readonly level: string;
  readonly collected: number;
  /** Null if the topic waits for its first reading, or could not be read. */
  readonly alerts: readonly FiringAlert[] | null;
  /** Set while the server lists another level than the one at which the topic was last seen or read. */
  readonly newLevel?: string | undefined;
  /** Set if the last attempt to read it has failed. */
  readonly failedAt?: number;
  /** When the topic was first seen to have changed since it was read. Null while it is up to date. */
  readonly outdatedAt: number | null;
}

/** False while the topic's alerts are unknown, or known to be out of date. */
export const isRead = ({ alerts, newLevel }: TopicRead): boolean => alerts !== null && newLevel === undefined;

/** Names the topics whose reading has failed. */
export function unreadTopicsText(topics: readonly string[]): string {
  const cause = topics.every((topic) => topic.includes('/')) ? `, because ${slashCause}` : '';
  return `The alerts of ${fewNames(topics)} could not be read${cause}.`;
}

/** One round reads at most this many topics of each kind, so that the list of topics is never far behind. */
const topicsPerRound = 8;
const concurrency = 4;

const rankOf = (name: string): number => ['INFO', 'WARNING', 'CRITICAL'].indexOf(name);

type Shown = Pick<ReadonlySet<string>, 'has'>;

export interface Reading {
  readonly get: Get;
  /** For what somebody waits for. It doesn't queue behind the routine reads of a remote cluster. */
  readonly getAtOnce?: Get;
  readonly now: number;
  readonly onProgress: (text: string) => void;
}

/** A caller that reads only once passes an infinite `portion`. The topics that are `shown` on screen are read first. */
export async function readFiring(
  reading: Reading,
  before: MemberFiring | null,
  portion = topicsPerRound,
  shown: Shown = new Set(),
): Promise<Result<MemberFiring, HostError>> {
  if (before === null || before.topics === null) {
    const own = await reading.get(listFiring);
    if (own.ok) {
      const { alerts, 'refused-recoveries': recoveries } = own.value;
      const isSame = alerts === before?.alerts && recoveries === before.recoveries;
      return ok(isSame ? before : { alerts, recoveries, topics: null });
    }
    if (own.error.code !== 'not-found') return own;
  }
  return readTopics(reading, before, portion, shown);
}

// Kapacitor 1.5.4 sorts a topic's events wrongly. So `min-level` can leave out open alerts, and a topic that has some
// can be listed as OK. Alerts from before a restart don't count as collected. Every topic is therefore read whole.
async function readTopics(
  { get, getAtOnce = get, now, onProgress }: Reading,
  before: MemberFiring | null,
  portion: number,
  shown: Shown,
) {
  const list = await get(listTopics);
  if (!list.ok) return list;
  const topics = new Map<string, TopicRead>();
  const urgent: typeof list.value.topics = [];
  const busy: typeof urgent = [];
  const unread: typeof urgent = [];
  for (const topic of list.value.topics) {
    const { id, level, collected } = topic;
    const known = before?.topics?.get(id) ?? { level, collected, alerts: null, outdatedAt: null };
    const newLevel = known.level === level ? undefined : level;
    const isOutdated =
      newLevel !== undefined || (known.alerts !== null && (known.collected !== collected || !isRead(known)));
    topics.set(id, { ...known, newLevel, outdatedAt: isOutdated ? (known.outdatedAt ?? now) : null });
    if (newLevel !== undefined) urgent.push(topic);
    else if (known.alerts === null) unread.push(topic);
    else if (isOutdated) busy.push(topic);
  }
  const outdatedAt = (id: string): number => topics.get(id)?.outdatedAt ?? 0;
  busy.sort((a, b) => outdatedAt(a.id) - outdatedAt(b.id));
  urgent.sort((a, b) => outdatedAt(a.id) - outdatedAt(b.id) || rankOf(b.level) - rankOf(a.level));
  // The likeliest to have an alert come first, but a topic that keeps failing must not hold up the others.
  const failedAt = (id: string): number => topics.get(id)?.failedAt ?? 0;
  unread.sort(
    (a, b) => failedAt(a.id) - failedAt(b.id) || rankOf(b.level) - rankOf(a.level) || b.collected - a.collected,
  );
  const busyPortion = unread.length > portion ? portion / 4 : portion;
  const awaited = (): typeof urgent => [...urgent, ...unread].filter(({ id }) => shown.has(id) && failedAt(id) === 0);
  // Somebody waits for the shown topics, so their round is short. A few others are read too, or they might never be.
  const first = awaited().slice(0, portion);
  const [count, busyCount] = first.length > 0 ? [portion / 8, portion / 8] : [portion, busyPortion];
  const others = (waiting: typeof urgent): typeof urgent => waiting.filter((topic) => !first.includes(topic));
  const due = [
    ...first,
    ...others(urgent).slice(0, count),
    ...others(unread).slice(0, count),
    ...busy.slice(0, busyCount),
  ];
  if (due.length === 0 && before?.topics?.size === topics.size) return ok(before);
  for (let at = 0; at < due.length; at += concurrency) {
    onProgress(`Read ${at} of ${due.length} topics`);
    const reads = due.slice(at, at + concurrency).map(async ({ id, level, collected }) => {
      const events = await openEventsOf(first.length > 0 ? getAtOnce : get, id);
      const found = events.ok ? { alerts: events.value.map(alertOf) } : { alerts: null, failedAt: now };
      topics.set(id, { level, collected, ...found, outdatedAt: null });
    });
    await Promise.all(reads);
    if (first.length === 0 && awaited().length > 0) break;
  }
  return ok({ alerts: [...topics.values()].flatMap(({ alerts }) => alerts ?? []), topics });
}

/** The last event of an alert that is not OK. */
export interface OpenEvent extends Pick<FiringAlert, 'topic' | 'id' | 'message'> {
  readonly level: 'INFO' | 'WARNING' | 'CRITICAL';
  readonly time: string;
  readonly duration: string;
}

async function openEventsOf(get: Get, topic: string): Promise<Result<readonly OpenEvent[], HostError>> {
  const read = await get(listEvents(topic));
  if (!read.ok) return read;
  return ok(
    read.value.events.flatMap(({ id, state: { level, ...rest } }) =>
      level === 'OK' ? [] : { topic, id, level, ...rest },
    ),
  );
}

function alertOf({ time, duration, ...alert }: OpenEvent): FiringAlert {
  // Only the topic of an inline handler gives its task away.
  const task = taskOfTopic(alert.topic);
  const sinceMs = (Date.parse(time) || 0) - Number((parseGoDuration(duration) ?? 0n) / 1_000_000n);
  return { ...alert, since: new Date(sinceMs).toISOString(), task, delivery: 'unknown' };
}
