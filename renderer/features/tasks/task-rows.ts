/**
 * Merges the task and template lists from all members. The result records which members have each item, and which of
 * them have a different version.
 */
import { ruleNameOf } from '../../../member/base/rule-name.ts';
import type { ListedTask, ListedTemplate } from '../../shared/api/tasks.ts';

export interface Row<T> {
  readonly id: string;
  /** The version of the task or template that most members have. If there is a tie, the first member's version. */
  readonly model: T;
  readonly holders: readonly string[];
  /** Members whose version of the task or template differs from the most common one. */
  readonly differing: readonly string[];
}

export interface TaskRow extends Row<ListedTask> {
  /** The members on which the task is enabled. */
  readonly enabledOn: readonly string[];
}

export type TemplateRow = Row<ListedTemplate>;

/** `lists` holds the tasks from each member that has responded. Rows are sorted by the tasks' names. */
export function taskRows(lists: ReadonlyMap<string, readonly ListedTask[]>): readonly TaskRow[] {
  const enabled = new Map(
    [...lists].map(([member, tasks]) => [
      member,
      new Set(tasks.filter(({ status }) => status === 'enabled').map(({ id }) => id)),
    ]),
  );
  const rows = joined(lists, ({ script, dbrps, status, vars }) =>
    JSON.stringify([withoutEndings(script), dbrps, status, vars ?? {}]),
  );
  return rows.map((row) => ({
    ...row,
    enabledOn: row.holders.filter((member) => enabled.get(member)?.has(row.id) === true),
  }));
}

export function templateRows(lists: ReadonlyMap<string, readonly ListedTemplate[]>): readonly TemplateRow[] {
  return joined(lists, ({ script }) => withoutEndings(script));
}

/** Strips trailing spaces from each line, so that comparisons ignore them. */
function withoutEndings(script: string): string {
  return script.replace(/(?<![^\S\n])[^\S\n]+$/gm, '').trimEnd();
}

function joined<T extends { readonly id: string; readonly script: string }>(
  lists: ReadonlyMap<string, readonly T[]>,
  versionOf: (item: T) => string,
): readonly Row<T>[] {
  const found = new Map<string, Map<string, T>>();
  for (const [member, items] of lists) {
    for (const item of items) found.set(item.id, (found.get(item.id) ?? new Map<string, T>()).set(member, item));
  }
  return [...found]
    .map(([id, versions]) => rowOf(id, versions, versionOf))
    .map((row) => ({ row, name: ruleNameOf(row.id, row.model.script).toLowerCase() }))
    .sort((a, b) => (a.name < b.name ? -1 : a.name > b.name ? 1 : 0))
    .map(({ row }) => row);
}

function rowOf<T>(id: string, versions: ReadonlyMap<string, T>, versionOf: (item: T) => string): Row<T> {
  const counts = new Map<string, { readonly item: T; count: number }>();
  for (const item of versions.values()) {
    const known = counts.get(versionOf(item)) ?? { item, count: 0 };
    known.count += 1;
    counts.set(versionOf(item), known);
  }
  const [most] = [...counts.values()].toSorted((a, b) => b.count - a.count);
  if (most === undefined) throw new Error(`no member has ${id}`);
  const model = versionOf(most.item);
  return {
    id,
    model: most.item,
    holders: [...versions.keys()],
    differing: [...versions].filter(([, item]) => versionOf(item) !== model).map(([member]) => member),
  };
}
