/**
 * Keeps the member running when its memory is nearly full, by stopping the task that keeps state for the most groups.
 * For example, a task may group by a tag that has a new value for each request. Without this limit, such a task would
 * crash the member, and crash it again after each restart.
 */
import { isErrorOf } from '../../base/error-words.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import { stoppedForMemory } from '../../base/work.ts';
import type { TaskService } from '../tasks/task-service.ts';
import { watchHeap } from './heap.ts';

const advice = 'Group by tags with fewer values, or give Node more memory with NODE_OPTIONS=--max-old-space-size';

export class MemoryLimiter {
  private readonly tasks: TaskService;
  private readonly heap = watchHeap((isFull) => this.check(isFull));
  private isFull = false;

  constructor(tasks: TaskService) {
    this.tasks = tasks;
  }

  /**
   * Called after each garbage collection. Stops a task only if two collections in a row leave too little memory. One is
   * not enough: if a task was just stopped, the collection may have started too early to free that task's memory.
   */
  private check(isFull: boolean): void {
    const isStillFull = isFull && this.isFull;
    this.isFull = isFull && !isStillFull;
    if (isStillFull)
      this.tasks.endLargest((groups) => `${stoppedForMemory}: it keeps state for ${groups} groups. ${advice}`);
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
