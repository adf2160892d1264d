/** What saving and taking shared tasks have in common: their keys, their digests, and what stays local (rule D46). */
import { digest } from '../../../base/digest.ts';
import { remembered } from '../../../base/remembered.ts';
import type { JsonValue } from '../../../base/store.ts';
import type { Stamp } from '../../../cluster/hybrid-clock.ts';
import type { Catalog } from '../../../tasks/catalog.ts';
import { rowOfTask, rowOfTemplate, type Task, type Template } from '../../../tasks/task.ts';
import { rowOfVars } from '../../../tasks/task-vars.ts';

export type Kind = keyof Catalog;
export type Item = Task | Template;

/** The last entry of the table that the catalog has taken, or has passed over for a local version. */
export interface Taken {
  /** The cluster and this member's epoch in it. Another cluster knows nothing of the save. */
  readonly membership: string;
  readonly stamp: Stamp;
  readonly after: readonly Stamp[];
  readonly run: string;
  /** See `digestOf`. */
  readonly digest: string;
}

/** What a member knows of its own tasks. */
export interface Holdings {
  readonly catalog: Catalog;
  /** Only in the present membership. */
  readonly takenOf: (key: string) => Taken | undefined;
  /** Whether the `[load]` folder owns it. */
  readonly isLoaded: (kind: Kind, id: string) => boolean;
}

export function keyOf(kind: Kind, id: string): string {
  return `/${kind}/${id}`;
}

export function splitKey(key: string): { readonly kind: Kind; readonly id: string } {
  const [, kind, id = ''] = key.split('/');
  return { kind: kind === 'tasks' ? 'tasks' : 'templates', id };
}

export function isTask(item: Item | null | undefined): item is Task {
  return item !== null && item !== undefined && 'vars' in item;
}

/** Errors are each member's own. */
export function rowOf(item: Item): JsonValue {
  return isTask(item) ? rowOfTask({ ...item, error: '' }) : rowOfTemplate(item);
}

const digests = new WeakMap<Item, string>();

/** Covers what people have written, comments included, but not the status or the times. Empty if there is no item. */
export function digestOf(item: Item | null | undefined): string {
  if (item === null || item === undefined) return '';
  return remembered(digests, item, () => {
    if (!isTask(item)) return digest([item.script]);
    const vars = rowOfVars(new Map([...item.vars].sort(([a], [b]) => (a < b ? -1 : 1))));
    const dbrps = item.dbrps.map(({ db, rp }) => [db, rp]);
    return digest([item.script, JSON.stringify([item.templateId, dbrps, vars, item.members])]);
  });
}

/** Old files would undo saves at each start, and one ID may have another version for each list of members. */
export function isLocal({ isLoaded }: Pick<Holdings, 'isLoaded'>, item: Item): boolean {
  if (!isTask(item)) return isLoaded('templates', item.id);
  return isLoaded('tasks', item.id) || isLoaded('templates', item.templateId) || item.members.length > 0;
}

/** The entry from which the member has its present version, or its lack of one. */
export function sourceOf({ catalog, takenOf }: Holdings, kind: Kind, id: string): Taken | undefined {
  const taken = takenOf(keyOf(kind, id));
  return taken?.digest === digestOf(catalog[kind].get(id)) ? taken : undefined;
}
