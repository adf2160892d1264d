/** The names that people know tasks by. */
import { err, ok, type Result } from '../errors/result.ts';

export const isFromChronograf = (id: string): boolean => id.startsWith('chronograf-v1-');

/** What people call a task. Chronograf gives its rules a UUID, and keeps their name in a var. */
export function ruleNameOf(id: string, script: string): string {
  const [, name = ''] =
    (isFromChronograf(id) && /^[ \t]*var\s+name\s*=\s*'((?:\\'|[^'\n])+)'[ \t]*$/m.exec(script)) || [];
  return name.replaceAll("\\'", "'").trim() || id;
}

export const mentionsRule = (text: string): boolean => text.includes('chronograf-v1-');

/** Replaces each such ID in a text, and also the topic of the rule's own handlers. An ID without a known name stays. */
export function withRuleNames(text: string, nameOf: (id: string) => string | undefined): string {
  return text.replaceAll(
    /(?:main:|script:)?(chronograf-v1-[\w-]+)(?::alert\d+)?/g,
    (whole, id: string) => nameOf(id) ?? whole,
  );
}

/** A task, and what people call it. */
export interface NamedTask {
  readonly id: string;
  readonly name: string;
}

export function namedTask({ id, script }: { readonly id: string; readonly script: string }): NamedTask {
  return { id, name: ruleNameOf(id, script) };
}

/**
 * Turns the exact name of a task into its ID. An ID, a pattern and an unknown task stay as they are. A name that
 * several tasks have is an error.
 */
export function resolveTaskName(text: string, tasks: readonly NamedTask[]): Result<string, string> {
  if (isIdOrPattern(text, tasks)) return ok(text);

  const named = tasks.filter(({ name }) => name === text);
  const ids = [...new Set(named.map(({ id }) => id))].sort();
  if (ids.length <= 1) return ok(ids[0] ?? text);

  return err(`${ids.length} tasks are called ${JSON.stringify(text)}; give one of their IDs: ${ids.join(', ')}`);
}

/** Warns if a resolved task is not among a member's tasks. It may run elsewhere, be gone, or be defined later. */
export function unknownTaskWarnings(task: string, tasks: readonly NamedTask[]): string[] {
  return isIdOrPattern(task, tasks) ? [] : [`this member has no task with the ID or name ${JSON.stringify(task)}`];
}

function isIdOrPattern(text: string, tasks: readonly NamedTask[]): boolean {
  return text === '' || text.includes('*') || tasks.some(({ id }) => id === text);
}
