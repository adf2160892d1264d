/** Collects what a server under test has sent to a fake service, and detects when it has stopped sending. */
import { comesTrue } from './comes-true.ts';

/** How long to wait for unexpected extra posts once all the expected ones have arrived. */
const briefMs = 100;
/** How long to wait for missing items, allowing for a busy machine. */
export const patienceMs = 10_000;
/** The maximum total wait. It is needed because some tasks never stop posting. */
const limitMs = 20_000;

export class Arrivals<T> {
  readonly all: T[] = [];
  #lastMs = 0;

  add(arrived: T): void {
    this.all.push(arrived);
    this.#lastMs = performance.now();
  }

  /**
   * Waits until nothing has arrived for `quietMs`. If an `expected` count is given, the quiet period is instead
   * `patienceMs` while items are still missing, and `briefMs` once they have all arrived.
   */
  async settle(quietMs: number, expected?: number): Promise<void> {
    const beganMs = performance.now();
    await comesTrue(() => {
      const neededMs = expected === undefined ? quietMs : this.all.length >= expected ? briefMs : patienceMs;
      return performance.now() - Math.max(beganMs, this.#lastMs) >= neededMs;
    }, limitMs);
  }
}
