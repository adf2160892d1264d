/** The host's way to the compiler and the routes. They take 0.15 s to load, and most commands need neither. */
import { setImmediate as nextTurn } from 'node:timers/promises';
import type { Outline } from '../../member/health/routes/outline.ts';
import type { TaskToOutline } from '../../member/tasks/outline-task.ts';

/** Loads the code that compiles and outlines scripts. */
export const loadCompiler = once(() => import('../../member/tasks/outline-task.ts'));
/** Loads the code that follows alerts through handlers. */
export const loadRouting = once(() => import('../../member/handlers/routes/routes.ts'));

/** A repeated `import()` may wait for the loader again, and a simulation's time runs on meanwhile. */
function once<Module>(load: () => Promise<Module>): () => Promise<Module> {
  let loading: Promise<Module> | undefined;
  return () => (loading ??= load());
}

/** Compiles a task's script, and returns what it reads and where its alerts go. */
export async function compileOutline(task: TaskToOutline): Promise<Outline> {
  const { outlineOfTask } = await loadCompiler();
  return outlineOfTask(task);
}

const longestTurnMs = 10;

/**
 * Returns a function to await between the steps of long work. It lets the event loop run every 10 ms, because
 * thousands of scripts take seconds, and the window needs the host meanwhile.
 */
export function turnTaker(): () => Promise<void> {
  let startMs = performance.now();
  return async () => {
    if (performance.now() - startMs < longestTurnMs) return;
    await nextTurn();
    startMs = performance.now();
  };
}

/** Does the work for each item, without blocking the event loop for long. */
export async function inTurns<T>(items: Iterable<T>, work: (item: T) => void): Promise<void> {
  const giveWay = turnTaker();
  for (const item of items) {
    work(item);
    await giveWay();
  }
}
