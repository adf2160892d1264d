/**
 * The shared source for single paths of the members' HTTP API. A path is polled once, as often as the most demanding
 * component needs it. After a failure, the last value is kept, along with its age and the error.
 */
import { useEffect, useMemo } from 'react';
import { z } from 'zod';
import { toHostResult } from '../../../electron/contract/api-answers.ts';
import { checkJson } from '../../../member/api/client.ts';
import type { ReadRequest } from '../../../member/api/routes/route.ts';
import { useStable } from '../../ui/use-stable.ts';
import { useHost, useIsLab, useLab, useMemberNames } from '../app/lab-context.tsx';
import { nothingYet, type Live } from './poll.ts';
import { keyOf, SharedSource, usePicked } from './use-source.ts';

export type { Live };

const pollMs = 1_500;

/** Each component checks an answer with its own schema, once. */
const answer = z.unknown().transform((json) => ({ json, checked: new WeakMap<z.ZodType, Checked<unknown>>() }));
type Answer = z.infer<typeof answer>;
type Checked<T> = ReturnType<typeof toHostResult<T>>;

const answers = new SharedSource<Answer>({
  read: ({ get }, _before, path) => get({ method: 'GET', path, response: answer }),
  everyMs: () => pollMs,
});

interface LiveOptions {
  readonly everyMs?: number;
}

/** Reads one path from one member. If `member` is null, nothing is read. */
export function useLive<T>(member: string | null, request: ReadRequest<T>, options: LiveOptions = {}): Live<T> {
  const members = useMemo(() => (member === null ? [] : [member]), [member]);
  return useEachLive(members, request, options).get(member ?? '') ?? nothingYet;
}

/** Reads the same path from several members. The result is keyed by member name. */
export function useEachLive<T>(
  members: readonly string[],
  { path, response }: ReadRequest<T>,
  { everyMs = pollMs }: LiveOptions = {},
): ReadonlyMap<string, Live<T>> {
  const lives = useSources(
    members.map((member) => [member, path]),
    response,
    everyMs,
  );
  return useMemo(() => new Map(Array.from(lives, ([[member], live]) => [member, live])), [lives]);
}

/**
 * Reads several paths of one route from one member. The result is keyed by path. If `urgent` is given, the other paths are read one by
 * one in the background.
 */
export function useLivePaths<T>(
  member: string | null,
  requests: readonly ReadRequest<T>[],
  { everyMs = pollMs, urgent }: LiveOptions & { readonly urgent?: readonly ReadRequest[] | undefined } = {},
): ReadonlyMap<string, Live<T>> {
  const sourcesOf = (some: readonly ReadRequest[]): readonly Source[] =>
    member === null ? [] : some.map(({ path }) => [member, path]);
  const lives = useSources(sourcesOf(requests), requests[0]?.response, everyMs, urgent && sourcesOf(urgent));
  return useMemo(() => new Map(Array.from(lives, ([[, path], live]) => [path, live])), [lives]);
}

/** A member's name and a path. */
type Source = readonly [member: string, path: string];

/** Has only the sources that have been read, or have failed. */
function useSources<T>(
  sources: readonly Source[],
  schema: z.ZodType<T> | undefined,
  everyMs: number,
  urgent?: readonly Source[],
): readonly (readonly [Source, Live<T>])[] {
  const wanted = useStable(sources);
  usePaths(useStable(urgent ?? null) ?? wanted, urgent === undefined ? everyMs : pollMs, false);
  usePaths(urgent === undefined ? none : wanted, everyMs, true);
  const keys = useMemo(() => wanted.map((source) => keyOf(...source)), [wanted]);
  const lives = usePicked(answers, (all) => keys.map((key) => all.get(key)));
  return useMemo(
    () =>
      wanted.flatMap((source, at) => {
        const live = lives[at];
        return live === undefined || schema === undefined
          ? []
          : [[source, withSchema(live, source[1], schema)] as const];
      }),
    [lives, wanted, schema],
  );
}

const none: readonly Source[] = [];

function usePaths(sources: readonly Source[], everyMs: number, isBackground: boolean): void {
  const { bridge } = useLab();
  useEffect(() => {
    const lines = new Map(sources.map(([member]) => [member, { last: Promise.resolve() }]));
    const stops = sources.map(([member, path]) =>
      answers.of(bridge).follow(member, path, { everyMs, isBackground, line: lines.get(member) }),
    );
    return () => stops.forEach((stop) => stop());
  }, [bridge, sources, everyMs, isBackground]);
}

function withSchema<T>({ value, ...live }: Live<Answer>, path: string, schema: z.ZodType<T>): Live<T> {
  if (value === null) return { ...live, value };
  // The cast is safe, because the result was stored under this schema.
  const cached = value.checked.get(schema) as Checked<T> | undefined;
  const result = cached ?? toHostResult(checkJson({ method: 'GET', path, response: schema }, value.json));
  value.checked.set(schema, result);
  return result.ok ? { ...live, value: result.value } : { ...nothingYet, error: result.error };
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

/** The members that respond. On a lost connection, it is all of them, so that their last readings stay on the screen. */
export function useAsked(): readonly string[] {
  const [answering, all] = [useAnswering(), useMemberNames()];
  return useIsLab() || answering.length > 0 ? answering : all;
}
