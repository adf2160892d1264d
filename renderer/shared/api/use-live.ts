/**
 * Reads single paths of the members' HTTP API. A path is polled once, as often as the most demanding
 * component needs it. After a failure, the last value is kept, along with its age and the error.
 */
import { useMemo } from 'react';
import { z } from 'zod';
import { toHostResult } from '../../../electron/contract/api-answers.ts';
import { checkJson } from '../../../member/api/client.ts';
import type { ReadRequest } from '../../../member/api/routes/route.ts';
import { lastHeard } from '../../state/selectors/last-heard.ts';
import { useStable } from '../../ui/use-stable.ts';
import { useHost, useIsLab, useLab } from '../app/lab-context.tsx';
import { isUnread, nothingYet, type Live } from '../query/live.ts';
import type { Question } from '../query/question.ts';
import { useQuestions, wholeLive } from '../query/use-question.ts';
import { readingOf } from './source.ts';

const pollMs = 1_500;

/** Each component checks an answer with its own schema, once. */
const answer = z.unknown().transform((json) => ({ json, checked: new WeakMap<z.ZodType, Checked<unknown>>() }));
type Answer = z.infer<typeof answer>;
type Checked<T> = ReturnType<typeof toHostResult<T>>;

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
  const lives = useCheckedPaths(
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
  const pathsOf = (some: readonly ReadRequest[]): readonly MemberPath[] =>
    member === null ? [] : some.map(({ path }) => [member, path]);
  const lives = useCheckedPaths(pathsOf(requests), requests[0]?.response, everyMs, urgent && pathsOf(urgent));
  return useMemo(() => new Map(Array.from(lives, ([[, path], live]) => [path, live])), [lives]);
}

type MemberPath = readonly [member: string, path: string];

/** Has only the paths that have been read, or have failed. */
function useCheckedPaths<T>(
  paths: readonly MemberPath[],
  schema: z.ZodType<T> | undefined,
  everyMs: number,
  urgent?: readonly MemberPath[],
): readonly (readonly [MemberPath, Live<T>])[] {
  const wanted = useStable(paths);
  const inFront = usePaths(useStable(urgent ?? null) ?? wanted, urgent === undefined ? everyMs : pollMs, false);
  const inBackground = usePaths(urgent === undefined ? none : wanted, everyMs, true);
  const lives = urgent === undefined ? inFront : inBackground;
  return useMemo(
    () =>
      wanted.flatMap((path, at) => {
        const live = lives[at] ?? nothingYet;
        return isUnread(live) || schema === undefined ? [] : [[path, withSchema(live, path[1], schema)] as const];
      }),
    [lives, wanted, schema],
  );
}

const none: readonly MemberPath[] = [];

function usePaths(paths: readonly MemberPath[], everyMs: number, isBackground: boolean): readonly Live<Answer>[] {
  const questions = useMemo(() => pathQuestions(paths, everyMs, isBackground), [paths, everyMs, isBackground]);
  return useQuestions(useLab().bridge, questions, wholeLive<Answer>);
}

/** A member's routine readings take turns, so that many of them don't crowd out those of other components. */
function pathQuestions(paths: readonly MemberPath[], everyMs: number, isBackground: boolean): Question<Answer>[] {
  const lastInLine = new Map<string, Promise<unknown>>();
  return paths.map(([member, path]) => ({
    key: ['api.read', member, path],
    everyMs,
    isBackground,
    keeps: 'fallback',
    read(attempt) {
      const get = () => readingOf(member, attempt).get({ method: 'GET', path, response: answer });
      if (!attempt.isRoutine) return get();

      const result = (lastInLine.get(member) ?? Promise.resolve()).then(get);
      lastInLine.set(member, result);
      return result;
    },
  }));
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

/** The members that respond. If none does, it is those that were lost last, so that their readings stay on the screen. */
export function useLastHeard(): readonly string[] {
  const names = useHost((host) => lastHeard(host.members).join('\n'));
  return useMemo(() => (names === '' ? [] : names.split('\n')), [names]);
}

/** Like `useLastHeard`, but a lab whose members are all down has none. */
export function useAsked(): readonly string[] {
  const answering = useAnswering();
  const heard = useLastHeard();
  return useIsLab() ? answering : heard;
}
