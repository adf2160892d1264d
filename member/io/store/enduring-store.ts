/**
 * Wraps the store to hide write failures from the cores (the member's I/O-free logic). A full disk must not stop a
 * member or its alerts, so data that can't be written stays in memory and the cores continue as if it had been saved.
 * The data is written as soon as there is space. A crash before then would lose it, so the member shows a warning in
 * the meantime.
 */
import { ok, type Result } from '../../base/errors/result.ts';
import type { StoreBatch, StoreWrite } from '../../base/cores/store.ts';
import { quoting, type Warning } from '../../health/warnings/warning.ts';
import type { Logger } from '../log/log.ts';
import type { DurableStore } from './lmdb-store.ts';

const retryMs = 1_000;
/** The history must not fill the memory while the disk is full, so only this many of its blocks wait for room. */
const mostOwedBlocks = 500;

/** A write that is not on disk yet. */
interface Owed {
  readonly write: StoreWrite;
  /** The sequence number of the batch that contained this value. */
  readonly batch: number;
}

export class EnduringStore {
  private readonly store: Pick<DurableStore, 'commit' | 'rows' | 'row' | 'has'>;
  private readonly logger: Logger;
  /** The latest value of each row that is not on disk yet. */
  private readonly owed = new Map<string, Owed>();
  private owedBlocks = 0;
  private batches = 0;
  /** Number of batches that the store has not confirmed yet. */
  private underWay = 0;
  private failure: string | undefined;
  private timer: NodeJS.Timeout | undefined;

  constructor(store: Pick<DurableStore, 'commit' | 'rows' | 'row' | 'has'>, logger: Logger) {
    this.store = store;
    this.logger = logger;
  }

  readonly rows: DurableStore['rows'] = (table) => this.store.rows(table);

  readonly row: DurableStore['row'] = (table, key) => {
    const owed = this.owed.get(rowOf({ table, key, value: null }));
    return owed === undefined ? this.store.row(table, key) : (owed.write.value ?? undefined);
  };

  /** Warnings for the member's health check. Empty as long as all data is on disk. */
  warnings(): readonly Warning[] {
    if (this.failure === undefined) return [];
    const effect = 'Alerts continue, but a crash would lose everything that has changed since; free some disk space';
    return [quoting('store-unwritable', [], '', `${this.failure}. ${effect}`)];
  }

  /** Tests the disk by writing a small row. Returns the error message if the write fails. */
  async problem(): Promise<string | undefined> {
    if (this.failure === undefined)
      await this.commit({ durability: 'sync', writes: [{ table: 'probe', key: 'disk', value: this.batches }] });
    return this.failure;
  }

  /**
   * Like `problem`, for a change of this size. It writes such a row and deletes it again, which leaves the space free
   * inside the store's file, where no other program can take it.
   */
  async reserve(bytes: number): Promise<string | undefined> {
    if (this.failure !== undefined) return this.failure;
    const row = { table: 'probe', key: 'room' };
    await this.commit({ durability: 'sync', writes: [{ ...row, value: ' '.repeat(bytes) }] });
    await this.commit({ durability: 'sync', writes: [{ ...row, value: null }] });
    // The store reuses freed pages only after another transaction.
    return this.problem();
  }

  /** Never fails, because data that can't be written stays in memory. */
  async commit(batch: StoreBatch): Promise<Result<void, string>> {
    const number = ++this.batches;
    if (this.failure !== undefined) {
      this.keep(batch, number);
      return ok(undefined);
    }
    const written = await this.write(batch);
    if (written.ok) this.forget(batch.writes, number);
    else {
      this.keep(batch, number);
      this.fail(written.error);
    }
    return ok(undefined);
  }

  /** Tries one last time to write the remaining data. Call this before the store is closed. */
  async close(): Promise<void> {
    clearTimeout(this.timer);
    if (this.failure !== undefined) await this.retry();
    clearTimeout(this.timer);
  }

  private async write(batch: StoreBatch): Promise<Result<void, string>> {
    this.underWay++;
    const written = await this.store.commit(batch);
    this.underWay--;
    return written;
  }

  private keep({ writes }: StoreBatch, batch: number): void {
    for (const write of writes) {
      const row = rowOf(write);
      if ((this.owed.get(row)?.batch ?? 0) > batch) continue;
      if (write.table === 'history-blocks' && write.value !== null && ++this.owedBlocks > mostOwedBlocks) continue;
      const isIndex = write.table === 'history-names' || write.table === 'history-steps';
      if (isIndex && write.value !== null && this.owedBlocks > mostOwedBlocks) continue;
      // Drops rows that were created and deleted while the disk was full. Otherwise they would pile up in memory.
      if (write.value === null && this.underWay === 0 && !this.store.has(write.table, write.key)) this.owed.delete(row);
      else this.owed.set(row, { write, batch });
    }
  }

  /** Stops tracking rows that are now on disk. Rows that a later batch has changed again must still be written. */
  private forget(writes: readonly StoreWrite[], upTo: number): void {
    if (this.owed.size === 0) return;
    for (const write of writes) {
      const row = rowOf(write);
      if ((this.owed.get(row)?.batch ?? Infinity) <= upTo) this.owed.delete(row);
    }
  }

  private fail(reason: string): void {
    if (this.failure === undefined) this.logger.error('cannot save anything; alerts continue', ['err', reason]);
    this.failure = reason;
    this.timer ??= setTimeout(() => void this.retry(), retryMs);
  }

  private async retry(): Promise<void> {
    this.timer = undefined;
    const upTo = this.batches;
    const writes = [...this.owed.values()].map(({ write }) => write);
    const written = await this.write({ durability: 'sync', writes });
    if (!written.ok) return this.fail(written.error);
    this.forget(writes, upTo);
    if (this.owed.size > 0) return this.retry();
    this.failure = undefined;
    if (this.owedBlocks > mostOwedBlocks)
      this.logger.error('a part of the history of alerts was lost while the disk was full');
    this.owedBlocks = 0;
    this.logger.info('saving works again; all changes are saved', ['rows', writes.length]);
  }
}

function rowOf({ table, key }: StoreWrite): string {
  return `${table}/${key}`;
}
