/**
 * Polls a path on the members' HTTP API while a component is shown. After a failure, the last value is kept, along with
 * its age and the error.
 */
import { useEffect, useMemo, useState } from 'react';
import type { z } from 'zod';
import type { Answer, LabBridge } from '../../../electron/contract/bridge.ts';
import type { ApiAnswer, HostError } from '../../../electron/contract/requests.ts';
import { wallNow } from '../../ui/clock.ts';
import { useHost, useLab } from '../app/lab-context.tsx';
import { checkedAnswer } from './member-api.ts';
import { onChange } from './read-again.ts';
import { useStable } from '../../ui/use-stable.ts';

export interface Live<T> {
  /** The latest value. Null until the first response. The same object is reused until the response changes. */
  readonly value: T | null;
  /** When that value was read, in wall-clock milliseconds. */
  readonly readAt: number | null;
  /** Why the last attempt failed. Null if there was no error. */
  readonly error: HostError | null;
}

const nothingYet: Live<never> = { value: null, readAt: null, error: null };
const pollMs = 1_500;

interface LiveOptions {
  readonly everyMs?: number;
}

/** Reads one path from one member. If `member` is null, nothing is read. */
export function useLive<T>(
  member: string | null,
  path: string,
  schema: z.ZodType<T>,
  options: LiveOptions = {},
): Live<T> {
  const members = useMemo(() => (member === null ? [] : [member]), [member]);
  return useEachLive(members, path, schema, options).get(member ?? '') ?? nothingYet;
}

/**
 * Reads the same path from several members. The result is keyed by member name. Pass the same `schema` object on every
 * render, because a new one restarts the polling.
 */
export function useEachLive<T>(
  members: readonly string[],
  path: string,
  schema: z.ZodType<T>,
  { everyMs = pollMs }: LiveOptions = {},
): ReadonlyMap<string, Live<T>> {
  const lives = useSources(
    members.map((member) => [member, path]),
    schema,
    everyMs,
  );
  return useMemo(() => new Map(Array.from(lives, ([[member], live]) => [member, live])), [lives]);
}

/**
 * Reads several paths from one member. The result is keyed by path. Pass the same `schema` object on every render,
 * because a new one restarts the polling.
 */
export function useLivePaths<T>(
  member: string | null,
  paths: readonly string[],
  schema: z.ZodType<T>,
  { everyMs = pollMs }: LiveOptions = {},
): ReadonlyMap<string, Live<T>> {
  const lives = useSources(member === null ? [] : paths.map((path) => [member, path]), schema, everyMs);
  return useMemo(() => new Map(Array.from(lives, ([[, path], live]) => [path, live])), [lives]);
}

/** A member's name and a path. */
type Source = readonly [member: string, path: string];

function useSources<T>(
  sources: readonly Source[],
  schema: z.ZodType<T>,
  everyMs: number,
): readonly (readonly [Source, Live<T>])[] {
  const { bridge } = useLab();
  const wanted = useStable(sources);
  const [lives, setLives] = useState<ReadonlyMap<string, Live<T>>>(new Map());
  useEffect(() => {
    const keys = new Set(wanted.map((source) => source.join('\n')));
    const stops = wanted.map(([name, path]) => {
      const key = `${name}\n${path}`;
      const show = (next: (before: Live<T>) => Live<T>): void =>
        setLives((known) => {
          const kept = new Map([...known].filter(([one]) => keys.has(one)));
          return kept.set(key, next(known.get(key) ?? nothingYet));
        });
      return poll({ bridge, name, path, schema, everyMs, show });
    });
    return () => stops.forEach((stop) => stop());
  }, [bridge, wanted, schema, everyMs]);
  return useMemo(
    () =>
      wanted.flatMap((source) => {
        const live = lives.get(source.join('\n'));
        return live === undefined ? [] : [[source, live] as const];
      }),
    [lives, wanted],
  );
}

interface Poll<T> {
  readonly bridge: LabBridge;
  readonly name: string;
  readonly path: string;
  readonly schema: z.ZodType<T>;
  readonly everyMs: number;
  readonly show: (next: (before: Live<T>) => Live<T>) => void;
}

/** Waits for each response before sending the next request. Polling pauses while the page is hidden. */
function poll<T>({ bridge, name, path, schema, everyMs, show }: Poll<T>): () => void {
  let isOver = false;
  let isReading = false;
  let isStale = false;
  let timer: ReturnType<typeof setTimeout> | undefined;
  let lastBody: string | null = null;
  const take = (answer: Answer<ApiAnswer>): void => {
    const readAt = wallNow();
    if (!answer.ok) return show((before) => ({ ...before, error: answer.error }));
    if (answer.value.body === lastBody) return show((before) => ({ ...before, readAt, error: null }));
    const checked = checkedAnswer(answer.value, path, schema);
    lastBody = checked.ok ? answer.value.body : null;
    show((before) =>
      checked.ok ? { value: checked.value, readAt, error: null } : { ...before, error: checked.error },
    );
  };
  const read = async (): Promise<void> => {
    clearTimeout(timer);
    // A request is already in flight, but its response may predate the latest change. Read again once it has finished.
    if (isReading) return void (isStale = true);
    if (!document.hidden) {
      isReading = true;
      const answer = await bridge.request('api.read', { member: name, path });
      isReading = false;
      if (isOver) return;
      take(answer);
    }
    timer = setTimeout(() => void read(), isStale ? 0 : everyMs);
    isStale = false;
  };
  const stop = onChange(() => void read());
  void read();
  return () => {
    isOver = true;
    clearTimeout(timer);
    stop();
  };
}

/** The names of the members that can respond, in the order they appear on the map. */
export function useAnswering(): readonly string[] {
  const names = useHost((host) =>
    host.members
      .filter(({ process }) => process === 'running')
      .map(({ name }) => name)
      .join('\n'),
  );
  return useMemo(() => (names === '' ? [] : names.split('\n')), [names]);
}
