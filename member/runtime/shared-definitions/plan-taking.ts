/**
 * Works out what entries of the cluster's table change in this member's catalog of tasks and templates (rule D46). To
 * *take* an entry is to apply it. The plan says what to store, which tasks to stop and start, and which versions to set
 * aside first. `CatalogFollower` carries it out.
 */
import type { TableEntry, TaskSave } from '../../cluster/table-entry.ts';
import { compareStamps } from '../../cluster/hybrid-clock.ts';
import type { CatalogChange, ChangeContext, RunOrder } from '../../tasks/catalog.ts';
import { templateMover } from '../../tasks/change-template.ts';
import type { Task, Template } from '../../tasks/task.ts';
import {
  bareSave,
  findSourceEntry,
  hasAncestor,
  isLocal,
  isTaskItem,
  itemDigest,
  itemKey,
  parseItem,
  splitItemKey,
  type CatalogItem,
  type Holdings,
  type TakenEntry,
} from './versions.ts';

/** What it takes to apply a batch of entries. */
export interface TakingPlan {
  readonly change: CatalogChange;
  /** What to remember of each entry, by its key. */
  readonly taken: ReadonlyMap<string, TakenEntry>;
  /** The versions that would otherwise be lost, each with the entry that replaces it. */
  readonly displaced: readonly { readonly item: CatalogItem; readonly by: TableEntry }[];
  /** The keys of entries that can't be read. */
  readonly unreadable: readonly string[];
}

/** Entries of the table that are applied together. */
export interface EntryBatch {
  /** The cluster from which they come. See `TaskTable.membership`. */
  readonly membership: string;
  /** Each key only once. */
  readonly entries: readonly TableEntry[];
  /** The key of an entry whose `[load]` file is gone. The batch's entries are then taken although they are not new. */
  readonly uncovered?: string;
}

/**
 * Works out how a batch changes the catalog. Only a tombstone deletes. A missing entry doesn't, because a removed
 * member drops its table. It yields after each entry.
 */
export function* planTaking(
  holdings: Holdings,
  batch: EntryBatch,
  context: ChangeContext,
): Generator<void, TakingPlan> {
  const planner = new TakingPlanner(holdings, batch);
  for (const entry of batch.entries) {
    planner.take(entry);
    yield;
  }

  return planner.finish(context);
}

/** Collects the changes of one batch, entry by entry. */
class TakingPlanner {
  readonly #holdings: Holdings;
  readonly #membership: string;
  /** See `EntryBatch`. */
  readonly #uncovered: string | undefined;
  /** The new version of each task that changes, by ID. Null deletes it. */
  readonly #tasks = new Map<string, Task | null>();
  /** The same for templates. */
  readonly #templates = new Map<string, Template | null>();
  /** The tasks that must restart, if they stay enabled. */
  readonly #reloaded = new Set<string>();
  /** The new IDs of the templates whose tasks must follow them, by their old IDs. */
  readonly #moved = new Map<string, string>();
  /** The old IDs of the tasks that are only renamed, not deleted. */
  readonly #renamed: string[] = [];

  // These three become the fields of `TakingPlan` with the same names.

  readonly #taken = new Map<string, TakenEntry>();
  readonly #displaced: TakingPlan['displaced'][number][] = [];
  readonly #unreadable: string[] = [];

  constructor(holdings: Holdings, { membership, uncovered }: EntryBatch) {
    this.#holdings = holdings;
    this.#membership = membership;
    this.#uncovered = uncovered;
  }

  /** Skips an entry that is no newer than the last one taken for its key. */
  take(entry: TableEntry): void {
    const { key, stamp } = entry;
    const last = this.#holdings.lastTaken(key);
    const order = last === undefined ? 1 : compareStamps(stamp, last.stamp);
    if (order < 0 || (order === 0 && this.#uncovered === undefined)) return;

    const { kind, id } = splitItemKey(key);
    // A tombstone that has been dropped and made anew has no save.
    const save = entry.save ?? bareSave;
    const next = parseItem(kind, id, save.row);
    if (next === undefined) {
      this.#unreadable.push(key);
      return;
    }

    const { after, run } = save;
    this.#taken.set(key, { membership: this.#membership, stamp, after, run, digest: itemDigest(next) });
    this.#replaceItem(entry, save, next);
  }

  /** Replaces this member's version with `next`, or deletes it if that is null. A local version stays. */
  #replaceItem(entry: TableEntry, { after, run, replaces, renamedTo }: TaskSave, next: CatalogItem | null): void {
    const { kind, id } = splitItemKey(entry.key);
    const held = this.#holdings.catalog[kind].get(id);
    if (held === undefined && next === null) return;

    const source = findSourceEntry(this.#holdings, kind, id);
    const isFromFile = this.#isFromFile(entry, held, next);
    const isReplaced = isFromFile || itemDigest(held) === replaces;
    const staysLocal = held !== undefined && isLocal(this.#holdings, held) && source === undefined && !isReplaced;
    if (staysLocal || this.#holdings.isLoaded(kind, id)) return;

    // A version that the saving member didn't know of is set aside, or somebody's edit would be lost.
    const isAncestor = source !== undefined && hasAncestor(after, source.stamp);
    const isKnown = isReplaced || isAncestor || itemDigest(held) === itemDigest(next);
    if (held !== undefined && !isKnown) this.#displaced.push({ item: held, by: entry });

    const isReloaded = isFromFile || !isKnown || run !== (source?.run ?? '');
    if (kind === 'templates') {
      this.#templates.set(id, next);
      if (renamedTo !== '') this.#moved.set(id, renamedTo);
      else if (isFromFile || (isReloaded && run !== '')) this.#moved.set(id, id);
      return;
    }

    this.#tasks.set(id, isTaskItem(next) ? next : null);
    if (isReloaded) this.#reloaded.add(id);
    if (renamedTo !== '') this.#renamed.push(id);
  }

  /** Whether the member's version differs only because of the file that is gone, so that nobody's edit is lost with it. */
  #isFromFile({ key }: TableEntry, held: CatalogItem | undefined, next: CatalogItem | null): boolean {
    if (this.#uncovered === undefined || held === undefined || next === null) return false;
    if (key === this.#uncovered) return true;

    // A template's file has changed only the scripts of its tasks.
    return itemDigest({ ...held, script: next.script }) === itemDigest(next);
  }

  /** Adds the orders to stop and start tasks, and returns the plan. */
  finish(context: ChangeContext): TakingPlan {
    this.#moveOwnTasks(context);

    const stops: RunOrder[] = [];
    const starts: RunOrder[] = [];
    for (const [id, next] of this.#tasks) {
      const held = this.#holdings.catalog.tasks.get(id);
      const wasEnabled = held?.status === 'enabled';
      const isEnabled = next?.status === 'enabled';
      const isStarted = isEnabled && (!wasEnabled || this.#reloaded.has(id));

      if (wasEnabled && !isEnabled) stops.push({ kind: 'stop', task: id });
      if (wasEnabled && isStarted) starts.push({ kind: 'stop', task: id });
      if (isStarted) starts.push({ kind: 'start', task: id });

      // A task that doesn't restart keeps its error.
      const error = held?.error ?? '';
      if (!isStarted && next !== null && error !== '') this.#tasks.set(id, { ...next, error });
    }

    const change = { subject: '', tasks: this.#tasks, templates: this.#templates, renamed: this.#renamed };
    return {
      change: { ...change, runs: [...stops, ...starts] },
      taken: this.#taken,
      displaced: this.#displaced,
      unreadable: this.#unreadable,
    };
  }

  /**
   * Makes the tasks that only this member has follow their changed templates. A template's save has entries only for
   * its shared tasks.
   */
  #moveOwnTasks(context: ChangeContext): void {
    const { catalog } = this.#holdings;

    for (const [from, to] of this.#moved) {
      const original = catalog.templates.get(from);
      const template = this.#templates.get(to);
      if (original === undefined || template === undefined || template === null) continue;

      const moveTask = templateMover(original, template, context);
      for (const task of catalog.tasks.values()) {
        if (task.templateId !== from || this.#tasks.has(task.id) || this.#isShared(task)) continue;
        this.#tasks.set(task.id, moveTask(task));
        this.#reloaded.add(task.id);
      }
    }
  }

  #isShared(task: Task): boolean {
    return (
      !isLocal(this.#holdings, task) && this.#holdings.lastTaken(itemKey('tasks', task.id))?.digest === itemDigest(task)
    );
  }
}
