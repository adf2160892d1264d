import type { Observation } from '../../base/observation.ts';
import type { JsonValue, StoreWrite } from '../../base/store.ts';
import type { AlertsOutput, AlertsTable } from './alerts-io.ts';

/**
 * Collects and orders the outputs of one `step` of the alerts core. Outputs that don't have to wait for the disk come
 * first, then a single batch of writes, then the outputs that depend on those writes (rule D21).
 */
export class Outgoing {
  readonly #before: AlertsOutput[] = [];
  /** Null until needed, because most steps write nothing. */
  #writes: Map<string, StoreWrite> | null = null;
  readonly #after: AlertsOutput[] = [];
  #mustSync = false;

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

  /** If a step writes the same row again, the last write wins. */
  write(table: AlertsTable, key: string, value: JsonValue | null): void {
    this.include({ table, key, value });
  }

  /** Adds a write to a table of the caller's. */
  include(write: StoreWrite): void {
    this.#writes ??= new Map();
    this.#writes.set(`${write.table} ${write.key}`, write);
  }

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
