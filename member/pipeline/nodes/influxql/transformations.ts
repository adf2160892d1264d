/** The InfluxQL functions that combine each point with the previous ones in its group or batch. */
import { timeNs } from '../../../influx/block.ts';
import type { Cell, ValueType } from '../../../tick/lambda/column.ts';
import { intFromBig } from '../../../tick/lambda/int64.ts';
import type { SnapshotValues } from '../../engine/snapshots.ts';
import { minus, numbersOnly, plus, toFloat, toInt } from './aggregates.ts';

export interface TransformedPoint {
  value: Cell;
  seconds: number;
  nanos: number;
}

/** The state of one group. */
export interface Transformer {
  /** The earlier values, if it keeps a list of them. */
  readonly held?: readonly Cell[];
  add(value: Cell, seconds: number, nanos: number): void;
  /** Undefined if there is no result yet. */
  result(): TransformedPoint | undefined;
  save(): SnapshotValues;
  /** Takes what `save` has returned. Returns false for anything else. */
  load(values: SnapshotValues): boolean;
}

export interface Transformation {
  /** How many points a result depends on. */
  readonly points: number;
  resultType(type: ValueType): ValueType | undefined;
  create(type: ValueType): Transformer;
}

export function elapsed(unitNs: bigint): Transformation {
  return { points: 2, resultType: toInt, create: () => new Elapsed(unitNs) };
}

export const differenceOf: Transformation = {
  points: 2,
  resultType: numbersOnly,
  create: (type) => new Difference(type),
};

export const cumulativeSum: Transformation = {
  points: Number.POSITIVE_INFINITY,
  resultType: numbersOnly,
  create: (type) => new CumulativeSum(type),
};

export function movingAverage(window: number): Transformation {
  return { points: window, resultType: toFloat, create: (type) => new MovingAverage(window, type) };
}

function savePoint(point: TransformedPoint | undefined): SnapshotValues {
  return point === undefined ? [] : [point.value, point.seconds, point.nanos];
}

function loadPoint([value = null, seconds, nanos]: SnapshotValues): TransformedPoint | undefined {
  if (value === null || typeof seconds !== 'number' || typeof nanos !== 'number') return undefined;
  return { value, seconds, nanos };
}

function isNumeric(value: unknown): value is number | bigint {
  return typeof value === 'number' || typeof value === 'bigint';
}

class Elapsed implements Transformer {
  private readonly unitNs: bigint;
  private previous: bigint | undefined;
  private current: TransformedPoint | undefined;

  constructor(unitNs: bigint) {
    this.unitNs = unitNs;
  }

  add(value: Cell, seconds: number, nanos: number): void {
    const before = this.current;
    this.previous = before === undefined ? undefined : timeNs(before.seconds, before.nanos);
    this.current = { value, seconds, nanos };
  }

  result(): TransformedPoint | undefined {
    const { current, previous } = this;
    if (current === undefined || previous === undefined) return undefined;
    // If the two times are very far apart, their difference overflows 64 bits and wraps around, as in Kapacitor 1.5.4.
    const value = BigInt.asIntN(64, timeNs(current.seconds, current.nanos) - previous) / this.unitNs;
    return { ...current, value: intFromBig(value) };
  }

  save(): SnapshotValues {
    return [this.previous ?? null, ...savePoint(this.current)];
  }

  load([previous, ...current]: SnapshotValues): boolean {
    this.previous = typeof previous === 'bigint' ? previous : undefined;
    this.current = loadPoint(current);
    return this.current !== undefined;
  }
}

class Difference implements Transformer {
  private readonly type: ValueType;
  private previous: Cell | undefined;
  private current: TransformedPoint | undefined;

  constructor(type: ValueType) {
    this.type = type;
  }

  add(value: Cell, seconds: number, nanos: number): void {
    const { current } = this;
    if (current?.seconds === seconds && current.nanos === nanos) return;
    this.previous = current?.value;
    this.current = { value, seconds, nanos };
  }

  /**
   * Returns the latest difference, but only once. That way, a point that `add` ignored (because it has the same
   * timestamp as the previous one) does not repeat the previous result.
   */
  result(): TransformedPoint | undefined {
    const { current, previous } = this;
    if (current === undefined || previous === undefined) return undefined;
    this.previous = undefined;
    return { ...current, value: minus(this.type, current.value, previous) };
  }

  save(): SnapshotValues {
    return savePoint(this.current);
  }

  load(values: SnapshotValues): boolean {
    this.current = loadPoint(values);
    return isNumeric(this.current?.value);
  }
}

class CumulativeSum implements Transformer {
  private readonly type: ValueType;
  private current: TransformedPoint | undefined;

  constructor(type: ValueType) {
    this.type = type;
  }

  add(value: Cell, seconds: number, nanos: number): void {
    this.current = { value: plus(this.type, this.current?.value ?? 0, value), seconds, nanos };
  }

  result(): TransformedPoint | undefined {
    return this.current;
  }

  save(): SnapshotValues {
    return savePoint(this.current);
  }

  load(values: SnapshotValues): boolean {
    this.current = loadPoint(values);
    return isNumeric(this.current?.value);
  }
}

class MovingAverage implements Transformer {
  private readonly window: number;
  private readonly type: ValueType;
  held: Cell[] = [];
  private position = 0;
  private sum: Cell = 0;
  private seconds = 0;
  private nanos = 0;

  constructor(window: number, type: ValueType) {
    this.window = window;
    this.type = type;
  }

  add(value: Cell, seconds: number, nanos: number): void {
    if (this.held.length === this.window) this.sum = minus(this.type, this.sum, this.held[this.position] ?? 0);
    this.held[this.position] = value;
    this.sum = plus(this.type, this.sum, value);
    this.seconds = seconds;
    this.nanos = nanos;
    this.position = this.position + 1 >= this.window ? 0 : this.position + 1;
  }

  result(): TransformedPoint | undefined {
    if (this.held.length !== this.window) return undefined;
    return { value: Number(this.sum) / this.window, seconds: this.seconds, nanos: this.nanos };
  }

  save(): SnapshotValues {
    return [this.position, this.sum, this.seconds, this.nanos, ...this.held];
  }

  load([position, sum, seconds, nanos, ...held]: SnapshotValues): boolean {
    if (typeof position !== 'number' || typeof seconds !== 'number' || typeof nanos !== 'number') return false;
    if (!isNumeric(sum) || !held.every(isNumeric) || held.length > this.window) return false;

    this.position = position;
    this.sum = sum;
    this.seconds = seconds;
    this.nanos = nanos;
    this.held = held;
    return true;
  }
}
