/** The host's way to the compiler and the routes. They take 0.15 s to load, and most commands need neither. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Outline } from '../../member/health/routes/outline.ts';
import type { TaskToOutline } from '../../member/tasks/outline-task.ts';

export const compiler = () => import('../../member/tasks/outline-task.ts');
export const routing = () => import('../../member/handlers/routes/routes.ts');

export async function outlined(task: TaskToOutline): Promise<Outline> {
  return (await compiler()).outlineOfTask(task);
}

const longestTurnMs = 10;

/** Thousands of scripts take seconds, and the window needs the host meanwhile. Await the result between two of them. */
export function turnTaker(): () => Promise<void> {
  let startMs = performance.now();
  return async () => {
    if (performance.now() - startMs < longestTurnMs) return;
    await nextTurn();
    startMs = performance.now();
  };
}

export async function inTurns<T>(all: Iterable<T>, work: (one: T) => void): Promise<void> {
  const giveWay = turnTaker();
  for (const one of all) {
    work(one);
    await giveWay();
  }
}
