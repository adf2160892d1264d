/**
 * Keeps the member running when its memory is nearly full, by stopping the task that retains the most. For example, a
 * task may group by a tag that has a new value for each request, or keep a week of points in a window. Without this
 * limit, such a task would crash the member, and crash it again after each restart.
 */
import { isErrorOf } from '../../base/errors/error-words.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import { stoppedForMemory } from '../../base/cores/work.ts';
import type { TaskSize } from '../../tasks/task-runner.ts';
import type { TaskService } from '../tasks/task-service.ts';
import { watchHeap } from '../../io/heap/heap.ts';

const advice =
  'Group by tags with fewer values, keep fewer points in windows and joins, or give Node more memory with NODE_OPTIONS=--max-old-space-size';

/** An unanswered request can keep a stopped task's memory alive. That must not switch the limiter off for good. */
const longestWaitMs = 30_000;

export class MemoryLimiter {
  private readonly tasks: TaskService;
  private readonly shrinkCaches: () => boolean;
  private readonly heap = watchHeap((isFull) => this.check(isFull));
  /** The stopped tasks whose memory has not been collected yet, each with the time until which it is waited for. */
  private readonly uncollected = new Map<string, number>();
  private readonly finalizer = new FinalizationRegistry((id: string) => this.uncollected.delete(id));
  private wasFull = false;

  /** `shrinkCaches` returns false once they have nothing more to give up. */
  constructor(tasks: TaskService, shrinkCaches: () => boolean) {
    this.tasks = tasks;
    this.shrinkCaches = shrinkCaches;
  }

  /**
   * Called after each full garbage collection. Stops a task only if two collections in a row leave too little memory,
   * because a collection misses what has become garbage since it began.
   */
  private check(isFull: boolean): void {
    if (this.awaitsCollection()) return;

    // A cache must never cost a rule.
    if (isFull && this.shrinkCaches()) {
      this.wasFull = false;
      return;
    }

    const isStillFull = isFull && this.wasFull;
    this.wasFull = isFull && !isStillFull;
    if (!isStillFull) return;

    const ended = this.tasks.endLargest(explainStop);
    if (ended === undefined) return;
    this.uncollected.set(ended.id, performance.now() + longestWaitMs);
    this.finalizer.register(ended.run, ended.id);
  }

  private awaitsCollection(): boolean {
    return [...this.uncollected.values()].some((untilMs) => performance.now() < untilMs);
  }

  warnings(): readonly Warning[] {
    return [...this.tasks.catalog().tasks.values()]
      .filter(({ status, error }) => status === 'enabled' && isErrorOf('out-of-memory', error))
      .map(({ id }) =>
        warning(
          'task-out-of-memory',
          [id],
          `the task ${id} was ${stoppedForMemory}`,
          `. ${advice}, then disable and enable the task`,
        ),
      );
  }

  dispose(): void {
    this.heap.dispose();
  }
}

function explainStop({ groups, bytes }: TaskSize): string {
  const groupCount = groups === 1 ? '1 group' : `${groups} groups`;
  const megabytes = Math.ceil(bytes / 1e6);
  return `${stoppedForMemory}: it keeps state for ${groupCount}, about ${megabytes} MB. ${advice}`;
}
