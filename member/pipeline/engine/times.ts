/** Arithmetic on timestamps stored as seconds since 1970 plus nanoseconds. Durations are in nanoseconds. */
import type { Millis } from '../../base/time/deadline.ts';
import { nanosOf, secondsOf, timeNs } from '../../influx/block.ts';

export interface Time {
  readonly seconds: number;
  readonly nanos: number;
}

export interface Times {
  readonly seconds: Float64Array;
  readonly nanos: Int32Array;
}

/** The number of seconds from year 1 to 1970. Go aligns timestamps relative to year 1, where its calendar begins. */
const secondsToEpoch = 62135596800;
const nsToEpoch = BigInt(secondsToEpoch) * 1_000_000_000n;

/** Go's `time.Time{}`, which means that no time is set. */
export const zeroTimeSeconds = -secondsToEpoch;

/**
 * Rounds down to a multiple of `unit`, counting from the start of year 1. A unit of 0 or less leaves the time
 * unchanged.
 */
export function truncateNs(ns: bigint, unit: bigint): bigint {
  if (unit <= 0n) return ns;
  return ns - positiveRemainder(ns + nsToEpoch, unit);
}

/**
 * Rounds to the nearest multiple of `unit`, counting from the start of year 1. A time halfway between two multiples is
 * rounded up.
 */
export function roundNs(ns: bigint, unit: bigint): bigint {
  if (unit <= 0n) return ns;
  const rest = positiveRemainder(ns + nsToEpoch, unit);
  return rest + rest < unit ? ns - rest : ns + unit - rest;
}

function positiveRemainder(value: bigint, unit: bigint): bigint {
  const rest = value % unit;
  return rest < 0n ? rest + unit : rest;
}

/** Truncates or rounds the first `length` times to multiples of the unit. */
export function alignTimes(times: Times, length: number, how: 'truncate' | 'round', unitNs: bigint): Times {
  const grid = new TimeGrid(unitNs);
  const seconds = new Float64Array(length);
  const nanos = new Int32Array(length);
  for (let i = 0; i < length; i++) {
    if (how === 'round') grid.round(times.seconds[i] ?? 0, times.nanos[i] ?? 0);
    else grid.truncate(times.seconds[i] ?? 0, times.nanos[i] ?? 0);
    seconds[i] = grid.seconds;
    nanos[i] = grid.nanos;
  }
  return { seconds, nanos };
}

export function isBefore(seconds: number, nanos: number, otherSeconds: number, otherNanos: number): boolean {
  return seconds < otherSeconds || (seconds === otherSeconds && nanos < otherNanos);
}

export function isEarlier(a: Time, b: Time): boolean {
  return isBefore(a.seconds, a.nanos, b.seconds, b.nanos);
}

/** Returns the time of the next tick after `now`. Ticks stay evenly spaced, and missed ticks are skipped. */
export function nextTick(last: Millis, intervalMs: Millis, now: Millis): Millis {
  return last + intervalMs * (Math.floor((now - last) / intervalMs) + 1);
}

const nanosPerSecond = 1_000_000_000;

/**
 * Classifies the unit that times are rounded to. `all`: no rounding is needed. `within seconds`: the unit divides a
 * second evenly, like 250 ms. `of seconds`: it is a whole number of seconds. `other`: anything else, like 1.5 s.
 */
type GridKind = 'all' | 'within seconds' | 'of seconds' | 'other';

/**
 * Like `truncateNs` and `roundNs`, but for a timestamp given as seconds and nanoseconds. The result is stored in the
 * `seconds` and `nanos` fields until the next call, so no object is allocated per timestamp. Bigints are avoided if the
 * unit divides evenly into a second or is a whole number of seconds.
 */
export class TimeGrid {
  seconds = 0;
  nanos = 0;
  private readonly unitNs: bigint;
  private readonly kind: GridKind;
  /** The length of the unit: in seconds if `kind` is `'of seconds'`, otherwise in nanoseconds. */
  private readonly unit: number;

  constructor(unitNs: bigint) {
    this.unitNs = unitNs;
    this.kind = kindOf(unitNs);
    this.unit = Number(this.kind === 'of seconds' ? unitNs / BigInt(nanosPerSecond) : unitNs);
  }

  truncate(seconds: number, nanos: number): void {
    switch (this.kind) {
      case 'all':
        return this.set(seconds, nanos);
      case 'within seconds':
        return this.set(seconds, nanos - (nanos % this.unit));
      case 'of seconds':
        return this.set(seconds - this.restOf(seconds), 0);
      case 'other':
        return this.setNs(truncateNs(timeNs(seconds, nanos), this.unitNs));
    }
  }

  round(seconds: number, nanos: number): void {
    switch (this.kind) {
      case 'all':
        return this.set(seconds, nanos);
      case 'within seconds':
        return this.roundWithin(seconds, nanos);
      case 'of seconds':
        return this.roundToSeconds(seconds, nanos);
      case 'other':
        return this.setNs(roundNs(timeNs(seconds, nanos), this.unitNs));
    }
  }

  /** Whether truncating would leave the time unchanged. */
  isMultiple(seconds: number, nanos: number): boolean {
    this.truncate(seconds, nanos);
    return this.seconds === seconds && this.nanos === nanos;
  }

  private roundWithin(seconds: number, nanos: number): void {
    const rest = nanos % this.unit;
    const rounded = rest + rest < this.unit ? nanos - rest : nanos + this.unit - rest;
    if (rounded === nanosPerSecond) this.set(seconds + 1, 0);
    else this.set(seconds, rounded);
  }

  private roundToSeconds(seconds: number, nanos: number): void {
    const rest = this.restOf(seconds);
    // Round up if twice the remainder is at least one unit. The unit is a whole number of seconds, so `twice` can be
    // truncated to whole seconds without changing the comparison.
    const twice = rest + rest + (nanos + nanos >= nanosPerSecond ? 1 : 0);
    this.set(twice < this.unit ? seconds - rest : seconds + this.unit - rest, 0);
  }

  /** Seconds since the previous multiple of the unit. */
  private restOf(seconds: number): number {
    const rest = (seconds + secondsToEpoch) % this.unit;
    return rest < 0 ? rest + this.unit : rest;
  }

  private set(seconds: number, nanos: number): void {
    this.seconds = seconds;
    this.nanos = nanos;
  }

  private setNs(ns: bigint): void {
    this.set(secondsOf(ns), nanosOf(ns));
  }
}

function kindOf(unitNs: bigint): GridKind {
  if (unitNs <= 0n) return 'all';
  const second = BigInt(nanosPerSecond);
  if (second % unitNs === 0n) return 'within seconds';
  return unitNs % second === 0n ? 'of seconds' : 'other';
}

/** Seconds since 1970, accurate to a microsecond. */
export function inSeconds({ seconds, nanos }: Time): number {
  return seconds + nanos / 1e9;
}
