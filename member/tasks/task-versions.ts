/**
 * A task's versions. The task itself is the newest one, and the store has a row for each earlier one, so they take no
 * memory. This module has no side effects.
 */
import type { JsonValue, StoreWrite } from '../base/cores/store.ts';
import { keptVersions } from '../base/rules/kept-versions.ts';
import type { Catalog, CatalogChange } from './catalog.ts';
import { rowOfTask, taskOfRow, type Save, type Saver, type Task } from './task.ts';
import { rowOfVars } from './task-vars.ts';

const versionTable = 'task-versions';
/** A version's row replaces that of the one that has become too old. */
const slotCount = keptVersions - 1;

export type ReadRow = (table: string, key: string) => JsonValue | undefined;

export const unknownSaver: Saver = { user: '', client: '' };

export function saveOf({ save, modifiedNs }: Task): Save {
  return save ?? { ...unknownSaver, number: 1, timeNs: modifiedNs };
}

/** A task's ID, status and members belong to no version. */
function isSameVersion(a: Task, b: Task): boolean {
  const rest = ({ templateId, dbrps, vars }: Task): string => {
    const sorted = new Map([...vars].sort(([x], [y]) => (x < y ? -1 : 1)));
    return JSON.stringify([templateId, dbrps.map(({ db, rp }) => [db, rp]), rowOfVars(sorted)]);
  };
  return a.script === b.script && rest(a) === rest(b);
}

/** What the catalog has of this task before the change, also under another name. A task that was created anew has nothing. */
export function predecessorOf({ tasks }: Catalog, { renamed = [] }: CatalogChange, task: Task): Task | undefined {
  return [task.id, ...renamed].map((id) => tasks.get(id)).find((held) => held?.createdNs === task.createdNs);
}

/** Notes who has made the change in each task that gets a new version. One that another member has saved says so itself. */
export function withSaves(catalog: Catalog, change: CatalogChange, saver: Saver): CatalogChange {
  const saveFor = (task: Task): Save => {
    const own = { ...saver, number: 1, timeNs: task.modifiedNs };
    const held = predecessorOf(catalog, change, task);
    if (held === undefined) return task.save ?? own;

    const last = saveOf(held);
    if (isSameVersion(held, task)) return last;

    const save = task.save === undefined || task.save.timeNs === last.timeNs ? own : task.save;
    return { ...save, number: Math.max(save.number, last.number + 1) };
  };

  const tasks = Array.from(change.tasks, ([id, task]) => [id, task && { ...task, save: saveFor(task) }] as const);
  return { ...change, tasks: new Map(tasks) };
}

const slotKeys = (id: string): readonly string[] => Array.from({ length: slotCount }, (_, slot) => `${id}/${slot}`);

/** The task's versions, oldest first. The last one is the task itself. */
export function versionsOf(task: Task, readRow: ReadRow): readonly Task[] {
  const newest = saveOf(task).number;
  const stored = slotKeys(task.id).flatMap((key) => taskOfRow(readRow(versionTable, key) ?? null) ?? []);

  // An earlier release deletes a task without these rows.
  const own = stored.filter((old) => old.createdNs === task.createdNs && saveOf(old).number < newest);
  return [...own.sort((a, b) => saveOf(a).number - saveOf(b).number), task];
}

function versionWrite({ id, createdNs }: Task, version: Task): StoreWrite {
  const key = `${id}/${saveOf(version).number % slotCount}`;
  return { table: versionTable, key, value: rowOfTask({ ...version, id, createdNs, error: '' }) };
}

/** The rows that keep, move and delete the earlier versions. `change` is a result of `withSaves`. */
export function versionWrites(catalog: Catalog, change: CatalogChange, readRow: ReadRow): readonly StoreWrite[] {
  return [...change.tasks].flatMap(([id, task]) => {
    const held = task === null ? undefined : predecessorOf(catalog, change, task);
    if (task === null || held === undefined) {
      const stored = catalog.tasks.has(id)
        ? slotKeys(id).filter((key) => readRow(versionTable, key) !== undefined)
        : [];
      return stored.map((key) => ({ table: versionTable, key, value: null }));
    }

    const versions = held.id === id ? [held] : versionsOf(held, readRow);
    return versions.filter((old) => saveOf(old).number < saveOf(task).number).map((old) => versionWrite(task, old));
  });
}

/** Makes a new task go on from another task's versions. Undefined if it has earlier versions of its own. */
export function continueVersions(task: Task, versions: readonly Task[]): CatalogChange | undefined {
  const last = versions.at(-1);
  if (last === undefined || saveOf(task).number > 1) return undefined;

  const save = isSameVersion(last, task) ? saveOf(last) : { ...saveOf(task), number: saveOf(last).number + 1 };
  const writes = versions.filter((old) => saveOf(old).number < save.number).map((old) => versionWrite(task, old));
  return { subject: task.id, tasks: new Map([[task.id, { ...task, save }]]), templates: new Map(), runs: [], writes };
}
