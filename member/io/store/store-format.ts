/**
 * The version of the store's rows, and the migrations between versions. To change the format, raise `store.max` in
 * `ownVersionRanges` and add a migration here. Leave `store.min` at 1, or older members reject this one (rule D7).
 */
import { toFormat5 } from '../../alerts/migrations/format-5.ts';
import { newerFormat } from '../../base/files/format-version.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import type { StoreRows, StoreWrite } from '../../base/cores/store.ts';
import { toFormat4 } from '../../alerts/migrations/format-4.ts';
import { ownVersionRanges } from '../../cluster/versions.ts';

type ReadRows = (table: string) => StoreRows;

/** Returns the writes that turn a store of the previous format into one of the next. */
type Migration = (rows: ReadRows) => Iterable<StoreWrite>;

export interface StoreFormat {
  readonly version: number;
  /** The key is the version that the migration produces. Every version above 1 needs one. */
  readonly migrations: Readonly<Record<number, Migration>>;
}

export const storeFormat: StoreFormat = {
  version: ownVersionRanges.store.max,
  migrations: {
    // Format 2 adds the handlers' queues and their progress. The rows of format 1 are valid as they are, and the alerts
    // core moves those in `alert-retries` when their handlers start.
    2: () => [],
    // Format 3 adds what tasks remember, the levels that are held back, silences, and each event's origin. Older rows lack these.
    3: () => [],
    // Format 4 adds places and expiry, and keeps silenced and inhibited events in one table.
    4: toFormat4,
    // Format 5 keeps held events by source, queues what `aggregate` had collected, and lists the names in each block of the history.
    5: toFormat5,
    // Format 6 keeps the state of many groups in one page. Older rows are valid as they are, and a task moves them into
    // pages when it starts. An older member would delete the pages, and send false OKs.
    6: () => [],
  },
};

const versionRow = { table: 'store', key: 'format' } as const;

interface Transaction {
  readonly path: string;
  readonly rows: ReadRows;
  readonly write: (write: StoreWrite) => void;
}

/**
 * Migrates the store and records its version. Call this inside one transaction, so that a crash leaves either the old
 * format or the new one. Nothing is written to a store that is refused or already up to date.
 */
export function migrateStore({ path, rows, write }: Transaction, format: StoreFormat): Result<void, string> {
  const recorded = new Map(rows(versionRow.table)).get(versionRow.key);
  if (recorded === format.version) return ok(undefined);
  const newer = newerFormat(`the store ${path}`, recorded, format.version);
  if (newer !== undefined) return err(newer);
  // Release 0.1.0 wrote format 1 without recording it.
  const found = recorded ?? 1;
  if (typeof found !== 'number' || !Number.isInteger(found) || found < 1)
    return err(`the store ${path} is damaged: its format version is ${JSON.stringify(found)}. Restore a backup`);
  for (let next = found + 1; next <= format.version; next++) {
    const migration = format.migrations[next];
    if (migration === undefined) throw new Error(`there is no migration to store format ${next}`);
    // All writes are collected first, because a migration may still be reading the table that it changes.
    const writes = [...migration(rows)];
    writes.forEach(write);
  }
  write({ ...versionRow, value: format.version });
  return ok(undefined);
}
