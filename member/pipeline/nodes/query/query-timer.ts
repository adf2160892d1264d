/**
 * Says when a query's runs are due. Only the query's machine and its parts call it. Names that end in `Ns` are of the wall
 * clock, since 1970. Those that end in `Ms` are of the monotonic clock, or durations.
 */
import { never, type Millis } from '../../../base/time/deadline.ts';
import { nextTick, truncateNs } from '../../engine/times.ts';
import type { PipelineEnvironment } from '../../environment.ts';
import type { Schedule } from './schedule.ts';

/**
 * The system clock may be changed while the node waits for the next run, so the clock is checked at least this often.
 */
const longestWaitMs = 60_000;
/** How often a held query looks whether the member knows the cluster's time again. */
const holdMs = 10;
/** The range of an unaligned run ends when it is made. If it is later than this, that leaves a hole before the range. */
const punctualMs = 1_000;

export interface Timing {
  /** 0 for a cron schedule. */
  readonly everyNs: bigint;
  readonly isAligned: boolean;
}

export interface DueRun {
  readonly dueNs: bigint;
  /** True if the timer is so late that some data lies between the last run's range and this one's, or the next one's. */
  readonly skipsData: boolean;
}

export class QueryTimer {
  readonly #environment: PipelineEnvironment;
  readonly #schedule: Schedule;
  readonly #everyNs: bigint;
  #isAligned: boolean;
  #deadline: Millis = never;
  /** When the next run is due. Undefined if runs simply repeat at a fixed interval. */
  #dueNs: bigint | undefined;
  #heldUntilMs: Millis = 0;
  /** When the next run was scheduled, if the member did not know the cluster's time then. */
  #scheduledEarlyMs: Millis | undefined;
  #cronIntervalMs: Millis | undefined;

  constructor(environment: PipelineEnvironment, { everyNs, isAligned }: Timing, schedule: Schedule) {
    this.#environment = environment;
    this.#schedule = schedule;
    this.#everyNs = everyNs;
    this.#isAligned = isAligned;
  }

  /** Whether runs are due at the multiples of `every`. */
  get isAligned(): boolean {
    return this.#isAligned && this.#everyNs !== 0n;
  }

  /** When to call `takeDue` next. */
  get deadline(): Millis {
    return this.#scheduledEarlyMs === undefined ? Math.max(this.#deadline, this.#heldUntilMs) : this.#heldUntilMs;
  }

  start(): void {
    this.#plan();
  }

  /** Like `start`, but from now on runs are due at the multiples of `every`. */
  align(): void {
    this.#isAligned = true;
    this.#plan();
  }

  stop(): void {
    this.#scheduledEarlyMs = undefined;
    this.#deadline = never;
  }

  /** Returns the run that must be made now, if there is one. */
  takeDue(nowMs: Millis): DueRun | undefined {
    if (nowMs < this.deadline || this.#hold()) return undefined;
    if (this.#scheduledEarlyMs !== undefined) {
      this.#plan(nowMs - this.#scheduledEarlyMs);
      return undefined;
    }

    const everyNs = this.#everyNs;
    const dueNs = this.#dueNs;
    const wallNs = this.#environment.clock.wallNs();
    if (dueNs === undefined) {
      const skipsData = nowMs - this.#deadline > punctualMs;
      this.#deadline = nextTick(this.#deadline, this.intervalMs(), nowMs);
      return { dueNs: wallNs, skipsData };
    }

    if (wallNs < dueNs) {
      // If the clock was set back, waiting for the old time would leave the data unwatched until then.
      const isSetBack = everyNs !== 0n && dueNs - wallNs > everyNs;
      if (isSetBack) this.#plan();
      else this.#waitUntil(dueNs, wallNs);
      return undefined;
    }

    const alignedNs = everyNs === 0n ? dueNs : truncateNs(wallNs, everyNs);
    this.#plan();
    const skipsData = Number(wallNs - dueNs) / 1e6 >= (this.msToRunAfter(dueNs) ?? never);
    return { dueNs: alignedNs > dueNs ? alignedNs : dueNs, skipsData };
  }

  /** For a cron schedule, this is the time between its first two runs. */
  intervalMs(): Millis {
    if (this.#everyNs !== 0n) return Number(this.#everyNs) / 1e6;
    if (this.#cronIntervalMs !== undefined) return this.#cronIntervalMs;

    const firstNs = this.#schedule.next(this.#environment.clock.wallNs());
    this.#cronIntervalMs = firstNs === undefined ? 0 : (this.msToRunAfter(firstNs) ?? 0);
    return this.#cronIntervalMs;
  }

  /** Undefined after the last run of a cron schedule. */
  msToRunAfter(tickNs: bigint): Millis | undefined {
    const nextNs = this.#everyNs === 0n ? this.#schedule.next(tickNs) : tickNs + this.#everyNs;
    return nextNs === undefined ? undefined : Number(nextNs - tickNs) / 1e6;
  }

  /** Undefined if no further run is due. */
  nextDueNs(): bigint | undefined {
    if (this.#deadline === never) return undefined;
    if (this.#dueNs !== undefined) return this.#dueNs;

    const { clock } = this.#environment;
    return clock.wallNs() + BigInt(Math.round((this.#deadline - clock.monotonicMs()) * 1e6));
  }

  /** The last run that was due by `nowNs`, if one was due at `firstNs`. */
  lastDueNs(firstNs: bigint, nowNs: bigint): bigint {
    if (this.#everyNs !== 0n) return nowNs - ((nowNs - firstNs) % this.#everyNs);

    // A cron schedule can only be followed forwards, and the member may have been down for very many runs.
    const schedule = this.#schedule;
    let lastNs = firstNs;
    for (let spanNs = 1_000_000_000n; lastNs === firstNs && spanNs < 2n * (nowNs - firstNs); spanNs *= 2n) {
      for (let ns = schedule.next(nowNs - spanNs); ns !== undefined && ns <= nowNs; ns = schedule.next(ns))
        if (ns > lastNs) lastNs = ns;
    }
    return lastNs;
  }

  /** A run that has become due in the last `heldMs` is not skipped. */
  #plan(heldMs: Millis = 0): void {
    const { clock } = this.#environment;
    const everyNs = this.#everyNs;
    if (everyNs !== 0n && !this.#isAligned) {
      this.#deadline = clock.monotonicMs() + this.intervalMs();
      return;
    }

    this.#scheduledEarlyMs = this.#hold() ? clock.monotonicMs() : undefined;
    const wallNs = clock.wallNs();
    const afterNs = wallNs - BigInt(Math.floor(heldMs)) * 1_000_000n;
    this.#dueNs = everyNs === 0n ? this.#schedule.next(afterNs) : truncateNs(afterNs, everyNs) + everyNs;
    if (this.#dueNs === undefined) this.#deadline = never;
    else this.#waitUntil(this.#dueNs, wallNs);
  }

  /** A query from a wrong clock would read another period. Returns true if the node must wait (rule D45). */
  #hold(): boolean {
    const { clock, live } = this.#environment;
    if (live === undefined || live.cluster.isTimeDecided()) return false;

    this.#heldUntilMs = clock.monotonicMs() + holdMs;
    return true;
  }

  #waitUntil(dueNs: bigint, wallNs: bigint): void {
    const waitMs = Math.min(Number(dueNs - wallNs) / 1e6, longestWaitMs);
    this.#deadline = this.#environment.clock.monotonicMs() + waitMs;
  }
}
