/**
 * Reads a member's handlers for the topics on screen. Each topic takes a request, so it is read when it comes into view,
 * and after a change. While nothing changes, the topics take turns.
 */
import type { Reading } from '../../../../electron/contract/firing.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { mayHaveHandlers } from '../../../../member/api/odd-entries.ts';
import { checkHandler, listHandlers } from '../../../../member/api/routes/topics.ts';
import { ok } from '../../../../member/base/errors/result.ts';
import { changeCount } from '../../../shared/api/read-again.ts';
import type { Source } from '../../../shared/api/source.ts';
import { listEntries } from '../../../shared/services/entries.ts';
import { globalKinds } from '../form/receivers.ts';

let outdatings = 0;

/** Rises whenever handlers may have changed, as by any change that the app sends. A reading of an earlier one is outdated. */
const currentGeneration = (): number => outdatings + changeCount();

interface TopicReading {
  /** Null if the read has failed. */
  readonly handlers: readonly HandlerSpec[] | null;
  readonly at: number;
  readonly generation: number;
}

export interface ReadHandlers {
  readonly topics: ReadonlyMap<string, TopicReading>;
  /** The kinds of handlers that every task gets. Null if that is unknown. */
  readonly globals: readonly string[] | null;
  /** When the last round of requests was made, and in which generation. */
  readonly lastRound: { readonly at: number; readonly generation: number };
}

/** While nothing changes, one topic is read this often. */
const turnMs = 10_000;
/** A reading of this age is outdated, even without a change. */
const oldestMs = 600_000;

/** The topics of each task on screen. `useSending` adds a task's list while it is shown. */
export const shownTopics = new Set<readonly string[]>();

export const outdateHandlers = (): void => void outdatings++;

export const memberHandlers: Source<ReadHandlers> = { name: 'handlers', read: fetchHandlers, everyMs: () => 2_000 };

/** Reads the topics on screen that are new or outdated, or else the one whose turn it is. */
async function fetchHandlers({ get, getAtOnce = get, now }: Reading, before: ReadHandlers | null) {
  // A change during the requests must outdate their answers, so the generation is noted first.
  const generation = currentGeneration();
  const topics = new Map(before?.topics);
  const shown = [...new Set([...shownTopics].flat())];
  const outdated = shown.filter((topic) => isOutdated(topics.get(topic), now));

  const isUnchanged = before?.lastRound.generation === generation;
  const isTooEarly = isUnchanged && now - before.lastRound.at < turnMs;
  if (isTooEarly && outdated.length === 0) return ok(before);

  const due = outdated.length > 0 ? outdated : longestUnread(shown, topics);
  for (const topic of due) {
    // A topic's first reading doesn't wait in the queue of requests.
    const handlers = await fetchTopic(topics.has(topic) ? get : getAtOnce, topic);
    if (!handlers.ok) return handlers;

    topics.set(topic, { handlers: handlers.value, generation, at: now });
  }

  const globals = isUnchanged ? before.globals : await fetchGlobals(getAtOnce);
  return ok({ topics, globals, lastRound: { generation, at: now } });
}

function isOutdated(reading: TopicReading | undefined, now: number): boolean {
  return reading?.generation !== currentGeneration() || now - reading.at > oldestMs;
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
 * The kinds of handlers that every task gets, or null if they are unknown. A member lists them when it checks any
 * handler. For an original, they follow from its configuration.
 */
async function fetchGlobals(get: Reading['get']): Promise<readonly string[] | null> {
  const check = await get(checkHandler('log'));
  if (check.ok && check.value.globals !== undefined) return check.value.globals;

  const entries = await get(listEntries);
  return entries.ok ? globalKinds(entries.value).map(({ kind }) => kind) : null;
}
