/** A single timer shared by all running tasks. It wakes them at the earliest deadline. */
import type { TaskRunner } from '../../tasks/task-runner.ts';
import { turnMs } from '../../io/clock/in-turns.ts';

export interface WakeTimer {
  /** Call this when deadlines may have changed. */
  reschedule(): void;
  dispose(): void;
}

/** The maximum delay of a Node timer. For a later deadline, the timer fires early and is set again. */
const longestDelayMs = 2 ** 31 - 1;

export function createWakeTimer(runner: TaskRunner, nowMs: () => number, settled: () => void): WakeTimer {
  let timer: NodeJS.Timeout | undefined;
  let due = Number.POSITIVE_INFINITY;

  const fire = (): void => {
    timer = undefined;
    due = Number.POSITIVE_INFINITY;
    const startMs = nowMs();
    runner.wake(startMs, () => nowMs() - startMs >= turnMs);
    settled();
  };
  return {
    reschedule() {
      const next = runner.nextDeadline();
      if (next === due) return;
      clearTimeout(timer);
      timer = undefined;
      due = next;
      if (next === Number.POSITIVE_INFINITY) return;
      timer = setTimeout(fire, Math.min(Math.max(0, Math.ceil(next - nowMs())), longestDelayMs));
    },
    dispose() {
      clearTimeout(timer);
      due = Number.POSITIVE_INFINITY;
    },
  };
}
