/**
 * The one cache of all that the page asks for. TanStack Query shares and repeats the questions. This file adds when an
 * attempt is given up or hurried, and what outlasts the views. An expected failure is part of the cached `Live`.
 *
 * Polling pauses while the page is hidden. Nothing is retried, and it doesn't matter whether the computer is online.
 */
import {
  hashKey,
  notifyManager,
  QueryCache,
  QueryClient,
  type Query,
  type UseQueryOptions,
} from '@tanstack/react-query';
import { present } from '../../../member/base/errors/assert.ts';
import { wallNow } from '../../ui/clock.ts';
import { nothingYet, type Live } from './live.ts';
import { pause, type Asking, type Question, type Target } from './question.ts';

const hiddenPauseMs = 1_000;
const mostFallbacks = 200;

interface KnownTarget {
  /** A name would not do, because a new lab may get the name of a deleted one. */
  readonly id: number;
  /** By the hash of their key, oldest first. */
  readonly fallbacks: Map<string, Live<unknown>>;
}

/** A question that is on screen. */
interface Shown extends Required<Pick<Asking<unknown>, 'keeps' | 'afterChange'>> {
  readonly target: Target;
  readonly name: string;
  readonly isRepeated: boolean;
  readonly memo: Map<string, unknown>;
  /** The attempt that is under way. */
  attempt: { readonly isRoutine: boolean; readonly stop: AbortController } | null;
  /** True if that attempt's answer may predate a change. */
  isOutdated: boolean;
}

type AnyQuery = Query<unknown, unknown>;

const targets = new WeakMap<Target, KnownTarget>();
let targetCount = 0;
const shownQueries = new Map<AnyQuery, Shown>();

const cache = new QueryCache({
  onSuccess(_live, query) {
    if (shownQueries.get(query)?.isOutdated === true) void restart(query);
  },
  // Only a bug throws. TanStack would keep it to itself.
  onError: (error) => void Promise.reject(error),
});

export const queryClient = new QueryClient({
  queryCache: cache,
  defaultOptions: {
    queries: {
      // The host is on this computer, so a laptop without a network must keep asking.
      networkMode: 'always',
      retry: false,
      refetchOnWindowFocus: false,
      // A reading reuses what has not changed itself. Comparing megabytes again would only cost time.
      structuralSharing: false,
    },
  },
});

// An answer is drawn at once, like the state that the host pushes.
notifyManager.setScheduler((notify) => queueMicrotask(notify));

cache.subscribe((event) => {
  if (event.type === 'observerAdded') arrive(event.query, event.observer);
  // A view that replaces another one takes its questions over. Starting again may cost a member megabytes.
  if (event.type === 'observerRemoved') queueMicrotask(() => leave(event.query));
});

function knownTarget(target: Target): KnownTarget {
  const known = targets.get(target) ?? { id: ++targetCount, fallbacks: new Map() };
  targets.set(target, known);
  return known;
}

export function queryKeyOf(target: Target, key: readonly unknown[]): readonly unknown[] {
  return [knownTarget(target).id, ...key];
}

export function queryOf<T>(
  target: Target,
  question: Question<T>,
): Omit<UseQueryOptions<Live<T>>, 'select' | 'placeholderData'> {
  const { everyMs = Infinity, keeps, isBackground, isPassive } = question;
  const queryKey = queryKeyOf(target, question.key);
  const queryHash = hashKey(queryKey);
  const pauseMs = ({ state }: Query<Live<T>>): number =>
    typeof everyMs === 'number' ? everyMs : everyMs(state.data?.value ?? null);

  return {
    queryKey,
    queryHash,
    queryFn: () => ask(present(cache.get(queryHash), 'a running query is in the cache'), target, question),
    enabled: isPassive !== true,
    refetchInterval: pauseMs,
    staleTime: pauseMs,
    gcTime: keeps === 'answer' ? Infinity : 0,
    meta: { isBackground },
  };
}

type Observer = AnyQuery['observers'][number];

const isWaiting = ({ options }: Observer): boolean =>
  options.enabled !== false && options.meta?.['isBackground'] !== true;

/** The cast is safe, because only `ask` fills the cache, and a key always has the same type of value. */
const liveOf = <T>(query: AnyQuery): Live<T> | undefined => query.state.data as Live<T> | undefined;

async function ask<T>(query: AnyQuery, target: Target, question: Question<T>): Promise<Live<T>> {
  const known = liveOf<T>(query);
  const before = known ?? nothingYet;
  const isRoutine = !query.observers.some(isWaiting) || (known !== undefined && !query.state.isInvalidated);
  const stop = new AbortController();
  const { signal } = stop;
  const shown = show(query, target, question);
  shown.attempt = { isRoutine, stop };
  shown.isOutdated = false;

  if (known === undefined && question.settleMs !== undefined) await pause(question.settleMs, signal);
  while (shown.isRepeated && document.hidden && !signal.aborted) await pause(hiddenPauseMs, signal);
  // TanStack ignores what a cancelled attempt returns.
  if (signal.aborted) return before;

  const onProgress = (progress: string): void => {
    if (!signal.aborted && before.value === null) queryClient.setQueryData(query.queryKey, { ...before, progress });
  };
  const answer = await question
    .read({ target, before, isRoutine, signal, memo: shown.memo, onProgress })
    .finally(() => {
      if (shown.attempt?.stop === stop) shown.attempt = null;
    });
  if (signal.aborted) return before;

  const { fallbacks } = knownTarget(target);
  if (answer.ok) {
    fallbacks.delete(query.queryHash);
    return { value: answer.value, readAt: wallNow(), error: null };
  }

  const { error } = answer;
  const fallback = fallbacks.get(query.queryHash) as Live<T> | undefined;
  if (fallback === undefined) return { value: before.value, readAt: before.readAt, error };
  return { ...(error.code === 'unreachable' ? fallback : nothingYet), error };
}

function show<T>(query: AnyQuery, target: Target, question: Question<T>): Shown {
  const { key, keeps = 'nothing', afterChange = 'always', everyMs } = question;
  const shown = shownQueries.get(query) ?? {
    target,
    name: key[0],
    keeps,
    afterChange,
    isRepeated: everyMs !== undefined,
    memo: new Map(),
    attempt: null,
    isOutdated: false,
  };
  shownQueries.set(query, shown);
  return shown;
}

function giveUp(query: AnyQuery): void {
  const shown = shownQueries.get(query);
  shown?.attempt?.stop.abort();
  if (shown !== undefined) shown.attempt = null;
  void query.cancel({ revert: true });
}

/** Replaces the attempt that is under way. A routine one may wait long for its turn. */
async function restart(query: AnyQuery): Promise<void> {
  giveUp(query);
  query.invalidate();
  await query.observers.find(({ options }) => options.enabled !== false)?.refetch();
}

const isUrgent = (shown: Shown): boolean => shown.attempt?.isRoutine === false;

/** A new view gets a fresh answer, unless it joins others that wait for one that is kept. TanStack then asks. */
function arrive(query: AnyQuery, observer: Observer): void {
  const shown = shownQueries.get(query);
  if (shown === undefined || isUrgent(shown) || !isWaiting(observer)) return;

  const others = query.observers.filter((other) => other !== observer && other.options.enabled !== false);
  const wasInBackground = others.length > 0 && !others.some(isWaiting);
  if (shown.keeps === 'answer' && !wasInBackground) return;

  giveUp(query);
  query.invalidate();
}

function leave(query: AnyQuery): void {
  const shown = shownQueries.get(query);
  if (shown === undefined || query.isActive()) return;

  giveUp(query);
  shownQueries.delete(query);

  const live = liveOf(query) ?? nothingYet;
  if (shown.keeps === 'fallback' && live.value !== null) keepFallback(shown.target, query.queryHash, live);
  if (shown.keeps !== 'answer') cache.remove(query);
  else if (shown.isRepeated || live.value === null) query.invalidate();
}

function keepFallback(target: Target, queryHash: string, live: Live<unknown>): void {
  const { fallbacks } = knownTarget(target);
  fallbacks.delete(queryHash);
  fallbacks.set(queryHash, live);

  const [oldest = ''] = fallbacks.keys();
  if (fallbacks.size > mostFallbacks) fallbacks.delete(oldest);
}

/** Asks again for all that is on screen, and that a change may have outdated. */
export function invalidateShown(): void {
  for (const [query, shown] of shownQueries) {
    const { afterChange } = shown;
    const hasFailed = shown.attempt === null && Boolean(liveOf(query)?.error);
    const isConcerned = afterChange === 'always' || (afterChange === 'if-failed' && hasFailed);
    if (!isConcerned || !query.observers.some(isWaiting)) continue;

    // Somebody waits for the running attempt, so many changes in a row must not keep it from ending.
    if (isUrgent(shown)) shown.isOutdated = true;
    else void restart(query);
  }
}

/** Asks the questions with this name at once, unless such an attempt is under way. */
export function hurry(target: Target, name: string): void {
  for (const [query, shown] of shownQueries)
    if (shown.target === target && shown.name === name && !isUrgent(shown)) void restart(query);
}

/** Resolves once the question has a new answer, or has failed. */
export async function askAgain(target: Target, key: readonly unknown[]): Promise<void> {
  const query = cache.get<unknown, unknown>(hashKey(queryKeyOf(target, key)));
  if (query !== undefined) await restart(query);
}

/** Drops the answers that are kept for the target, or only those whose key begins with `key`. */
export function forget(target: Target, key: readonly unknown[] = []): void {
  queryClient.removeQueries({ queryKey: queryKeyOf(target, key) });
}
