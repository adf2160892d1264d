/**
 * Collects the outputs of one step of the alerts core. Every function that writes or sends gets it as `out`.
 *
 * It puts the outputs in order: first those that don't have to wait for the disk, then a single batch of writes, then
 * those that depend on the writes (rule D21). So a page never waits for the disk, and an acknowledgement always does.
 */
import type { Observation } from '../../base/cores/observation.ts';
import type { JsonValue, StoreWrite } from '../../base/cores/store.ts';
import type { AlertsOutput, AlertsTable } from './alerts-io.ts';

export class Outgoing {
  /** The outputs that go at once. */
  readonly #before: AlertsOutput[] = [];
  /** By table and key. Null until needed, because most steps write nothing. */
  #writes: Map<string, StoreWrite> | null = null;
  /** The outputs that wait for the disk. */
  readonly #after: AlertsOutput[] = [];
  /** True once an output waits for the disk. */
  #mustSync = false;

  /** Adds an output that need not wait for the disk. */
  now(output: AlertsOutput): void {
    this.#before.push(output);
  }

  observe(observation: Observation): void {
    this.#before.push({ kind: 'observe', observation });
  }

  /** Adds an output that must wait until this step's writes are on disk. */
  afterDisk(output: AlertsOutput): void {
    this.#after.push(output);
    this.#mustSync = true;
  }

  /** Makes the outputs that wait for the disk also wait for the writes of earlier steps. */
  flush(): void {
    this.#writes ??= new Map();
  }

  /** A null value deletes the row. If a step writes the same row again, the last write wins. */
  write(table: AlertsTable, key: string, value: JsonValue | null): void {
    this.include({ table, key, value });
  }

  /** Adds a write to a table of the caller's. */
  include(write: StoreWrite): void {
    this.#writes ??= new Map();
    this.#writes.set(`${write.table} ${write.key}`, write);
  }

  /** The step's outputs, in order. Call it once, at the end of the step. */
  finish(): readonly AlertsOutput[] {
    if (this.#writes === null || (this.#writes.size === 0 && !this.#mustSync))
      return this.#after.length === 0 ? this.#before : [...this.#before, ...this.#after];

    const durability = this.#mustSync ? 'sync' : 'group';
    // Appends to the existing array, because creating a new one in each step would be slower.
    const outputs = this.#before;
    outputs.push({ kind: 'persist', batch: { durability, writes: Array.from(this.#writes.values()) } });
    for (const output of this.#after) outputs.push(output);

    return outputs;
  }
}
