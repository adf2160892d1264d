/**
 * Shortens the times among a task's vars, and puts them back. A shortened var says in its description what it was, so
 * it can be put back even after the app has crashed, or in a lab that was made from a profile. Has no side effects.
 */
import { formatGoDuration, parseGoDuration } from '../../../member/base/duration.ts';
import type { Definitions } from '../server/definitions.ts';

export type TaskVars = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

const mark = /^(.*?) ?Shortened by the lab during an incident\. It was (\S+)\.$/s;
const unset = 'unset';

/** `times` are in seconds. */
export function withShortTimes(vars: TaskVars, times: Readonly<Record<string, number>>): TaskVars {
  const own = withOwnTimes(vars);
  const shortened = Object.entries(times).map(([name, seconds]) => {
    const { value, description = '' } = own[name] ?? {};
    const was = typeof value === 'number' ? formatGoDuration(BigInt(value)) : unset;
    const note = `${String(description)} Shortened by the lab during an incident. It was ${was}.`.trimStart();
    return [name, { type: 'duration', value: seconds * 1e9, description: note }] as const;
  });
  return { ...own, ...Object.fromEntries(shortened) };
}

/** The definitions as they may leave the lab. In production, a shortened time would page for every spike. */
export function withoutShortTimes(definitions: Definitions): Definitions {
  return { ...definitions, tasks: definitions.tasks.map((task) => ({ ...task, vars: withOwnTimes(task.vars) })) };
}

export function withOwnTimes<Var extends TaskVars[string]>(vars: Readonly<Record<string, Var>>): Record<string, Var> {
  const restored = Object.entries(vars).flatMap(([name, one]): (readonly [string, Var])[] => {
    const [, description, was] = mark.exec(String(one['description'])) ?? [];
    if (was === undefined) return [[name, one]];
    const ns = parseGoDuration(was);
    return ns === undefined ? [] : [[name, { ...one, value: Number(ns), description }]];
  });
  return Object.fromEntries(restored);
}
