/**
 * Merges the task and template lists from all members. The result records which members have each item, and which of
 * them have a different version.
 */
import { grouped } from '../../../member/base/values/grouped.ts';
import { ruleNameOf } from '../../../member/base/rules/rule-name.ts';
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
  const enabledIdsByMember = new Map(
    [...lists].map(([member, tasks]) => [
      member,
      new Set(tasks.filter(({ status }) => status === 'enabled').map(({ id }) => id)),
    ]),
  );

  const rows = mergeLists(lists, taskVersion);
  return rows.map((row) => ({
    ...row,
    enabledOn: row.holders.filter((member) => enabledIdsByMember.get(member)?.has(row.id) === true),
  }));
}

type TaskLists = ReadonlyMap<string, { readonly tasks: readonly ListedTask[] }>;

/** The tasks of the `compared` members, and those that only `lost` members have had, which must not vanish. */
export function withStrandedTasks(compared: TaskLists, lost: TaskLists): ReadonlyMap<string, readonly ListedTask[]> {
  const lists = new Map(Array.from(compared, ([name, { tasks }]) => [name, tasks]));
  if (lost.size === 0) return lists;

  const known = new Set([...lists.values()].flat().map(({ id }) => id));
  for (const [name, { tasks }] of lost)
    lists.set(
      name,
      tasks.filter(({ id }) => !known.has(id)),
    );
  return lists;
}

function taskVersion({ script, dbrps, status, vars }: ListedTask): string {
  return JSON.stringify([withoutTrailingSpaces(script), dbrps, status, vars ?? {}]);
}

export function mergeTemplates(lists: ReadonlyMap<string, readonly ListedTemplate[]>): readonly TemplateRow[] {
  return mergeLists(lists, ({ script }) => withoutTrailingSpaces(script));
}

/** Strips trailing spaces from each line, so that comparisons ignore them. The lookbehind keeps the search fast. */
function withoutTrailingSpaces(script: string): string {
  return script.replace(/(?<![^\S\n])[^\S\n]+$/gm, '').trimEnd();
}

/** One row for each ID, sorted by name. Two copies are the same version if `versionOf` gives the same text. */
function mergeLists<T extends { readonly id: string; readonly script: string }>(
  lists: ReadonlyMap<string, readonly T[]>,
  versionOf: (item: T) => string,
): readonly Row<T>[] {
  const copies = new Map<string, Map<string, T>>();
  for (const [member, items] of lists) {
    for (const item of items) {
      const byMember = copies.get(item.id) ?? new Map<string, T>();
      copies.set(item.id, byMember.set(member, item));
    }
  }

  const rows = Array.from(copies, ([id, byMember]) => mergeCopies(id, byMember, versionOf));
  const named = rows.map((row) => ({ row, name: ruleNameOf(row.id, row.model.script).toLowerCase() }));
  // This compares by character codes, so the order is the same in every locale.
  named.sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
  return named.map(({ row }) => row);
}

function mergeCopies<T>(id: string, byMember: ReadonlyMap<string, T>, versionOf: (item: T) => string): Row<T> {
  const byVersion = grouped([...byMember.values()], versionOf);
  const commonestFirst = [...byVersion.values()].sort((a, b) => b.length - a.length);
  const model = commonestFirst[0]?.[0];
  if (model === undefined) throw new Error(`no member has ${id}`);

  const usual = versionOf(model);

  return {
    id,
    model,
    holders: [...byMember.keys()],
    differing: [...byMember].filter(([, item]) => versionOf(item) !== usual).map(([member]) => member),
  };
}
