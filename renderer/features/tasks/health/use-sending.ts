/**
 * Reads the handlers of the tasks on screen. Each topic takes a request, so it is read when it comes into view, and after
 * a change. At rest, the topics take turns.
 */
import { useEffect, useMemo } from 'react';
import type { Reading } from '../../../../electron/contract/firing.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { mayHaveHandlers } from '../../../../member/api/odd-entries.ts';
import { checkHandler, listHandlers } from '../../../../member/api/routes/topics.ts';
import { ok } from '../../../../member/base/result.ts';
import type { Wiring } from '../../../../member/handlers/routes/routes.ts';
import { onChange } from '../../../shared/api/read-again.ts';
import { useAsked } from '../../../shared/api/use-live.ts';
import { SharedSource, useValues } from '../../../shared/api/use-source.ts';
import { useHost, useLab } from '../../../shared/app/lab-context.tsx';
import { listEntries } from '../../../shared/services/entries.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { globalKinds } from '../form/receivers.ts';
import type { HealthRow } from './health-rows.ts';
import { describeReported, findSending, type Sending } from './task-receivers.ts';

interface TopicReading {
  /** Null if the read has failed. */
  readonly handlers: readonly HandlerSpec[] | null;
  readonly at: number;
  readonly generation: number;
}

interface ReadHandlers {
  readonly topics: ReadonlyMap<string, TopicReading>;
  /** The kinds of handlers that every task gets. Null if that is unknown. */
  readonly globals: readonly string[] | null;
  readonly at: number;
  readonly generation: number;
}

/** At rest, one topic is read this often. */
const turnMs = 10_000;
/** A reading of this age is outdated, even without a change. */
const oldestMs = 600_000;

/** The topics of each task on screen. */
const shownTopics = new Set<readonly string[]>();
/** Rises whenever handlers may have changed. */
let currentGeneration = 0;
const outdate = (): void => void currentGeneration++;

// Any change that the app sends to a member may concern handlers.
onChange(outdate);

const memberHandlers = new SharedSource<ReadHandlers>({ read: fetchHandlers, everyMs: () => 2_000 });

/** Reads the topics on screen that are new or outdated, or else the one whose turn it is. */
async function fetchHandlers({ get, getAtOnce = get, now }: Reading, before: ReadHandlers | null) {
  const generation = currentGeneration;
  const topics = new Map(before?.topics);
  const shown = [...new Set([...shownTopics].flat())];
  const outdated = shown.filter((topic) => isOutdated(topics.get(topic), now));

  const isCurrent = before?.generation === generation;
  const isResting = isCurrent && outdated.length === 0 && now - before.at < turnMs;
  if (isResting) return ok(before);

  for (const topic of outdated.length > 0 ? outdated : longestUnread(shown, topics)) {
    // A topic's first reading doesn't wait in the queue of requests.
    const handlers = await fetchTopic(topics.has(topic) ? get : getAtOnce, topic);
    if (!handlers.ok) return handlers;

    topics.set(topic, { handlers: handlers.value, generation, at: now });
  }

  const globals = isCurrent ? before.globals : await fetchGlobals(getAtOnce);
  return ok({ topics, generation, globals, at: now });
}

function isOutdated(reading: TopicReading | undefined, now: number): boolean {
  return reading?.generation !== currentGeneration || now - reading.at > oldestMs;
}

/** The topic whose reading is the oldest, as a list of at most one. */
function longestUnread(topics: readonly string[], readings: ReadHandlers['topics']): readonly string[] {
  const readAt = (topic: string): number => readings.get(topic)?.at ?? 0;
  return topics.toSorted((a, b) => readAt(a) - readAt(b)).slice(0, 1);
}

/** A topic's handlers, or null if the member refuses. It fails if the member can't be reached, so the last reading stays. */
async function fetchTopic(get: Reading['get'], topic: string) {
  if (!mayHaveHandlers(topic)) return ok([]);

  const list = await get(listHandlers(topic));
  if (list.ok) return ok(list.value.handlers.map((handler) => ({ ...handler, topic })));
  if (list.error.code === 'unreachable') return list;
  return ok(list.error.code === 'not-found' ? [] : null);
}

/**
 * The kinds of handlers that every task gets. Any handler's check lists them, but not before 0.8.0. Null if unknown.
 */
async function fetchGlobals(get: Reading['get']): Promise<readonly string[] | null> {
  const check = await get(checkHandler('log'));
  if (check.ok && check.value.globals !== undefined) return check.value.globals;

  const entries = await get(listEntries);
  return entries.ok ? globalKinds(entries.value).map(({ kind }) => kind) : null;
}

export type Wirings = ReadonlyMap<string, ReadHandlers>;

/**
 * The handlers, by member. A cluster shares them, so one member is enough, unless the members are not one cluster.
 */
export function useWirings(): Wirings {
  const asked = useAsked();
  const areApart = useHost((host) => host.members.some(({ clusterState }) => clusterState !== 'initialized'));
  const handlerCount = useHost((host) => host.topics.reduce((sum, { handlers }) => sum + handlers, 0));
  useEffect(outdate, [handlerCount]);

  return useValues(memberHandlers, areApart ? asked : asked.slice(0, 1));
}

interface Sender extends Pick<HealthRow, 'holders' | 'enabledOn' | 'reportedReceivers'> {
  readonly facts: Pick<HealthRow['facts'], 'outline'>;
}

/** Where a task's alerts go. While it is mounted, the task's topics are kept read. */
export function useSending({ facts, holders, enabledOn, reportedReceivers }: Sender, wirings: Wirings): Sending {
  const { bridge } = useLab();
  const inbox = useHost(({ lab }) => (lab.inbox === null ? null : new URL(lab.inbox).host));
  const member = [...enabledOn, ...holders, ...wirings.keys()].find((name) => wirings.has(name));
  const read = wirings.get(member ?? '');

  const { outline } = facts;
  const sending = useMemo(
    () =>
      reportedReceivers === null ? findSending(outline, toWiring(read), inbox) : describeReported(reportedReceivers),
    [outline, read, inbox, reportedReceivers],
  );

  const topics = useStable(sending.topics);

  useEffect(() => {
    shownTopics.add(topics);
    // The other rows that have come into view are read along with this one.
    queueMicrotask(() => memberHandlers.of(bridge).hurry());
    return () => void shownTopics.delete(topics);
  }, [bridge, topics]);

  return sending;
}

/** For a script that no member has yet. */
export function useDraftSending(outline: Sender['facts']['outline']): Sending {
  return useSending({ facts: { outline }, holders: [], enabledOn: [], reportedReceivers: null }, useWirings());
}

function toWiring(read: ReadHandlers | undefined): Wiring {
  return {
    handlersOf: (topic) => read?.topics.get(topic)?.handlers ?? null,
    services: read?.globals ? { globals: read.globals, obstacle: () => null } : null,
  };
}
