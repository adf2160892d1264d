/**
 * The types for writing to the durable store. A core returns all writes of one step together. The shell commits them
 * in one transaction before it sends anything that depends on them.
 */
export type JsonValue = null | boolean | number | string | readonly JsonValue[] | { readonly [key: string]: JsonValue };

/**
 * A write to one row. A null value deletes the row. Keys are limited to 1024 bytes of UTF-8, so cores hash longer keys.
 */
export interface StoreWrite {
  readonly table: string;
  readonly key: string;
  readonly value: JsonValue | null;
}

/**
 * A batch of writes. With `sync`, the core's later outputs are held back until the batch is on disk (used for
 * acknowledgements, rule D21). With `group`, the batch is written within milliseconds, and nothing waits for it (used
 * for the topic state of a standalone member, and for counters).
 */
export interface StoreBatch {
  readonly durability: 'sync' | 'group';
  readonly writes: readonly StoreWrite[];
}

/**
 * The rows that a table had when the member started, in key order. They are read from the store one by one, because a
 * table may be too large to fit into memory.
 */
export type StoreRows = Iterable<readonly [key: string, value: JsonValue]>;

/** Reads one row that has been committed. */
export type ReadRow = (table: string, key: string) => JsonValue | undefined;
