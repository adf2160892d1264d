/**
 * A group's level, as Kapacitor 1.5.4 keeps it: the last two levels, flapping, and how long the alert has lasted. Only
 * evaluations that the node has accepted count. Times are those of the data, in nanoseconds.
 *
 * Invariants: `step` comes before the `trigger` of the same evaluation, and only an event triggers.
 */
import { zeroTimeNs } from '../../../../base/time/rfc3339.ts';
import { spend } from '../../../../base/cores/work.ts';
import type { LevelRank } from '../definition/levels.ts';
import { Flapping, levelWork, type FlapLimits } from './flapping.ts';
import type { SavedAlert } from './saved-alert.ts';

const longestNs = 2n ** 63n - 1n;

export interface FlapSettings extends FlapLimits {
  readonly usesFlapping: boolean;
  readonly history: bigint;
}

export class AlertLevel {
  #current: LevelRank = 0;
  #previous: LevelRank = 0;
  /** Undefined unless the script has `.flapping()`. */
  readonly #flapping: Flapping | undefined;
  /** The times of the incident's first event, and of the last event. Go's zero time before there was one. */
  #firstEventNs = zeroTimeNs;
  #lastEventNs = zeroTimeNs;
  /** Whether the last event, even an inhibited one, was not OK. */
  #isInhibiting = false;

  constructor(settings: FlapSettings) {
    const length = settings.usesFlapping ? Math.max(2, Number(settings.history)) : 2;
    spend(levelWork * length);
    this.#flapping = settings.usesFlapping ? new Flapping(length, settings) : undefined;
  }

  get current(): LevelRank {
    return this.#current;
  }

  /** Whether the last `step` has changed the level. */
  get hasChanged(): boolean {
    return this.#current !== this.#previous;
  }

  get isFlapping(): boolean {
    return this.#flapping?.isFlapping === true;
  }

  get isInhibiting(): boolean {
    return this.#isInhibiting;
  }

  get firstEventNs(): bigint {
    return this.#firstEventNs;
  }

  get lastEventNs(): bigint {
    return this.#lastEventNs;
  }

  get isCalm(): boolean {
    const isOk = this.#current === 0 && this.#previous === 0 && !this.#isInhibiting;
    const hasHadEvents = this.#firstEventNs !== zeroTimeNs || this.#lastEventNs !== zeroTimeNs;
    return isOk && !hasHadEvents && this.#flapping === undefined;
  }

  /**
   * How long the alert has lasted at this time. If its first event was never sent, the start may still be Go's zero time
   * (year 1), so the result is capped at the longest possible duration.
   */
  durationAt(timeNs: bigint): bigint {
    return elapsed(timeNs, this.#firstEventNs);
  }

  /** Whether a level that stays is due again at this time, because `stateChangesOnly` was given an interval. */
  isRepeatDue(timeNs: bigint, intervalNs: bigint): boolean {
    return intervalNs !== 0n && !this.hasChanged && elapsed(timeNs, this.#lastEventNs) >= intervalNs;
  }

  /** The node has accepted an evaluation with this level. */
  step(level: LevelRank): void {
    this.#previous = this.#current;
    this.#current = level;
    this.#flapping?.add(level);
  }

  /** That evaluation has an event, which may be inhibited. */
  trigger(timeNs: bigint): void {
    this.#lastEventNs = timeNs;
    if (this.#previous === 0 && this.#current !== 0) this.#firstEventNs = timeNs;
    this.#isInhibiting = this.#current !== 0;
  }

  /** Goes on from an event that somebody else has published. */
  adopt(level: LevelRank, timeNs: bigint, durationNs: bigint): void {
    this.step(level);
    this.trigger(timeNs);
    this.#firstEventNs = timeNs - durationNs;
  }

  /** Goes on from the task's earlier run. */
  resume({ level, first, last }: SavedAlert): void {
    this.#current = level;
    this.#previous = level;
    this.#flapping?.fill(level);

    this.trigger(BigInt(last));
    this.#firstEventNs = BigInt(first);
  }
}

function elapsed(toNs: bigint, fromNs: bigint): bigint {
  const duration = toNs - fromNs;
  return duration > longestNs ? longestNs : duration;
}
