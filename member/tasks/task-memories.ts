/** The rows that tasks keep in the store across restarts. What they mean is up to `pipeline/task-state/`. */
import { isObject } from '../base/values/shape.ts';
import type { JsonValue, StoreRows, StoreWrite } from '../base/cores/store.ts';
import type { MemoryPort } from '../pipeline/ports/live-task.ts';

export const memoryTable = 'task-memory';

const noWrites: readonly StoreWrite[] = [];

export interface TaskMemoriesOptions {
  readonly stored: StoreRows;
  /** Makes a key for the store, which limits their length. */
  readonly keyOf: (parts: readonly string[]) => string;
  readonly commit: (writes: readonly StoreWrite[]) => void;
}

export class TaskMemories {
  private readonly options: TaskMemoriesOptions;
  private readonly tasks = new Map<string, Map<string, JsonValue>>();
  private unsaved: StoreWrite[] = [];

  constructor(options: TaskMemoriesOptions) {
    this.options = options;
    for (const [, stored] of options.stored) {
      const { task, key, row } = isObject(stored) ? (stored as Readonly<Record<string, JsonValue>>) : {};
      if (typeof task === 'string' && typeof key === 'string' && row !== undefined) this.rowsOf(task).set(key, row);
    }
  }

  portOf(task: string): MemoryPort {
    return { rows: () => this.rowsOf(task), set: (key, row) => this.set(task, key, row), commit: () => this.commit() };
  }

  /** Returns the changes that have not been saved yet. The caller must save them. */
  takeUnsaved(): readonly StoreWrite[] {
    if (this.unsaved.length === 0) return noWrites;
    const { unsaved } = this;
    this.unsaved = [];
    return unsaved;
  }

  forget(task: string): void {
    for (const key of this.rowsOf(task).keys()) this.set(task, key, null);
    this.tasks.delete(task);
    this.commit();
  }

  private commit(): void {
    if (this.unsaved.length > 0) this.options.commit(this.takeUnsaved());
  }

  private set(task: string, key: string, row: JsonValue | null): void {
    const rows = this.rowsOf(task);
    if (row !== null) rows.set(key, row);
    else if (!rows.delete(key)) return;
    const value = row === null ? null : { task, key, row };
    this.unsaved.push({ table: memoryTable, key: this.options.keyOf([task, key]), value });
  }

  private rowsOf(task: string): Map<string, JsonValue> {
    let rows = this.tasks.get(task);
    if (rows === undefined) this.tasks.set(task, (rows = new Map()));
    return rows;
  }
}
