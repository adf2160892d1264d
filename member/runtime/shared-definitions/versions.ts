/**
 * The words and rules that saving and taking shared tasks have in common (rule D46). An *item* is a task or a template.
 * Its *digest* names one version of it. A save's *ancestors* are the earlier saves that its author knew of. A *local*
 * item is never shared.
 */
import { digest } from '../../base/bytes/digest.ts';
import { remembered } from '../../base/values/remembered.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { compareStamps, type Stamp } from '../../cluster/hybrid-clock.ts';
import type { TaskSave } from '../../cluster/table-entry.ts';
import type { Catalog } from '../../tasks/catalog.ts';
import { rowOfTask, rowOfTemplate, taskOfRow, templateOfRow, type Task, type Template } from '../../tasks/task.ts';
import { rowOfVars } from '../../tasks/task-vars.ts';

/** `tasks` or `templates`. */
export type ItemKind = keyof Catalog;
export type CatalogItem = Task | Template;

/**
 * The last entry of the table that the catalog has taken, or has passed over for a local version. Its field names
 * are a stored format.
 */
export interface TakenEntry {
  /** The cluster and this member's epoch in it. Another cluster knows nothing of the save. */
  readonly membership: string;
  /** When, and by which member, the entry was saved. */
  readonly stamp: Stamp;
  /** The save's ancestors. */
  readonly after: readonly Stamp[];
  /** A token that changes whenever the task must restart. */
  readonly run: string;
  /** See `itemDigest`. */
  readonly digest: string;
}

/** What a member knows of its own tasks. */
export interface Holdings {
  readonly catalog: Catalog;
  /** The entry that was last taken for a key, in the present membership. */
  readonly lastTaken: (key: string) => TakenEntry | undefined;
  /** Whether the `[load]` folder owns it. */
  readonly isLoaded: (kind: ItemKind, id: string) => boolean;
}

/** The key of a task or template in the cluster's table. */
export function itemKey(kind: ItemKind, id: string): string {
  return `/${kind}/${id}`;
}

export function splitItemKey(key: string): { readonly kind: ItemKind; readonly id: string } {
  const [, kind, id = ''] = key.split('/');
  return { kind: kind === 'tasks' ? 'tasks' : 'templates', id };
}

export function isTaskItem(item: CatalogItem | null | undefined): item is Task {
  return item !== null && item !== undefined && 'vars' in item;
}

/** The form in which an item goes into the table. A task's error is left out, because it is each member's own. */
export function sharedRow(item: CatalogItem): JsonValue {
  return isTaskItem(item) ? rowOfTask({ ...item, error: '' }) : rowOfTemplate(item);
}

/** A cache. Items never change. */
const digests = new WeakMap<CatalogItem, string>();

/** Hashes what people have written, comments included, but not the status or the times. Empty if there is no item. */
export function itemDigest(item: CatalogItem | null | undefined): string {
  if (item === null || item === undefined) return '';

  return remembered(digests, item, () => {
    if (!isTaskItem(item)) return digest([item.script]);

    const sortedVars = [...item.vars].sort(([a], [b]) => (a < b ? -1 : 1));
    const vars = rowOfVars(new Map(sortedVars));
    const dbrps = item.dbrps.map(({ db, rp }) => [db, rp]);
    return digest([item.script, JSON.stringify([item.templateId, dbrps, vars, item.members])]);
  });
}

/**
 * Whether an item is never shared: it comes from the `[load]` folder, or names the members that run it. A new
 * member's old files would undo saves, and one ID may have another version for each list of members.
 */
export function isLocal({ isLoaded }: Pick<Holdings, 'isLoaded'>, item: CatalogItem): boolean {
  if (!isTaskItem(item)) return isLoaded('templates', item.id);
  return isLoaded('tasks', item.id) || isLoaded('templates', item.templateId) || item.members.length > 0;
}

/**
 * The entry from which the member has its present version, or its lack of one. Undefined if the version is not from
 * the table.
 */
export function findSourceEntry({ catalog, lastTaken }: Holdings, kind: ItemKind, id: string): TakenEntry | undefined {
  const taken = lastTaken(itemKey(kind, id));
  const presentDigest = itemDigest(catalog[kind].get(id));
  return taken?.digest === presentDigest ? taken : undefined;
}

/** Reads the row of a save. Null for a deletion, and undefined if the row is unreadable or has another ID. */
export function parseItem(kind: ItemKind, id: string, row: string): CatalogItem | null | undefined {
  if (row === '') return null;

  try {
    const json: JsonValue = JSON.parse(row);
    const item = kind === 'tasks' ? taskOfRow(json) : templateOfRow(json);
    return item?.id === id ? item : undefined;
  } catch {
    // The caller reports it.
    return undefined;
  }
}

/** A save that deletes, and knows of no earlier version. */
export const bareSave: TaskSave = { row: '', run: '', replaces: '', after: [], renamedTo: '' };

/**
 * How many earlier saves a save names. Replaced machines would otherwise add up. Beyond this, a member may set a
 * version aside needlessly.
 */
const mostAncestors = 32;

/** Adds a save to a list that has only each member's latest one. */
export function addAncestor(after: readonly Stamp[], stamp: Stamp): readonly Stamp[] {
  const ancestors = [stamp, ...after.filter(({ by }) => by !== stamp.by)];
  return ancestors.sort((a, b) => compareStamps(b, a)).slice(0, mostAncestors);
}

/** Whether a save with these ancestors was made in the knowledge of the save with this stamp. */
export function hasAncestor(after: readonly Stamp[], stamp: Stamp): boolean {
  return after.some((ancestor) => ancestor.by === stamp.by && compareStamps(ancestor, stamp) >= 0);
}
