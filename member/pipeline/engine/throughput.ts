import type { Millis } from '../../base/time/deadline.ts';

/**
 * Measures points per second over the last full second. Points are counted as they arrive, and the rate is calculated
 * on demand.
 */
export class Throughput {
  private readonly startMs: Millis;
  private second = 0;
  private current = 0;
  private previous = 0;

  constructor(startMs: Millis) {
    this.startMs = startMs;
  }

  count(points: number, now: Millis): void {
    this.advance(now);
    this.current += points;
  }

  /** `since` says how many of the points have come at a time or later. */
  countEarlier(since: (fromMs: Millis) => number, now: Millis): void {
    this.advance(now);
    const secondMs = this.startMs + 1000 * this.second;
    this.current += since(secondMs);
    this.previous += since(secondMs - 1000) - since(secondMs);
  }

  perSecond(now: Millis): number {
    this.advance(now);
    return this.previous;
  }

  private advance(now: Millis): void {
    const second = Math.floor((now - this.startMs) / 1000);
    if (second === this.second) return;
    this.previous = second === this.second + 1 ? this.current : 0;
    this.current = 0;
    this.second = second;
  }
}
