/** When an InfluxDB was out of reach, as far as this member's pings and other requests have shown it (rule D47). */
import type { Millis } from '../base/deadline.ts';

/** How long writers such as Telegraf get to send what they have buffered, once InfluxDB is back. */
export const flushMs = 120_000;
/** How often a member asks whether InfluxDB answers. */
export const pingEveryMs = 10_000;
const mostOutages = 100;

/** From the first request that has failed, or the first ping that was not answered, to the last failure. */
interface Outage {
  readonly fromMs: Millis;
  toMs: Millis;
}

/** All times are monotonic. */
export class Downtime {
  /** The last outage, and those before it whose buffered points may not have been written in between. */
  #outages: Outage[] = [];
  #current: Outage | undefined;
  #returnedMs: Millis = 0;
  #answeredMs: Millis = Number.NEGATIVE_INFINITY;

  recordFailure(nowMs: Millis): void {
    if (this.#current !== undefined) {
      this.#current.toMs = nowMs;
      return;
    }

    const haveWritersFlushed = nowMs - this.#returnedMs >= flushMs;
    this.#outages = haveWritersFlushed ? [] : this.#outages.slice(1 - mostOutages);

    // A member that was down or frozen has not seen the outage begin. It must not take a long one for a short one.
    const fromMs = Math.min(nowMs, this.#answeredMs + pingEveryMs);
    this.#current = { fromMs, toMs: nowMs };
    this.#outages.push(this.#current);
  }

  recordAnswer(nowMs: Millis): void {
    if (this.#current !== undefined) this.#returnedMs = nowMs;
    this.#current = undefined;
    this.#answeredMs = nowMs;
  }

  /** How much of this time the outages have covered. */
  within(fromMs: Millis, toMs: Millis): Millis {
    let coveredMs = 0;
    for (const outage of this.#outages) {
      const overlapMs = Math.min(outage.toMs, toMs) - Math.max(outage.fromMs, fromMs);
      coveredMs += Math.max(0, overlapMs);
    }
    return coveredMs;
  }
}
