/**
 * Passes the groups that a deadman watches on to a task that takes its place, after a rename or an undo. A deadman
 * knows only the groups that it has seen, so the new task would never miss a host that is silent already.
 */
import type { AttachedDeadman, AttachedRun, WatchList } from '../../pipeline/ports/attached-run.ts';
import type { MemoryPort } from '../../pipeline/ports/live-task.ts';
import { leaveForNextRun, storedWatchLists } from '../../pipeline/task-state/watch-lists.ts';

type Runs = ReadonlyMap<string, { readonly run: AttachedRun; readonly runInTask: (work: () => void) => void }>;

export class Deadmen {
  readonly #runs: Runs;
  readonly #memoryOf: (task: string) => MemoryPort;

  constructor(runs: Runs, memoryOf: (task: string) => MemoryPort) {
    this.#runs = runs;
    this.#memoryOf = memoryOf;
  }

  watchedBy(task: string): readonly WatchList[] {
    const running = this.#runs.get(task);
    if (running === undefined) return storedWatchLists(this.#memoryOf(task).rows());

    return running.run.deadmen.map((deadman) => ({
      upstreamHash: deadman.upstreamHash,
      groups: deadman.groups(0, Infinity),
      cleared: deadman.cleared(),
    }));
  }

  /**
   * Gives each deadman of a new task the groups of one that has watched the same data. That is one of `left`, or else
   * a running one, because `apply` renames a task by creating the new one first. A disabled task gets `left` when it starts.
   */
  takeOver(task: string, left: readonly WatchList[]): void {
    const running = this.#runs.get(task);
    if (running === undefined) {
      const lists = left.map((list) => ({ ...list, groups: [...list.groups, ...list.cleared] }));
      return leaveForNextRun(this.#memoryOf(task), lists);
    }

    for (const deadman of running.run.deadmen) {
      const list = left.find(({ upstreamHash }) => upstreamHash === deadman.upstreamHash);
      const groups =
        list === undefined ? this.#twinOf(deadman)?.groups(0, Infinity) : [...list.groups, ...list.cleared];
      if (groups !== undefined && groups.length > 0) running.runInTask(() => deadman.watch(groups));
    }
  }

  /** The one that was started last, before this one. */
  #twinOf(deadman: AttachedDeadman): AttachedDeadman | undefined {
    const isTwin = (other: AttachedDeadman): boolean =>
      other !== deadman && other.upstreamHash === deadman.upstreamHash;
    return [...this.#runs.values()].flatMap(({ run }) => run.deadmen).findLast(isTwin);
  }
}
