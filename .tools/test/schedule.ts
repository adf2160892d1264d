/** Decides which suites run at the same time. */
import { availableParallelism } from 'node:os';

export interface Scheduled {
  /**
   * - `waiting` suites mostly wait for real time, so more of their workers run than there are cores.
   * - `background` suites have no real clock. They run beside those, at a low priority.
   * - `alone` suites need the whole machine. They run at the end, one after the other.
   */
  readonly lane: 'waiting' | 'background' | 'alone';
  /** How many files it runs at once. The default is one. */
  readonly workers?: number;
}

/** A lab uses CPU for as long as it lives. On two cores, more workers only make every lab live longer. */
const waitingWorkers = 3;
export const backgroundWorkers = Math.max(2, availableParallelism() >> 1);

/** Starts the first suites that fit, again and again. A suite that would never fit runs when no other does. */
async function runWithin<One extends Scheduled>(
  limit: number,
  suites: readonly One[],
  run: (suite: One) => Promise<void>,
): Promise<void> {
  const queue = new Set(suites);
  const running = new Map<One, Promise<One>>();
  while (queue.size > 0 || running.size > 0) {
    for (const suite of queue) {
      const needed = [...running.keys(), suite].reduce((sum, { workers = 1 }) => sum + workers, 0);
      if (needed > limit && running.size > 0) continue;
      queue.delete(suite);
      const ended = run(suite).then(() => suite);
      running.set(suite, ended);
    }
    running.delete(await Promise.race(running.values()));
  }
}

export async function runScheduled<One extends Scheduled>(
  suites: readonly One[],
  run: (suite: One) => Promise<void>,
): Promise<void> {
  const inLane = (lane: Scheduled['lane']): readonly One[] => suites.filter((suite) => suite.lane === lane);
  await Promise.all([
    runWithin(waitingWorkers, inLane('waiting'), run),
    runWithin(backgroundWorkers, inLane('background'), run),
  ]);
  for (const suite of inLane('alone')) await run(suite);
}
