/**
 * Makes a member's *catalog*, which is its stored tasks and templates, follow the cluster's table (rule D46). That is
 * the only way in which a shared task changes, also on the member where it was saved.
 *
 * `TaskTable` hands it batches of entries. `planTaking` works out each change. A version that would be lost is first
 * written to `removed/`.
 *
 * Other differences from the table are reported, not undone. No warning advises `align --prune` while the table has a
 * live task. Why: taking every entry again would revive retired rules, and pruning would delete live ones.
 */
import { ok, type Result } from '../../base/errors/result.ts';
import { isObject } from '../../base/values/shape.ts';
import type { JsonValue, StoreRows, StoreWrite } from '../../base/cores/store.ts';
import { isStamp } from '../../cluster/message-reader.ts';
import type { ApiError } from '../../tasks/api-error.ts';
import type { Catalog, CatalogChange, ChangeContext, Planned } from '../../tasks/catalog.ts';
import { setAsideName } from '../../tasks/set-aside-name.ts';
import { planTaking, type EntryBatch, type TakingPlan } from './plan-taking.ts';
import type { TableFollower, TaskTable } from './task-table.ts';
import { itemDigest, isTaskItem, sharedRow, type Holdings, type ItemKind, type TakenEntry } from './versions.ts';

/** The table of the store that has a `TakenEntry` for each shared task and template. */
export const takenTable = 'shared-tasks';

/** A member's stored and running tasks. */
export interface CatalogPort {
  catalog(): Catalog;
  isLoaded(kind: ItemKind, id: string): boolean;
  /** Works out a change in its turn, stores it, and stops and starts its tasks. */
  change(
    plan: (catalog: Catalog, context: ChangeContext) => Generator<void, Planned>,
    done: (result: Result<string, ApiError>) => void,
  ): void;
}

export interface FollowerOptions {
  readonly table: TaskTable;
  readonly tasks: CatalogPort;
  /** The rows of `takenTable`. */
  readonly rows: StoreRows;
  /** Logs an error. */
  readonly onError: (message: string, detail: string) => void;
}

/** One attempt to apply a batch. The catalog plans a change in its own turn, and the plan is then filled in here. */
interface Attempt {
  readonly batch: EntryBatch;
  /** The versions that are safe in `removed/`, by `displacedKey`. */
  readonly setAside: ReadonlySet<string>;
  /** The displaced versions that are not yet safe there. */
  toSetAside: TakingPlan['displaced'];
  /** Undefined until the catalog has planned the change. */
  plan?: TakingPlan;
  /** The catalog from which it was planned. If the catalog is another object afterwards, the change was stored. */
  catalogBefore?: Catalog;
}

const retryMs = 1_000;

/** Applies the table's batches to the catalog, in order and one at a time. It retries a batch that can't be stored. */
export class CatalogFollower implements TableFollower {
  readonly #options: FollowerOptions;
  /** The last entry that was taken for each key: the rows of `takenTable`. */
  readonly #taken = new Map<string, TakenEntry>();
  /** Batches, and the callers that wait for those before them. */
  readonly #queue: (EntryBatch | (() => void))[] = [];
  /** Rows about entries that the table has dropped. The next change deletes them. */
  #outdated: readonly StoreWrite[] = [];
  /** While it is `starting`, changes are stored, but no task is started or stopped. */
  #phase: 'starting' | 'running' | 'stopped' = 'starting';
  /** `busy` while a batch is being applied, and `failing` while one can't be stored and is retried. */
  #state: 'idle' | 'busy' | 'failing' = 'idle';

  constructor(options: FollowerOptions) {
    this.#options = options;
    for (const [key, row] of options.rows) {
      if (isTaken(row)) this.#taken.set(key, row);
    }
  }

  /**
   * Catches up with the table. Calls `done` when the enabled tasks may start. What was changed or deleted meanwhile
   * must not run once more.
   */
  start(done: () => void): void {
    const { table } = this.#options;
    table.whenFetched(() => {
      const keys = new Set(table.entries().map(({ key }) => key));
      const outdated = [...this.#taken.keys()].filter((key) => !keys.has(key));
      for (const key of outdated) this.#taken.delete(key);
      this.#outdated = outdated.map((key) => ({ table: takenTable, key, value: null }));

      table.follow(this);
      this.whenApplied(() => {
        if (this.#phase === 'stopped') return;
        this.#phase = 'running';
        done();
      });
    });
  }

  stop(): void {
    this.#phase = 'stopped';
    this.#releaseWaiters();
  }

  /** The member's present tasks and templates, and the entries that they come from. */
  holdings(membership = this.#options.table.membership()): Holdings {
    const { tasks } = this.#options;
    return {
      catalog: tasks.catalog(),
      isLoaded: (kind, id) => tasks.isLoaded(kind, id),
      lastTaken: (key) => {
        const taken = this.#taken.get(key);
        return taken?.membership === membership ? taken : undefined;
      },
    };
  }

  /** False while the table has changes that the catalog can't store. */
  get isFollowing(): boolean {
    return this.#state !== 'failing' && this.#phase !== 'stopped';
  }

  /** False while the catalog and what this class knows of it may be a step apart. */
  get isSettled(): boolean {
    return this.#state !== 'busy';
  }

  take(batch: EntryBatch): void {
    this.#queue.push(batch);
    this.#drainQueue();
  }

  whenApplied(done: () => void): void {
    if (!this.isFollowing) return done();
    this.#queue.push(done);
    this.#drainQueue();
  }

  #drainQueue(): void {
    while (this.#state === 'idle' && this.#phase !== 'stopped') {
      const first = this.#queue.shift();
      if (first === undefined) return;

      if (typeof first === 'function') first();
      else this.#apply(first, new Set());
    }
  }

  /** Applies one batch. Nothing is replaced until all the versions that it displaces have been set aside. */
  #apply(batch: EntryBatch, setAside: ReadonlySet<string>): void {
    if (this.#phase === 'stopped') return;
    if (this.#state === 'idle') this.#state = 'busy';

    const attempt: Attempt = { batch, setAside, toSetAside: [] };
    const { table, tasks } = this.#options;
    // A task looks up its endpoints and the global services when it starts.
    table.whenServicesApplied(() =>
      tasks.change(
        (catalog, context) => this.#plan(attempt, catalog, context),
        (result) => this.#finishAttempt(attempt, result),
      ),
    );
  }

  *#plan(attempt: Attempt, catalog: Catalog, context: ChangeContext): Generator<void, Planned> {
    const { batch, setAside } = attempt;
    const plan = yield* planTaking(this.holdings(batch.membership), batch, context);

    attempt.plan = plan;
    attempt.catalogBefore = catalog;
    attempt.toSetAside = plan.displaced.filter((version) => !setAside.has(displacedKey(version)));

    if (attempt.toSetAside.length > 0) return ok(undefined);
    return ok(this.#catalogChange(plan));
  }

  #finishAttempt(
    { batch, setAside, toSetAside, plan, catalogBefore }: Attempt,
    result: Result<string, ApiError>,
  ): void {
    const { tasks, table } = this.#options;

    if (toSetAside.length > 0) {
      const setAsideAfterwards = new Set([...setAside, ...toSetAside.map(displacedKey)]);
      this.#setAside(toSetAside, () => this.#apply(batch, setAsideAfterwards));
      return;
    }

    // A task that can't start is stored all the same, and its health has the error.
    const isStored = result.ok || tasks.catalog() !== catalogBefore;
    if (plan !== undefined && isStored) {
      this.#noteApplied(plan);
      return;
    }

    const detail = result.ok ? '' : result.error.message;
    if (this.#state !== 'failing') this.#options.onError("can't store shared tasks", detail);
    this.#state = 'failing';
    this.#releaseWaiters();
    table.clock.startTimer(retryMs, () => this.#apply(batch, setAside));
  }

  #catalogChange({ change, taken }: TakingPlan): CatalogChange | undefined {
    const rows = Array.from(taken, ([key, entry]) => ({ table: takenTable, key, value: rowOfTaken(entry) }));
    const writes = [...this.#outdated, ...rows];
    if (writes.length === 0) return undefined;

    // While the member starts, no task runs yet.
    const runs = this.#phase === 'running' ? change.runs : [];
    return { ...change, runs, writes };
  }

  #noteApplied({ taken, unreadable }: TakingPlan): void {
    for (const [key, entry] of taken) this.#taken.set(key, entry);
    for (const key of unreadable) this.#options.onError('ignoring an unreadable shared task', key);

    this.#outdated = [];
    this.#state = 'idle';
    this.#drainQueue();
  }

  #setAside(displaced: TakingPlan['displaced'], done: () => void): void {
    const atWallMs = Math.floor(this.#options.table.clock.wallMs());
    const documents = displaced.map(({ item, by }): [string, JsonValue] => {
      const kind = isTaskItem(item) ? 'task' : 'template';
      const name = setAsideName({ kind, id: item.id, atWallMs, digest: itemDigest(item) });
      return [name, { by: by.stamp.by, atWallMs, [kind]: sharedRow(item) }];
    });

    this.#options.table.commit([], new Map(documents), done);
  }

  /** Calls back all who wait, and leaves the batches in the queue. */
  #releaseWaiters(): void {
    const queued = this.#queue.splice(0);
    const batches = queued.filter((item) => typeof item !== 'function');
    const waiters = queued.filter((item) => typeof item === 'function');

    this.#queue.push(...batches);
    for (const done of waiters) done();
  }
}

function displacedKey({ item, by }: TakingPlan['displaced'][number]): string {
  return by.key + itemDigest(item);
}

function rowOfTaken(taken: TakenEntry): JsonValue {
  return { ...taken, stamp: { ...taken.stamp }, after: taken.after.map((stamp) => ({ ...stamp })) };
}

/** Checks a stored row. Without its row, a version counts as this member's own, and is set aside rather than lost. */
function isTaken(row: unknown): row is TakenEntry {
  if (!isObject(row) || !Array.isArray(row['after'])) return false;

  const texts = [row['membership'], row['run'], row['digest']];
  const stamps = [row['stamp'], ...row['after']];
  return texts.every((text) => typeof text === 'string') && stamps.every(isStamp);
}
