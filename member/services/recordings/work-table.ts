import type { Result } from '../../base/errors/result.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import type { Work } from '../../tasks/recordings/recording.ts';
import { afterShutdown, newestFirst } from '../../tasks/recordings/recording.ts';
import type { Logger } from '../../io/log/log.ts';
import type { DurableStore } from '../../io/store/lmdb-store.ts';

export interface WorkTableOptions<T extends Work> {
  readonly store: DurableStore;
  readonly table: string;
  readonly toRow: (work: T) => JsonValue;
  readonly ofRow: (row: JsonValue) => T | undefined;
  readonly logger: Logger;
}

/** A table of either recordings or replays (both are called "work" here). It is kept in memory and in the store. */
export class WorkTable<T extends Work> {
  private readonly options: WorkTableOptions<T>;
  private readonly works = new Map<string, T>();

  /** Loads the table. A recording or replay that was still running when the member stopped is marked as failed. */
  constructor(options: WorkTableOptions<T>) {
    this.options = options;
    for (const [key, row] of options.store.rows(options.table)) {
      const work = options.ofRow(row);
      if (work === undefined) {
        options.logger.error('ignoring an unreadable row in the store', ['row', `${options.table} ${key}`]);
        continue;
      }
      this.works.set(work.id, afterShutdown(work));
    }
  }

  get(id: string): T | undefined {
    return this.works.get(id);
  }

  list(): readonly T[] {
    return newestFirst(this.works.values());
  }

  /** The change is durable when the promise resolves. */
  async put(work: T): Promise<Result<void, string>> {
    const { store, table, toRow, logger } = this.options;
    this.works.set(work.id, work);
    const written = await store.commit({ durability: 'sync', writes: [{ table, key: work.id, value: toRow(work) }] });
    if (!written.ok) logger.error(`failed to save ${table}`, ['id', work.id], ['err', written.error]);
    return written;
  }

  remove(id: string): Promise<Result<void, string>> {
    const { store, table } = this.options;
    this.works.delete(id);
    return store.commit({ durability: 'sync', writes: [{ table, key: id, value: null }] });
  }
}
