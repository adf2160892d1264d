/**
 * Shortens the times among a task's vars, and puts them back. A shortened var says in its description what it was, so
 * it can be put back even after the app has crashed, or in a lab that was made from a profile. Has no side effects.
 */
import { formatGoDuration, parseGoDuration } from '../../../member/base/time/duration.ts';
import type { Definitions, TaskDefinition } from '../server/definitions.ts';

export type TaskVars = Readonly<Record<string, Readonly<Record<string, unknown>>>>;

const mark = /^(.*?) ?Shortened by the lab during an incident\. It was (\S+)\.$/s;
const unset = 'unset';

/** Sets some vars to shorter durations. `times` has the seconds, by the var's name. */
export function withShortTimes(
  vars: TaskDefinition['vars'],
  times: Readonly<Record<string, number>>,
): TaskDefinition['vars'] {
  const original = withOwnTimes(vars);
  const shortened = Object.entries(times).map(([name, seconds]) => {
    const { value, description = '' }: TaskVars[string] = original[name] ?? {};
    const was = typeof value === 'number' ? formatGoDuration(BigInt(value)) : unset;
    const note = `${String(description)} Shortened by the lab during an incident. It was ${was}.`.trimStart();
    return [name, { type: 'duration', value: seconds * 1e9, description: note }] as const;
  });
  return { ...original, ...Object.fromEntries(shortened) };
}

/** The definitions as they may leave the lab. In production, a shortened time would page for every spike. */
export function withoutShortTimes(definitions: Definitions): Definitions {
  return { ...definitions, tasks: definitions.tasks.map((task) => ({ ...task, vars: withOwnTimes(task.vars) })) };
}

/** Gives the shortened vars their old values back, and removes those that had none. */
export function withOwnTimes<Var extends TaskVars[string]>(vars: Readonly<Record<string, Var>>): Record<string, Var> {
  const restored = new Map(Object.entries(vars));

  for (const [name, variable] of Object.entries(vars)) {
    const [, description, oldValue] = mark.exec(String(variable['description'])) ?? [];
    if (oldValue === undefined) continue;

    const nanoseconds = parseGoDuration(oldValue);
    if (nanoseconds === undefined) restored.delete(name);
    else restored.set(name, { ...variable, value: Number(nanoseconds), description });
  }

  return Object.fromEntries(restored);
}
