import type { Millis } from '../base/time/deadline.ts';

/** Timing a step takes up to 170 ns. So each millisecond of work pays for this many, at a cost of 0.25%. */
const timingsPerBusyMs = 15;
/** A long step may only have waited for a core. */
const mostTimingsPerStep = 30;
/** Rare steps are all timed, because a sample of them would say little. */
const timingsPerMs = 0.002;
const mostTimings = 600;
/** A prime, so that writers who take turns are all timed. */
const stepsPerSample = 61;

/** Adds up the time that one task works. If its steps are many and short, it times only a sample. */
export class StepMeter {
  busyMs = 0;
  /** How many more steps may be timed in a row. */
  private credit = mostTimings;
  private steps = 0;
  private timedAtMs = 0;

  /** Counts a step, and says whether to time it. */
  isDue(): boolean {
    return ++this.steps >= stepsPerSample || this.credit >= 1;
  }

  /** The timed step also stands for those that were skipped before it. */
  add(startMs: Millis, endMs: Millis): void {
    const ms = endMs - startMs;
    const earned = Math.min(mostTimingsPerStep, ms * timingsPerBusyMs) + (endMs - this.timedAtMs) * timingsPerMs;

    this.busyMs += ms * this.steps;
    this.credit = Math.min(mostTimings, Math.max(0, this.credit - 1) + earned);
    this.steps = 0;
    this.timedAtMs = endMs;
  }
}
