/** The host's way to the compiler and the routes. They take 0.15 s to load, and most commands need neither. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Outline } from '../../member/base/routes/outline.ts';
import type { TaskToOutline } from '../../member/tasks/outline-task.ts';

export const compiler = () => import('../../member/tasks/outline-task.ts');
export const routing = () => import('../../member/handlers/routes/routes.ts');

export async function outlined(task: TaskToOutline): Promise<Outline> {
  return (await compiler()).outlineOfTask(task);
}

const longestTurnMs = 10;

/** Thousands of scripts take seconds, and the window needs the host meanwhile. */
export async function inTurns<T>(all: Iterable<T>, work: (one: T) => void): Promise<void> {
  let startMs = performance.now();
  for (const one of all) {
    work(one);
    if (performance.now() - startMs < longestTurnMs) continue;
    await nextTurn();
    startMs = performance.now();
  }
}
