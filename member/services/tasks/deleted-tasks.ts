/** Keeps in memory, for a short time, what deleted tasks have left behind. An undo or a rename takes that over. */
import type { WatchList } from '../../pipeline/ports/attached-run.ts';
import type { Task } from '../../tasks/task.ts';

export interface TaskPast {
  /** Oldest first. */
  readonly versions: readonly Task[];
  /** The groups that its deadmen watch. A silent host would never introduce itself to another task. */
  readonly watched: readonly WatchList[];
}

const keptForNs = 600_000_000_000n;
const mostKept = 100;

export class DeletedTasks {
  readonly #nowNs: () => bigint;
  readonly #kept = new Map<string, TaskPast & { readonly untilNs: bigint }>();

  constructor(nowNs: () => bigint) {
    this.#nowNs = nowNs;
  }

  keep(id: string, past: TaskPast): void {
    this.#kept.delete(id);
    this.#kept.set(id, { ...past, untilNs: this.#nowNs() + keptForNs });
    this.#prune();
  }

  find(id: string): TaskPast | undefined {
    this.#prune();
    return this.#kept.get(id);
  }

  #prune(): void {
    for (const [id, { untilNs }] of this.#kept) {
      if (this.#kept.size <= mostKept && untilNs > this.#nowNs()) return;
      this.#kept.delete(id);
    }
  }
}
