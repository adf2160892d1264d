/**
 * Decides whether a change through the API has outdated a `[load]` file (rule D52). Such a file is skipped, at a start
 * and at a reload. In every other case the file wins.
 *
 * A member stores the digest of each file that it has applied, and of what the file has defined. A file without a
 * digest counts as changed. Why: an upgrade may bring new files. A handler's digest is stored only once its change no
 * longer waits for an owner (rule D24).
 *
 * Each change of a loaded task or template stores the state that it leaves. Any other state is no edit. Why: after
 * going back, an earlier release may have loaded another file.
 *
 * An edit that has failed to run gives way to the file. So does a template's edit that one of its enabled tasks doesn't
 * run. A deleted template comes back. Why: the files of its tasks need it.
 *
 * A handler's entry lists the definitions that the API has replaced or deleted: the first, and the latest 15. A change
 * by a file empties the list. While the list is empty, the last file loaded wins. Why: a reload must repair what
 * another member's file has written.
 *
 * A member that has never applied a handler's file skips it at its start if the list has its definition. Such a handler
 * is also set aside when the member joins (rule D9). A restored member skips a changed file that the list begins with. It is
 * known by its last file, which is neither listed nor the present version. Any other file wins. Why: wiped members must
 * be able to roll out a file.
 *
 * A file that is gone takes its handler along, unless that is neither the file's nor an edit of it.
 */
import { declaresDatabases } from '../../base/rules/dbrp-statement.ts';
import { digest } from '../../base/bytes/digest.ts';
import { sortedJson } from '../../base/values/sorted-json.ts';
import type { JsonValue, StoreWrite } from '../../base/cores/store.ts';
import type { Catalog, CatalogChange } from '../catalog.ts';
import { rowOfVars } from '../task-vars.ts';
import type { Task, Template } from '../task.ts';
import { itemKey, type CatalogItem } from './loaded-items.ts';

/** What the API has done to something that a file defines. */
export type Edit = 'changed' | 'disabled' | 'deleted';

/**
 * By `itemKey`, the state in which the last change has left each loaded task and template. Earlier releases don't write
 * it. So after going back, a version that such a release has loaded from another file doesn't pass for an edit.
 */
export const statesTable = 'load-states';

export interface CatalogFacts {
  readonly catalog: Catalog;
  /** Reads a row of `statesTable`. */
  readonly recordedState: (key: string) => JsonValue | undefined;
  readonly isRunning: (task: string) => boolean;
}

/** Hashes what a file defines. That leaves out a task's status, and the script from its template. A stored format. */
export function contentDigest(held: Task | Template): string {
  return isTask(held) ? `${digestWithoutDbrps(held)} ${digest([sortedJson(held.dbrps)])}` : digest([held.script]);
}

function digestWithoutDbrps({ templateId, script, vars, members }: Task): string {
  return digest([sortedJson([templateId || script, rowOfVars(vars), members])]);
}

/** The rows of `statesTable` for a change. They belong in its transaction. */
export function stateWrites(change: CatalogChange, isLoaded: (key: string) => boolean): readonly StoreWrite[] {
  const writes: StoreWrite[] = [];
  for (const folder of ['tasks', 'templates'] as const) {
    for (const [id, changed] of change[folder]) {
      const key = itemKey({ folder, topic: '', id });
      if (isLoaded(key)) writes.push({ table: statesTable, key, value: stateOf(changed ?? undefined) });
    }
  }
  return writes;
}

/** How a task or a template differs from what its files have defined. Null if it doesn't, or if that is unknown. */
export function findEdit({ folder, id, made }: CatalogItem, catalog: Catalog): Edit | null {
  if (made === undefined) return null;

  const held = catalog[folder].get(id);
  if (held === undefined) return 'deleted';
  if (isTask(held) && held.status === 'disabled') return 'disabled';
  if (contentDigest(held) === made) return null;

  // A template's script may have given the task other databases.
  const onlyFollowsTemplate =
    isTask(held) && made.startsWith(digestWithoutDbrps(held)) && declaresDatabases(held.script);
  return onlyFollowsTemplate ? null : 'changed';
}

/** Whether the item has an edit that outlasts its files, as long as they don't change. */
export function hasLastingEdit(item: CatalogItem, facts: CatalogFacts): boolean {
  const edit = findEdit(item, facts.catalog);
  const held = facts.catalog[item.folder].get(item.id);
  if (edit === null || facts.recordedState(itemKey(item)) !== stateOf(held)) return false;

  // A deleted template comes back, because the files of its tasks need it.
  if (held === undefined) return item.folder === 'tasks';
  // A version that has failed watches nothing, so the file's version is better.
  return isTask(held) ? !hasFailed(held, facts) : !hasFailedTask(held, facts);
}

/** `item` is what the member has recorded, if anything. `fileDigest` is that of the item's files as they are now. */
export function isCatalogFileOutdated(item: CatalogItem | undefined, fileDigest: string, facts: CatalogFacts): boolean {
  return item?.file === fileDigest && hasLastingEdit(item, facts);
}

export interface HandlerFileFacts {
  /** The digest of the file's text. */
  readonly fileDigest: string;
  /** The same when this member last applied the file. Undefined if it has no record of that. */
  readonly appliedDigest: string | undefined;
  /** The digest of the handler that the file defines. */
  readonly definition: string;
  /** The same when this member last applied the file. */
  readonly appliedDefinition: string | undefined;
  /** The digests of the definitions that the API has replaced or deleted since any member's file wrote the handler. */
  readonly replaced: readonly string[];
  /** The digest of the handler as it is now. Undefined if there is none. */
  readonly present: string | undefined;
  /** False for the load at the member's start. */
  readonly isReload: boolean;
}

/** Only the API outdates a handler's file. Among the files of several members, the last one loaded wins. */
export function isHandlerFileOutdated(facts: HandlerFileFacts): boolean {
  const { fileDigest, appliedDigest, definition, appliedDefinition, replaced, present, isReload } = facts;
  if (appliedDigest === fileDigest) return replaced.length > 0;

  // Whoever changes a file, or adds one and reloads, may want an earlier version back.
  if (isReload) return false;
  if (appliedDigest === undefined) return replaced.includes(definition);

  // Another member has applied this change of the file before the edits, unless this one has applied a version since.
  return definition === replaced[0] && ![...replaced, present].includes(appliedDefinition);
}

function stateOf(held: Task | Template | undefined): string {
  if (held === undefined) return 'deleted';
  return isTask(held) ? `${contentDigest(held)} ${held.status}` : contentDigest(held);
}

function hasFailed({ id, status, error }: Task, { isRunning }: CatalogFacts): boolean {
  return status === 'enabled' && error !== '' && !isRunning(id);
}

/** A template is stored even if its tasks can't take the new script. They then keep the old one. */
function hasFailedTask({ id, script }: Template, facts: CatalogFacts): boolean {
  const users = [...facts.catalog.tasks.values()].filter((task) => task.templateId === id && task.status === 'enabled');
  return users.some((task) => task.script !== script || hasFailed(task, facts));
}

function isTask(held: Task | Template): held is Task {
  return 'vars' in held;
}
