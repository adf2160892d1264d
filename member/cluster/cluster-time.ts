/**
 * The cluster's time (rule D45). It is this member's own, unless most members agree on another one. Each clock is kept as
 * its offset from this member's monotonic clock, so a step of the own wall clock shows without a call.
 *
 * Members read each other's clocks about every 30 s, and every second while one differs. A reading lasts for two
 * minutes, but only fresh ones make a member leave its clock.
 *
 * After its clock steps by over a second, a member forgets its readings and reads the clocks at once. Queries and HTTP
 * writes wait for the result, for at most 2 s. Queries also wait after a start. Why: a member can't tell a wrong step
 * from a sleep that its monotonic clock has missed.
 *
 * - A member keeps its own clock, unless more than half of all members agree with each other within 5 s, and differ
 *   from it by more. It then uses their median, until its clock is within 3 s again.
 * - InfluxDB can only confirm a clock. A member never leaves its clock while the `Date` of InfluxDB's answers agrees
 *   with it. Why: two wrong clocks must not mislead the one that is right.
 */
import type { Now } from '../base/cores/core.ts';
import type { Millis } from '../base/time/deadline.ts';
import type { MemberId } from '../base/cluster/ids.ts';

/** Clocks that differ by no more than this agree. */
export const clockToleranceMs = 5_000;
/** A wrong clock must come this close before it counts as right again, so that one near the limit doesn't flap. */
export const clockRestoredMs = 3_000;
/** How long queries wait for the other clocks. An answer that takes longer says too little about its clock. */
export const clockAnswerLimitMs = 2_000;
/** A member that is away soon has no say. */
const readingLastsMs = 120_000;
/** Older readings can't make a member leave its clock, because those clocks may have been set right since. */
const freshMs = 3_000;
/** A smaller change of an offset is drift, or the delay of a call. */
const stepMs = 1_000;

/** Another machine's wall clock has shown `wallMs` at some moment between these two monotonic times. */
export interface ClockReading {
  readonly askedMs: Millis;
  readonly answeredMs: Millis;
  readonly wallMs: number;
}

export class ClusterTime {
  #peers: readonly MemberId[] = [];
  readonly #readings = new Map<MemberId, ClockReading>();
  /** By the InfluxDB's address. */
  readonly #influxReadings = new Map<string, ClockReading>();
  #ownOffsetMs: number;
  /** The offset that is in force instead of the own one. */
  #offsetMs: number | null = null;
  #steppedMs: Millis = -Infinity;
  /** Until then, the time stays as it was, unless the answers decide it sooner. Null once it is decided. */
  #undecidedUntilMs: Millis | null = null;

  constructor({ nowMs, wallMs }: Now) {
    this.#ownOffsetMs = wallMs - nowMs;
  }

  /** Fewer than three members have no majority against one. */
  get canBeOutvoted(): boolean {
    return this.#peers.length >= 2;
  }

  get isDecided(): boolean {
    return this.#undecidedUntilMs === null;
  }

  /** True while the time stays as it was before a step. After a sleep, that is hours ago. */
  get isCheckingStep(): boolean {
    return !this.isDecided && this.#offsetMs !== null;
  }

  /** Call `advance` first. */
  wallMs({ nowMs, wallMs }: Now): number {
    return this.#offsetMs === null ? wallMs : Math.round(nowMs + this.#offsetMs);
  }

  /** Returns true if the own clock has stepped. The other clocks must then be read at once. */
  advance({ nowMs, wallMs }: Now): boolean {
    const beforeMs = this.#ownOffsetMs;
    this.#ownOffsetMs = wallMs - nowMs;
    if (this.#undecidedUntilMs !== null && nowMs >= this.#undecidedUntilMs) this.review(nowMs);
    if (Math.abs(this.#ownOffsetMs - beforeMs) <= stepMs || !this.canBeOutvoted) return false;
    // After a sleep, it is the monotonic clock that has missed the time, and every reading is wrong.
    this.#readings.clear();
    this.#steppedMs = nowMs;
    this.#offsetMs ??= beforeMs;
    this.awaitReadings(nowMs);
    return true;
  }

  awaitReadings(nowMs: Millis): void {
    this.#undecidedUntilMs ??= nowMs + clockAnswerLimitMs;
    this.review(nowMs);
  }

  setPeers(peers: readonly MemberId[], nowMs: Millis): void {
    this.#peers = peers;
    for (const id of this.#readings.keys()) if (!peers.includes(id)) this.#readings.delete(id);
    this.review(nowMs);
  }

  notePeer(id: MemberId, reading: ClockReading): void {
    if (!this.#isUsable(reading) || !this.#peers.includes(id)) return;
    this.#readings.set(id, reading);
    this.review(reading.answeredMs);
  }

  noteInflux(address: string, reading: ClockReading): void {
    if (!this.#isUsable(reading)) return;
    this.#influxReadings.set(address, reading);
    this.review(reading.answeredMs);
  }

  /** True while a clock differs, or too few have been read. The usual probes are then too rare. */
  isInDoubt(nowMs: Millis): boolean {
    const offsets = offsetsOf(this.#readings, nowMs - readingLastsMs);
    return !this.#isConfirmedBy(offsets) || !offsets.every((offset) => this.#isOwn(offset));
  }

  /** Chooses the time anew. Call this regularly, because readings expire. */
  review(nowMs: Millis): void {
    const offsets = offsetsOf(this.#readings, nowMs - readingLastsMs);
    const influxOffsets = offsetsOf(this.#influxReadings, nowMs - readingLastsMs);
    if (!this.canBeOutvoted || this.#isConfirmedBy(offsets)) return this.#decide(null);
    if (influxOffsets.some((offset) => this.#isOwn(offset))) return this.#decide(null);
    const votes = this.#offsetMs === null ? offsetsOf(this.#readings, nowMs - freshMs) : offsets;
    const agreed = agreedOffset(votes, this.#peers.length + 1);
    const mayHearMore = nowMs < (this.#undecidedUntilMs ?? nowMs) && votes.length < this.#peers.length;
    if (agreed !== null || !mayHearMore) this.#decide(agreed);
  }

  #decide(offsetMs: number | null): void {
    this.#undecidedUntilMs = null;
    // Following each reading would make the time go back and forth.
    if (offsetMs === null || this.#offsetMs === null || Math.abs(offsetMs - this.#offsetMs) > stepMs)
      this.#offsetMs = offsetMs;
  }

  #isUsable({ askedMs, answeredMs }: ClockReading): boolean {
    return askedMs >= this.#steppedMs && answeredMs - askedMs <= clockAnswerLimitMs;
  }

  #isOwn(offsetMs: number): boolean {
    const isOutvoted = this.#offsetMs !== null && this.isDecided;
    return Math.abs(offsetMs - this.#ownOffsetMs) <= (isOutvoted ? clockRestoredMs : clockToleranceMs);
  }

  /** Whether at least half of all members have this member's time. */
  #isConfirmedBy(offsets: readonly number[]): boolean {
    return 2 * (1 + offsets.filter((offset) => this.#isOwn(offset)).length) >= this.#peers.length + 1;
  }
}

function offsetsOf(readings: ReadonlyMap<string, ClockReading>, sinceMs: Millis): readonly number[] {
  return [...readings.values()]
    .filter(({ answeredMs }) => answeredMs >= sinceMs)
    .map(({ askedMs, answeredMs, wallMs }) => wallMs - (askedMs + answeredMs) / 2);
}

/** The median of the clocks that agree with each other, if they belong to most members. */
function agreedOffset(offsets: readonly number[], memberCount: number): number | null {
  const sorted = offsets.toSorted((a, b) => a - b);
  const camps = sorted.map((lowest) => sorted.filter((one) => one >= lowest && one <= lowest + clockToleranceMs));
  const majority = camps.find(({ length }) => 2 * length > memberCount);
  // Of two middle clocks, the slower one is safer: its queries don't reach beyond the data.
  return majority?.[Math.floor((majority.length - 1) / 2)] ?? null;
}
