import type { Millis } from '../../base/time/deadline.ts';

/**
 * The number of timed executions in the moving average. It matches the default value of `[stats] timing-movavg-size`.
 */
const memory = 1000;

/**
 * Measures a sample of node executions, excluding time spent in child nodes. As in Kapacitor 1.5.4, each node reports
 * its highest moving average so far, in nanoseconds per point or batch.
 */
export class ExecutionTimer {
  private readonly clock: () => Millis;
  private readonly interval: number;
  private countdown = 1;
  private isTiming = false;
  /** Time spent in executions nested inside the one being timed. */
  private nestedMs: Millis = 0;

  constructor(clock: () => Millis, interval: number) {
    this.clock = clock;
    this.interval = Math.max(1, interval);
  }

  /** Whether the next execution should be timed by calling `begin` and `end`. */
  isDue(): boolean {
    if (this.isTiming) return true;
    if (--this.countdown > 0) return false;
    this.countdown = this.interval;
    return true;
  }

  begin(span: TimedSpan): void {
    span.wasTiming = this.isTiming;
    span.nestedBeforeMs = this.nestedMs;
    this.isTiming = true;
    this.nestedMs = 0;
    span.startMs = this.clock();
  }

  end(span: TimedSpan, executions: number, average: MovingAverage): void {
    const totalMs = this.clock() - span.startMs;
    average.add(((totalMs - this.nestedMs) * 1e6) / Math.max(1, executions));
    this.isTiming = span.wasTiming;
    this.nestedMs = span.nestedBeforeMs + totalMs;
  }
}

/** The timing state of one execution. Each edge has its own object and reuses it. */
export interface TimedSpan {
  wasTiming: boolean;
  nestedBeforeMs: Millis;
  startMs: Millis;
}

export class MovingAverage {
  private average = 0;
  private count = 0;
  private largest = 0;

  add(value: number): void {
    this.count = Math.min(memory, this.count + 1);
    this.average += (value - this.average) / this.count;
    if (this.average > this.largest) this.largest = this.average;
  }

  /** The highest average so far, in whole nanoseconds. */
  get maximum(): number {
    return Math.round(this.largest);
  }
}
