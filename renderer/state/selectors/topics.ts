import type { AlertRecord, HostState, TopicOwners } from '../../../electron/contract/state.ts';
import { stirTopic } from '../../../electron/contract/stir.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { nameOf } from './names.ts';

/** Member name → rank, for one topic. */
export type Ranks = Readonly<Record<string, number>>;

export function ranksOf(host: HostState, topic: TopicOwners | null): Ranks {
  if (topic === null) return {};
  return Object.fromEntries(topic.owners.map((owner, rank) => [nameOf(host.members, owner), rank]));
}

/** The lab's topics. A stir removes its topic at the end, but the map shows it for as long as it shows the verdict. */
export function topicsOf({ topics, stir = null, alerts }: HostState): readonly TopicOwners[] {
  const isGone = stir !== null && topics.every(({ topic }) => topic !== stirTopic);
  const last = isGone ? alerts.find(({ topic, owners }) => topic === stirTopic && owners.length > 0) : undefined;
  if (last === undefined) return topics;
  return [...topics, { topic: stirTopic, level: last.level, owners: last.owners, pending: 0, handlers: 1 }];
}

/** A rule whose handlers are in its script has a topic of its own on each member, which has no owners. */
function ownTopic({ tasks }: HostState, topic: string | null): TopicOwners | undefined {
  const task = topic?.startsWith('main:') === true ? taskOfTopic(topic) : undefined;
  const isGone = task === undefined || tasks?.every(({ id }) => id !== task) === true;
  return topic === null || isGone ? undefined : { topic, level: 'OK', owners: [], pending: 0, handlers: 1 };
}

/** The requested topic. Falls back to that of a stir, then to the first with handlers, then to the first with owners. */
export function shownTopic(host: HostState, wanted: string | null): TopicOwners | null {
  const byName = (name: string | null): TopicOwners | undefined => topicsOf(host).find((topic) => topic.topic === name);
  const owned = host.topics.filter((topic) => topic.owners.length > 0);
  return (
    byName(wanted) ??
    ownTopic(host, wanted) ??
    byName(stirTopic) ??
    owned.find((topic) => topic.handlers > 0) ??
    owned[0] ??
    host.topics[0] ??
    null
  );
}

/** Whether anything has happened to the alert since the given time. Steps and deliveries are sorted by time. */
export function isActive(alert: AlertRecord, since: number): boolean {
  return (alert.steps.at(-1)?.at ?? 0) >= since || (alert.deliveries.at(-1)?.at ?? 0) >= since;
}

/** Returns `web-03` for `cpu_high:web-03`, and `rack r1` for a group's `hosts:racks:rack=r1`. Labels show only the part that distinguishes events. */
export function shortEvent(event: string): string {
  const tail = event.split(':').at(-1);
  return tail === undefined || tail === '' ? event : tail.replaceAll('=', ' ');
}
