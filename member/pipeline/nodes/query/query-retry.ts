/** Decides when a query that has met an outage of InfluxDB is sent again (rule D47). */
import type { Millis } from '../../../base/deadline.ts';
import { flushMs } from '../../../influx/downtime.ts';

const firstPauseMs = 1_000;
const longestPauseMs = 30_000;
/** Telegraf flushes every ten seconds, so even a query that is on time may lack this much. */
const harmlessDowntimeMs = 10_000;

export class QueryRetry {
  /** When to send the query next, in monotonic time. */
  atMs: Millis = 0;
  /** True if the next answer only shows that InfluxDB is back. It lacks buffered points, and could cause a false OK. */
  isProbe = false;
  private readonly lacksPoints: boolean;
  private pauseMs = firstPauseMs;

  /** `downtimeMs` is how much of the query's time range the outage is known to have covered. */
  constructor(downtimeMs: Millis) {
    this.lacksPoints = downtimeMs > harmlessDowntimeMs;
  }

  /** Call this after each attempt that has met the outage. */
  backOff(nowMs: Millis): void {
    this.isProbe = this.lacksPoints;
    this.atMs = nowMs + this.pauseMs;
    this.pauseMs = Math.min(2 * this.pauseMs, longestPauseMs);
  }

  /** Call this when a probe has been answered. */
  awaitWriters(nowMs: Millis): void {
    this.isProbe = false;
    this.atMs = nowMs + flushMs;
  }
}
