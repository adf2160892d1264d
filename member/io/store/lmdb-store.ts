/**
 * The durable store: one LMDB environment in one file, with rows as JSON under `table/key`. A batch is written in one
 * of two modes. A `sync` batch is one transaction and resolves when it is on disk. A `group` batch waits a few
 * milliseconds to share a transaction with others, but a later `sync` batch never overtakes it. After a crash, LMDB
 * recovers to the last committed transaction.
 */
import { open, type RootDatabase } from 'lmdb';
import { randomUUID } from 'node:crypto';
import { existsSync, rmSync } from 'node:fs';
import { open as openFile, rm, statfs, type FileHandle } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { errorText } from '../../base/errors/error-text.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { JsonValue, StoreBatch, StoreRows, StoreWrite } from '../../base/cores/store.ts';
import { makePrivateFolder, preparePrivateFile } from '../files/private-files.ts';
import { mendKeyReader } from './key-reader.ts';
import { checkFile, headerDamage, storeDamage } from './store-damage.ts';
import { locateStoreFile, type StoreFile } from './store-file.ts';
import { migrateStore, storeFormat, type StoreFormat } from './store-format.ts';
import { lockStore, type StoreLock } from './store-lock.ts';

export interface DurableStore {
  readonly path: string;
  /** The path of a BoltDB file from Kapacitor 1.5.4, if there is one at the configured path. */
  readonly boltPath: string | undefined;
  /** A file keeps the page size of the system that created it: usually 4 kB, but 16 kB on Apple Silicon. */
  readonly pageBytes: number;
  /** The rows of one table in key order. */
  rows(table: string): StoreRows;
  row(table: string, key: string): JsonValue | undefined;
  has(table: string, key: string): boolean;
  /**
   * Resolves when the batch has reached the requested durability. On failure, none of it is written. An empty `sync`
   * batch waits for all earlier commits.
   */
  commit(batch: StoreBatch): Promise<Result<void, string>>;
  /** Opens a consistent copy of all committed data. The copy is deleted when it is closed. */
  backup(): Promise<Result<FileHandle, string>>;
  /** Flushes pending writes, then closes the store. */
  close(): Promise<void>;
}

/**
 * How long writes with `group` durability wait, so that several can share a transaction. Sharing matters, because each
 * commit costs as much CPU time as processing an alert.
 */
const groupDelayMs = 50;

/**
 * The `configured` argument is the path from `[storage] boltdb`. Fails if another process is using the store, if
 * it is damaged, or if a newer version wrote it. An older store is migrated.
 */
export function openStore(configured: string, format: StoreFormat = storeFormat): Result<DurableStore, string> {
  try {
    const file = locateStoreFile(configured);
    const lock = lockStore(file.path);
    if (!lock.ok) {
      const holder = `process ${lock.error} already uses the store ${file.path}`;
      return err(`${holder}. Each member needs its own: set [storage] boltdb to another path, or stop that process`);
    }
    const early = existsSync(file.path) ? checkFile(file.path, headerDamage) : undefined;
    if (early !== undefined) {
      void lock.value.release();
      return err(damaged(file.path, early));
    }
    preparePrivateFile(file.path);
    preparePrivateFile(`${file.path}-lock`);
    const database = open<JsonValue, string>(file.path, {
      noSubdir: true,
      encoding: 'json',
      compression: false,
      // If this option were enabled, a failed commit would also reject a promise that no code can catch.
      eventTurnBatching: false,
    });
    mendKeyReader(database);
    const store = new LmdbStore(database, file, lock.value);
    // After a power failure, LMDB has by now gone back to the last transaction that reached the disk.
    const damage = checkFile(file.path, storeDamage);
    const migrated = damage === undefined ? store.migrate(format) : err(damaged(file.path, damage));
    if (!migrated.ok) {
      void store.close();
      return migrated;
    }
    rmSync(backupFolder(file.path), { recursive: true, force: true });
    return ok(store);
  } catch (error) {
    return err(`cannot open the store ${configured}: ${errorText(error)}`);
  }
}

function damaged(path: string, damage: string): string {
  return `the store ${path} is damaged: ${damage}. Copy a backup of this member to that path, or move the file away to start as a new member`;
}

type Committed = Result<void, string>;

interface Queued {
  readonly writes: readonly StoreWrite[];
  readonly settle: (result: Committed) => void;
}

class LmdbStore implements DurableStore {
  readonly path: string;
  readonly boltPath: string | undefined;
  readonly pageBytes: number;
  private readonly database: RootDatabase<JsonValue, string>;
  private readonly lock: StoreLock;
  /**
   * The queued writes. Only the latest for each row is kept, so a counter that changes a hundred times is written once.
   */
  private waiting = new Map<string, StoreWrite>();
  private timer: NodeJS.Timeout | undefined;
  /** Batches waiting for the current transaction to finish. They are all written together in the next transaction. */
  private queue: Queued[] = [];
  private isWriting = false;
  private hasFailed = false;
  /** The callbacks to call once the writes in `waiting` have been committed or have failed. */
  private waiters: Queued['settle'][] = [];

  constructor(database: RootDatabase<JsonValue, string>, file: StoreFile, lock: StoreLock) {
    this.database = database;
    this.lock = lock;
    this.path = file.path;
    this.boltPath = file.boltPath;
    this.pageBytes = pageBytesOf(database);
  }

  migrate(format: StoreFormat): Result<void, string> {
    const write = ({ table, key, value }: StoreWrite): void => {
      if (value === null) this.database.removeSync(rowKey(table, key));
      else this.database.putSync(rowKey(table, key), value);
    };
    try {
      return this.database.transactionSync(() =>
        migrateStore({ path: this.path, rows: (table) => this.rows(table), write }, format),
      );
    } catch (error) {
      return err(
        `cannot update the store ${this.path} to format ${format.version}: ${errorText(error)}. It is unchanged`,
      );
    }
  }

  rows(table: string): StoreRows {
    const from = `${table}/`;
    // Keys look like `table/key`. '0' is the character right after '/', so `table0` marks the end of the table's range.
    return this.database
      .getRange({ start: from, end: `${table}0` })
      .map(({ key, value }) => [key.slice(from.length), value] as const);
  }

  row(table: string, key: string): JsonValue | undefined {
    return this.database.get(rowKey(table, key));
  }

  has(table: string, key: string): boolean {
    return this.database.doesExist(rowKey(table, key));
  }

  async commit(batch: StoreBatch): Promise<Committed> {
    if (batch.durability === 'group') return batch.writes.length === 0 ? ok(undefined) : this.joinGroup(batch.writes);
    // Any queued writes with `group` durability go into this transaction, ahead of this batch. If they were written
    // later, they could overwrite a row with an older value.
    const { waiting, waiters } = this;
    clearTimeout(this.timer);
    this.timer = undefined;
    this.waiting = new Map();
    this.waiters = [];
    const result = await this.write([...waiting.values(), ...batch.writes]);
    for (const settle of waiters) settle(result);
    return result;
  }

  async backup(): Promise<Result<FileHandle, string>> {
    const copy = join(backupFolder(this.path), `${randomUUID()}.db`);
    try {
      await this.flush();
      makePrivateFolder(backupFolder(this.path));
      await this.database.backup(copy, true);
      return ok(await openFile(copy));
    } catch (error) {
      return err(`cannot back up the store: ${errorText(error)}`);
    } finally {
      // Delete the copy now, so that a crash leaves nothing behind. The open file can still be read.
      await rm(copy, { force: true });
    }
  }

  async close(): Promise<void> {
    await this.flush();
    // Don't close LMDB after a failed write, because it would wait forever for the data that it could not write.
    if (!this.hasFailed) await this.database.close();
    await this.lock.release();
  }

  /** Only one transaction runs at a time, so that a failed one can't affect the others. */
  private write(writes: readonly StoreWrite[]): Promise<Committed> {
    return new Promise((settle) => {
      this.queue.push({ writes, settle });
      if (!this.isWriting) void this.writeQueue();
    });
  }

  private async writeQueue(): Promise<void> {
    this.isWriting = true;
    while (this.queue.length > 0) {
      const taken = this.queue;
      this.queue = [];
      const result = await this.writeNow(taken.flatMap(({ writes }) => writes));
      for (const { settle } of taken) settle(result);
    }
    this.isWriting = false;
  }

  private async writeNow(writes: readonly StoreWrite[]): Promise<Committed> {
    if (writes.length === 0) return ok(undefined);
    try {
      const done: Promise<boolean>[] = [];
      const batch = this.database.batch(() => {
        for (const write of writes) {
          const row = rowKey(write.table, write.key);
          done.push(write.value === null ? this.database.remove(row) : this.database.put(row, write.value));
        }
      });
      await Promise.all([batch, ...done]);
      await this.database.flushed;
      this.hasFailed = false;
      return ok(undefined);
    } catch (error) {
      this.hasFailed = true;
      const cause = causeOf(error);
      return err(`cannot write to the store ${this.path}: ${(await isDiskFull(this.path)) ? noSpace : await cause}`);
    }
  }

  private joinGroup(writes: readonly StoreWrite[]): Promise<Committed> {
    for (const write of writes) this.waiting.set(rowKey(write.table, write.key), write);
    this.timer ??= setTimeout(() => void this.flush(), groupDelayMs);
    return new Promise((settle) => this.waiters.push(settle));
  }

  private flush(): Promise<Committed> {
    return this.commit({ durability: 'sync', writes: [] });
  }
}

/** LMDB's types don't promise this statistic. */
function pageBytesOf(database: { getStats?(): { readonly pageSize?: number } }): number {
  return database.getStats?.().pageSize ?? 4096;
}

/** The folder for backups in progress. Files left behind by a crash are removed at the next startup. */
function backupFolder(path: string): string {
  return `${path}.backups`;
}

function rowKey(table: string, key: string): string {
  return `${table}/${key}`;
}

const noSpace = 'No space left on device';

/** If a part of a write still fits, LMDB reports an input/output error, which would suggest a broken disk. */
function isDiskFull(path: string): Promise<boolean> {
  return statfs(path).then(
    ({ blocks, bavail }) => blocks > 0 && bavail === 0,
    () => false,
  );
}

const causeLimitMs = 100;

/**
 * Returns the cause of a failed commit. LMDB reports the cause shortly after the failure, by rejecting a second promise
 * (`commitError`). That rejection must be handled.
 */
async function causeOf(error: unknown): Promise<string> {
  if (!(error instanceof Error) || !('commitError' in error)) return errorText(error);
  const cause = Promise.resolve(error.commitError).then(() => errorText(error), errorText);
  return Promise.race([cause, delay(causeLimitMs, errorText(error))]);
}
