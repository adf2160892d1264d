import { assert } from '../../../base/errors/assert.ts';

/**
 * Maximum number of events at the same instant. Exceeding it means that some code is rescheduling itself in an infinite
 * loop.
 */
const standstillSteps = 100_000;

/** An event in virtual time. The clock jumps from one event to the next. */
export interface Scheduled {
  readonly atMs: number;
  readonly run: () => void;
  isCancelled: boolean;
}

export class Scheduler {
  /** Sorted with the next event last. Events due at the same time run in the order in which they were added. */
  readonly #queue: Scheduled[] = [];
  #nowMs = 0;
  #stepsNow = 0;

  get nowMs(): number {
    return this.#nowMs;
  }

  after(delayMs: number, run: () => void): Scheduled {
    return this.at(this.#nowMs + Math.max(0, delayMs), run);
  }

  at(atMs: number, run: () => void): Scheduled {
    const scheduled = { atMs: Math.max(atMs, this.#nowMs), run, isCancelled: false };
    let low = 0;
    let high = this.#queue.length;
    while (low < high) {
      const middle = (low + high) >> 1;
      if ((this.#queue[middle]?.atMs ?? 0) > scheduled.atMs) low = middle + 1;
      else high = middle;
    }
    this.#queue.splice(low, 0, scheduled);
    return scheduled;
  }

  /** Runs the next event if it is due by `limitMs`. Otherwise advances the clock to the limit and returns false. */
  step(limitMs: number): boolean {
    for (;;) {
      const next = this.#queue.at(-1);
      if (next === undefined || next.atMs > limitMs) {
        this.#nowMs = Math.max(this.#nowMs, limitMs);
        return false;
      }
      this.#queue.pop();
      if (next.isCancelled) continue;
      this.#stepsNow = next.atMs > this.#nowMs ? 0 : this.#stepsNow + 1;
      assert(this.#stepsNow < standstillSteps, `simulated time is stuck at ${this.#nowMs} ms`);
      this.#nowMs = next.atMs;
      next.run();
      return true;
    }
  }
}
