/** Makes a member's catalog follow the cluster's table, also after a save on this member (rule D46). */
import { ok, type Result } from '../../../base/result.ts';
import { isObject } from '../../../base/shape.ts';
import type { JsonValue, StoreRows, StoreWrite } from '../../../base/store.ts';
import { isStamp } from '../../../cluster/message-reader.ts';
import type { ApiError } from '../../../tasks/api-error.ts';
import type { Catalog, CatalogChange, ChangeContext, Planned } from '../../../tasks/catalog.ts';
import { setAsideName } from '../../../tasks/set-aside-name.ts';
import { planTaking, type Batch, type Taking } from './plan-taking.ts';
import type { TableFollower, TaskTable } from './task-table.ts';
import { digestOf, isTask, rowOf, type Holdings, type Kind, type Taken } from './versions.ts';

export const takenTable = 'shared-tasks';

/** A member's stored and running tasks. */
export interface CatalogPort {
  catalog(): Catalog;
  isLoaded(kind: Kind, id: string): boolean;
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
  readonly onError: (message: string, detail: string) => void;
}

const retryMs = 1_000;

export class CatalogFollower implements TableFollower {
  readonly #options: FollowerOptions;
  readonly #taken = new Map<string, Taken>();
  /** Batches, and the callers that wait for those before them. */
  readonly #queue: (Batch | (() => void))[] = [];
  /** Rows about entries that the table has dropped. The next change deletes them. */
  #outdated: readonly StoreWrite[] = [];
  #phase: 'starting' | 'running' | 'stopped' = 'starting';
  #state: 'idle' | 'busy' | 'failing' = 'idle';

  constructor(options: FollowerOptions) {
    this.#options = options;
    for (const [key, row] of options.rows) if (isTaken(row)) this.#taken.set(key, row);
  }

  /** Calls `done` when the enabled tasks may start. What was changed or deleted meanwhile must not run once more. */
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
    this.#release();
  }

  holdings(membership = this.#options.table.membership()): Holdings {
    const { tasks } = this.#options;
    return {
      catalog: tasks.catalog(),
      isLoaded: (kind, id) => tasks.isLoaded(kind, id),
      takenOf: (key) => {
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

  take(batch: Batch): void {
    this.#queue.push(batch);
    this.#next();
  }

  whenApplied(done: () => void): void {
    if (!this.isFollowing) return done();
    this.#queue.push(done);
    this.#next();
  }

  #next(): void {
    while (this.#state === 'idle' && this.#phase !== 'stopped') {
      const first = this.#queue.shift();
      if (first === undefined) return;
      if (typeof first === 'function') first();
      else this.#apply(first, new Set());
    }
  }

  /** `kept` has the digests of the versions that are safe in `removed/`. Nothing is replaced until all of them are. */
  #apply(batch: Batch, kept: ReadonlySet<string>): void {
    if (this.#phase === 'stopped') return;
    if (this.#state === 'idle') this.#state = 'busy';
    const planned: { taking?: Taking; unkept?: Taking['displaced']; before?: Catalog } = {};
    const [holdings, changeOf] = [() => this.holdings(batch.membership), (taking: Taking) => this.#changeOf(taking)];
    function* plan(catalog: Catalog, context: ChangeContext): Generator<void, Planned> {
      const taking = yield* planTaking(holdings(), batch, context);
      const unkept = taking.displaced.filter(({ item, by }) => !kept.has(by.key + digestOf(item)));
      Object.assign(planned, { taking, unkept, before: catalog });
      return ok(unkept.length > 0 ? undefined : changeOf(taking));
    }
    this.#options.tasks.change(plan, (result) => {
      const { taking, unkept = [], before } = planned;
      if (unkept.length > 0) {
        const names = unkept.map(({ item, by }) => by.key + digestOf(item));
        return this.#setAside(unkept, () => this.#apply(batch, new Set([...kept, ...names])));
      }
      // A task that can't start is stored all the same, and its health has the error.
      if (taking !== undefined && (result.ok || this.#options.tasks.catalog() !== before)) return this.#applied(taking);
      if (this.#state !== 'failing')
        this.#options.onError("can't store shared tasks", result.ok ? '' : result.error.message);
      this.#state = 'failing';
      this.#release();
      this.#options.table.clock.startTimer(retryMs, () => this.#apply(batch, kept));
    });
  }

  #changeOf({ change, taken }: Taking): CatalogChange | undefined {
    const rows = Array.from(taken, ([key, one]) => ({ table: takenTable, key, value: rowOfTaken(one) }));
    const writes = [...this.#outdated, ...rows];
    return writes.length === 0 ? undefined : { ...change, runs: this.#phase === 'running' ? change.runs : [], writes };
  }

  #applied({ taken, unreadable }: Taking): void {
    for (const [key, one] of taken) this.#taken.set(key, one);
    for (const key of unreadable) this.#options.onError('ignoring an unreadable shared task', key);
    this.#outdated = [];
    this.#state = 'idle';
    this.#next();
  }

  #setAside(displaced: Taking['displaced'], done: () => void): void {
    const atWallMs = Math.floor(this.#options.table.clock.wallMs());
    const documents = displaced.map(({ item, by }): [string, JsonValue] => {
      const kind = isTask(item) ? 'task' : 'template';
      const name = setAsideName({ kind, id: item.id, atWallMs, digest: digestOf(item) });
      return [name, { by: by.stamp.by, atWallMs, [kind]: rowOf(item) }];
    });
    this.#options.table.setAside(new Map(documents), done);
  }

  #release(): void {
    const all = this.#queue.splice(0);
    this.#queue.push(...all.filter((one) => typeof one !== 'function'));
    for (const one of all) if (typeof one === 'function') one();
  }
}

function rowOfTaken(taken: Taken): JsonValue {
  return { ...taken, stamp: { ...taken.stamp }, after: taken.after.map((one) => ({ ...one })) };
}

/** Without its row, a version counts as this member's own, and is set aside rather than lost. */
function isTaken(row: unknown): row is Taken {
  if (!isObject(row) || !Array.isArray(row['after'])) return false;
  const texts = [row['membership'], row['run'], row['digest']];
  return texts.every((one) => typeof one === 'string') && [row['stamp'], ...row['after']].every(isStamp);
}
