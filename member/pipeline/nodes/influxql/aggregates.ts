/**
 * The InfluxQL functions that aggregate all points in a batch. Their results, including tie-breaking, match InfluxDB
 * 1.1, which Kapacitor 1.5.4 uses.
 */
import { byteOrder } from '../../../base/go/byte-order.ts';
import type { Cell, Int, ValueType } from '../../../tick/lambda/column.ts';
import { addInt, intFromBig, subtractInt } from '../../../tick/lambda/int64.ts';
import type { FieldValues } from '../../engine/field-values.ts';
import { fieldOf, isPresent, tagsAt } from '../../engine/rows.ts';
import { epochPoint, noPoint } from './reduced.ts';
import type { Reduced } from './reduced.ts';

export interface Aggregate {
  /** The function's result type for the given input type. Undefined if the function does not accept that type. */
  resultType(type: ValueType): ValueType | undefined;
  /** True if the function selects one of the batch's points, with all its fields and tags, as `min` does. */
  readonly isSelector: boolean;
  /** Whether the function has a result for an empty batch. */
  readonly isEmptyOk: boolean;
  /** Whether results keep their points' tags, rather than just the group's. */
  readonly keepsPointTags: boolean;
  reduce(values: FieldValues, into: Reduced): void;
}

/** An aggregate that can take seconds, and can therefore also be calculated in steps. */
export interface SteppedAggregate extends Aggregate {
  /**
   * Copies what it needs from `values`, which is `size` values. Each step yields its work, in the units of `spend`. Only
   * the last step writes to `into`.
   */
  begin(values: FieldValues, into: Reduced): { readonly size: number; readonly steps: Iterator<number, void> };
}

export function stepped(resultType: ResultType, begin: SteppedAggregate['begin']): SteppedAggregate {
  const reduce: Reduce = (values, into) => {
    const { steps } = begin(values, into);
    while (steps.next().done !== true);
  };
  return { ...plain(resultType, reduce), begin };
}

type Reduce = (values: FieldValues, into: Reduced) => void;

type ResultType = Aggregate['resultType'];

export const numbersOnly: ResultType = (type) => (type === 'float' || type === 'int' ? type : undefined);
const anyType: ResultType = (type) => (type === 'string' || type === 'bool' ? type : numbersOnly(type));
export const toFloat: ResultType = (type) => (numbersOnly(type) === undefined ? undefined : 'float');
export const toInt: ResultType = (type) => (anyType(type) === undefined ? undefined : 'int');

export function plain(resultType: ResultType, reduce: Reduce, isEmptyOk = false): Aggregate {
  return { resultType, isSelector: false, isEmptyOk, keepsPointTags: false, reduce };
}

function selector(resultType: ResultType, reduce: Reduce): Aggregate {
  return { resultType, isSelector: true, isEmptyOk: false, keepsPointTags: false, reduce };
}

export const count = plain(
  toInt,
  (values, into) => into.add(values.count, values.count === 0 ? epochPoint : noPoint),
  true,
);

export const sum = plain(numbersOnly, (values, into) => into.add(total(values), epochPoint), true);

export const mean = plain(toFloat, (values, into) => into.add(Number(total(values)) / values.count, noPoint));

export const median = plain(toFloat, (values, into) => {
  const order = byValue(values);
  const length = values.count;
  const middle = order[length >> 1] ?? 0;
  if (length % 2 === 1) {
    into.add(Number(values.cell(middle)), length === 1 && values.type === 'float' ? middle : noPoint);
    return;
  }
  const low = values.cell(order[(length >> 1) - 1] ?? 0);
  into.add(Number(low) + difference(values.cell(middle), low) / 2, noPoint);
});

export const mode = plain(numbersOnly, (values, into) => {
  if (values.count === 1) {
    into.add(values.cell(0), 0);
    return;
  }
  const order = byValue(values);
  const first = order[0] ?? 0;
  let most = { value: values.cell(first), point: first, frequency: 0 };
  let run = { value: most.value, point: first, frequency: 0 };
  for (const point of order) {
    const value = values.cell(point);
    if (value !== run.value) {
      run = { value, point, frequency: 1 };
      continue;
    }
    run.frequency++;
    if (
      most.frequency > run.frequency ||
      (most.frequency === run.frequency && isEarlier(values, most.point, run.point))
    )
      continue;
    most = { value, point, frequency: run.frequency };
  }
  into.add(most.value, noPoint);
});

export const spread = plain(numbersOnly, (values, into) => {
  let low = values.cell(0);
  let high = low;
  for (let i = 1; i < values.count; i++) {
    const value = values.cell(i);
    if (values.type === 'float') {
      low = Math.min(Number(low), Number(value));
      high = Math.max(Number(high), Number(value));
    } else {
      if (value < low) low = value;
      if (value > high) high = value;
    }
  }
  into.add(minus(values.type, high, low), noPoint);
});

export const stddev = plain(toFloat, (values, into) => {
  // The standard deviation of a single point is undefined, but Kapacitor 1.5.4 returns 0.
  if (values.count < 2) {
    into.add(0, noPoint);
    return;
  }
  let average = 0;
  let counted = 0;
  for (let i = 0; i < values.count; i++) {
    const value = Number(values.cell(i));
    if (Number.isNaN(value)) continue;
    counted++;
    average += (value - average) / counted;
  }
  let variance = 0;
  for (let i = 0; i < values.count; i++) {
    const distance = Number(values.cell(i)) - average;
    if (!Number.isNaN(distance)) variance += distance * distance;
  }
  into.add(Math.sqrt(variance / (counted - 1)), noPoint);
});

export const distinct = plain(anyType, (values, into) => {
  const firsts = new Map<Cell, number>();
  for (let i = 0; i < values.count; i++) if (!firsts.has(values.cell(i))) firsts.set(values.cell(i), i);
  const points = [...firsts.values()].sort(
    (a, b) => compareTimes(values, a, b) || compareCells(values.cell(a), values.cell(b)),
  );
  for (const point of points) into.add(values.cell(point), point);
});

/**
 * Builds a selector function, such as `min` or `last`. `precedes` says whether a candidate point beats the best one so
 * far.
 */
function chosen(precedes: (values: FieldValues, candidate: number, best: number) => boolean): Reduce {
  return (values, into) => {
    let best = 0;
    for (let i = 1; i < values.count; i++) if (precedes(values, i, best)) best = i;
    into.add(values.cell(best), best);
  };
}

export const min = selector(
  numbersOnly,
  chosen(
    (values, i, best) =>
      values.cell(i) < values.cell(best) || (values.cell(i) === values.cell(best) && isEarlier(values, i, best)),
  ),
);

export const max = selector(
  numbersOnly,
  chosen(
    (values, i, best) =>
      values.cell(i) > values.cell(best) || (values.cell(i) === values.cell(best) && isEarlier(values, i, best)),
  ),
);

export const first = selector(
  anyType,
  chosen((values, i, best) => {
    const order = compareTimes(values, i, best);
    if (order !== 0) return order < 0;
    return values.type === 'bool'
      ? values.cell(i) === false && values.cell(best) === true
      : compareCells(values.cell(i), values.cell(best)) > 0;
  }),
);

export const last = selector(
  anyType,
  chosen((values, i, best) => {
    const order = compareTimes(values, i, best);
    return order !== 0 ? order > 0 : compareCells(values.cell(i), values.cell(best)) > 0;
  }),
);

export function percentile(percent: number): Aggregate {
  return selector(numbersOnly, (values, into) => {
    const index = Math.floor((values.count * percent) / 100 + 0.5) - 1;
    if (index < 0 || index >= values.count || Number.isNaN(index)) return;
    const point =
      values.cells === undefined ? ranked(values.numbers, values.count, index) : (byValue(values)[index] ?? 0);
    into.hasPointTime = values.type === 'float';
    into.add(values.cell(point), point);
  });
}

/**
 * Selects the points with the highest or lowest values: up to `limit` in total, and at most one for each combination of
 * the given fields or tags. The result is sorted by time.
 */
export function extremes(limit: number, fieldsAndTags: readonly string[], direction: 'top' | 'bottom'): Aggregate {
  const sign = direction === 'top' ? -1 : 1;
  const order = (values: FieldValues, a: number, b: number): number =>
    sign * compareCells(values.cell(a), values.cell(b)) || compareTimes(values, a, b);
  const reduce: Reduce = (values, into) => {
    let points = Array.from({ length: values.count }, (_, index) => index);
    if (fieldsAndTags.length > 0) {
      const best = new Map<string, number>();
      for (const point of points) {
        const key = fieldsAndTags.map((name) => fieldOrTag(values, point, name)).join(',');
        const known = best.get(key);
        if (known === undefined || order(values, point, known) < 0) best.set(key, point);
      }
      points = [...best.values()];
    }
    points = points.sort((a, b) => order(values, a, b)).slice(0, Math.max(0, limit));
    points.sort((a, b) => compareTimes(values, a, b));
    for (const point of points) into.add(values.cell(point), point);
  };
  return { resultType: numbersOnly, isSelector: false, isEmptyOk: false, keepsPointTags: true, reduce };
}

function fieldOrTag(values: FieldValues, point: number, name: string): string {
  const rows = values.sourceOf(point);
  const row = values.rows[point] ?? 0;
  if (rows === undefined) return '';
  const column = fieldOf(rows, name);
  if (column !== undefined && isPresent(column, row)) return String(column.values[row]);
  return tagsAt(rows, row).get(name) ?? '';
}

/** Sums the values. Integer sums wrap around at 64 bits. */
function total(values: FieldValues): Cell {
  if (values.cells === undefined) {
    let sum = 0;
    for (let i = 0; i < values.count; i++) sum += values.numbers[i] ?? 0;
    if (values.type !== 'int' || Number.isSafeInteger(sum)) return sum;
  }
  let sum = 0n;
  for (let i = 0; i < values.count; i++) sum += BigInt(values.cell(i));
  return intFromBig(sum);
}

/** Adds two floats or two integers, depending on `type`. Integers wrap around at 64 bits. */
export function plus(type: ValueType, a: Cell, b: Cell): Cell {
  return type === 'float' ? Number(a) + Number(b) : addInt(a as Int, b as Int);
}

export function minus(type: ValueType, a: Cell, b: Cell): Cell {
  return type === 'float' ? Number(a) - Number(b) : subtractInt(a as Int, b as Int);
}

function difference(high: Cell, low: Cell): number {
  return typeof high === 'number' && typeof low === 'number' ? high - low : Number(minus('int', high, low));
}

function compareCells(a: Cell, b: Cell): number {
  if (typeof a === 'string' && typeof b === 'string') return byteOrder(a, b);
  return a < b ? -1 : a > b ? 1 : 0;
}

function compareTimes(values: FieldValues, a: number, b: number): number {
  return values.secondsOf(a) - values.secondsOf(b) || values.nanosOf(a) - values.nanosOf(b);
}

function isEarlier(values: FieldValues, a: number, b: number): boolean {
  return compareTimes(values, a, b) < 0;
}

function byValue(values: FieldValues): number[] {
  return Array.from({ length: values.count }, (_, index) => index).sort((a, b) =>
    compareCells(values.cell(a), values.cell(b)),
  );
}

let scratch = new Float64Array(64);

/** Index of the value that a stable sort would put at position `rank`. */
function ranked(numbers: Float64Array, count: number, rank: number): number {
  if (scratch.length < count) scratch = new Float64Array(2 * count);
  const sorted = count <= insertionLimit ? insertionSorted(numbers, count) : scratch.subarray(0, count);
  if (count > insertionLimit) {
    sorted.set(numbers.subarray(0, count));
    sorted.sort();
  }
  const wanted = sorted[rank] ?? 0;
  let before = rank;
  while (before > 0 && sorted[before - 1] === wanted) before--;
  for (let i = 0, equal = rank - before; i < count; i++) {
    if (numbers[i] === wanted && equal-- === 0) return i;
  }
  return 0;
}

const insertionLimit = 32;

function insertionSorted(numbers: Float64Array, count: number): Float64Array {
  const sorted = scratch;
  for (let i = 0; i < count; i++) {
    const value = numbers[i] ?? 0;
    let j = i - 1;
    while (j >= 0 && (sorted[j] ?? 0) > value) {
      sorted[j + 1] = sorted[j] ?? 0;
      j--;
    }
    sorted[j + 1] = value;
  }
  return sorted;
}
