import { timeNs } from '../../influx/block.ts';
import type { Block } from '../../influx/block.ts';
import type { TagSet } from '../../influx/tag-table.ts';
import type { Column } from '../../tick/lambda/column.ts';
import type { KeptPoint } from './kept-points.ts';

/** A named field. Lambdas can also create durations, a type that InfluxDB does not have. */
export interface RowField {
  readonly name: string;
  readonly column: Column;
}

/**
 * A block of points, one per row, as it passes from one node to the next. Its fields may include lambda results, and
 * each row has a group number from the run's `GroupTable`. A node processes only some of the rows: those listed in the
 * first `count` entries of a separate `selected` array.
 */
export interface Rows extends Omit<Block, 'fields'> {
  readonly fields: readonly RowField[];
  readonly groups: Uint32Array;
}

/** A subset of a block's rows, in order: the first `count` entries of `selected`. */
export interface RowSelection {
  readonly rows: Rows;
  readonly selected: Int32Array;
  readonly count: number;
}

let ascending = new Int32Array(8192).map((_, index) => index);
let zeros = new Uint32Array(8192);

/** Returns the indexes 0, 1, 2, … up to at least `length`, for selecting all rows. The array must not be modified. */
export function allRows(length: number): Int32Array {
  if (ascending.length < length) ascending = new Int32Array(2 * length).map((_, index) => index);
  return ascending;
}

export function wholeOf(rows: Rows): RowSelection {
  return { rows, selected: allRows(rows.length), count: rows.length };
}

export function pointsOf(parts: readonly RowSelection[]): KeptPoint[] {
  return parts.flatMap(({ rows, selected, count }) =>
    Array.from(selected.subarray(0, count), (row) => ({ rows, row })),
  );
}

/** Returns the numbers from `start` to `end - 1`. */
export function rowRange(start: number, end: number): Int32Array {
  return allRows(end).subarray(start, end);
}

/** Returns an array of zeros, because ungrouped rows have group number 0. The array must not be modified. */
export function noGroups(length: number): Uint32Array {
  if (zeros.length < length) zeros = new Uint32Array(2 * length);
  return zeros;
}

/**
 * A quick check for ungrouped rows. A true result is reliable, but a false result does not prove that the rows are
 * grouped.
 */
export function isUngrouped({ groups }: Rows): boolean {
  return groups === zeros;
}

/** Wraps a block as ungrouped `Rows`. */
export function ungrouped(block: Block): Rows {
  return copied(block, block, block.fields, noGroups(block.length));
}

export function withGroups(rows: Rows, groups: Uint32Array): Rows {
  return copied(rows, rows, rows.fields, groups);
}

export function withFields(rows: Rows, fields: readonly RowField[]): Rows {
  return copied(rows, rows, fields, rows.groups);
}

/** Adds a field after the others. It replaces any field with the same name. */
export function withField(rows: Rows, name: string, column: Column): Rows {
  return withFields(rows, [...rows.fields.filter((field) => field.name !== name), { name, column }]);
}

export function withTimes(rows: Rows, times: Pick<Rows, 'seconds' | 'nanos'>): Rows {
  return copied(rows, times, rows.fields, rows.groups);
}

/**
 * Copies the properties one by one, because spread syntax is much slower (microseconds per call) and creates objects
 * with different V8 hidden classes.
 */
function copied(
  block: Omit<Block, 'fields'>,
  { seconds, nanos }: Pick<Rows, 'seconds' | 'nanos'>,
  fields: readonly RowField[],
  groups: Uint32Array,
): Rows {
  const { database, retentionPolicy, name, length, tagTable, tagIds } = block;
  return { database, retentionPolicy, name, length, seconds, nanos, tagTable, tagIds, fields, groups };
}

export function tagsAt(rows: Pick<Rows, 'tagTable' | 'tagIds'>, row: number): TagSet {
  return rows.tagTable.at(rows.tagIds[row] ?? 0);
}

/** The row's timestamp in nanoseconds since 1970. */
export function timeNsAt(rows: Pick<Rows, 'seconds' | 'nanos'>, row: number): bigint {
  return timeNs(rows.seconds[row] ?? 0, rows.nanos[row] ?? 0);
}

export function fieldOf(rows: Rows, name: string): Column | undefined {
  return columnNamed(rows.fields, name);
}

export function columnNamed(fields: readonly RowField[], name: string): Column | undefined {
  for (let i = 0; i < fields.length; i++) {
    const field = fields[i];
    if (field !== undefined && field.name === name) return field.column;
  }
  return undefined;
}

export function isPresent(column: Column, row: number): boolean {
  return column.present === undefined || column.present[row] === 1;
}

/** Copies the selected rows into a new block, so that the old block can be freed. */
export function compacted(rows: Rows, selected: Int32Array, count: number): Rows {
  const seconds = new Float64Array(count);
  const nanos = new Int32Array(count);
  const tagIds = new Uint32Array(count);
  const groups = new Uint32Array(count);
  for (let i = 0; i < count; i++) {
    const row = selected[i] ?? 0;
    seconds[i] = rows.seconds[row] ?? 0;
    nanos[i] = rows.nanos[row] ?? 0;
    tagIds[i] = rows.tagIds[row] ?? 0;
    groups[i] = rows.groups[row] ?? 0;
  }
  const fields = rows.fields.map(({ name, column }) => ({ name, column: compactedColumn(column, selected, count) }));
  const { database, retentionPolicy, name, tagTable } = rows;
  return { database, retentionPolicy, name, length: count, seconds, nanos, tagTable, tagIds, fields, groups };
}

function compactedColumn(column: Column, selected: Int32Array, count: number): Column {
  const { type, values, present } = column;
  const chosen = present === undefined ? undefined : new Uint8Array(count);
  if (chosen !== undefined) for (let i = 0; i < count; i++) chosen[i] = present?.[selected[i] ?? 0] ?? 0;
  if (values instanceof Float64Array) {
    const numbers = new Float64Array(count);
    for (let i = 0; i < count; i++) numbers[i] = values[selected[i] ?? 0] ?? 0;
    return { type, values: numbers, present: chosen };
  }
  const cells = Array.from({ length: count }, (_, i) => values[selected[i] ?? 0] ?? 0);
  return { type, values: cells, present: chosen };
}

/** A row's time in seconds since 1970. It is accurate to a microsecond, and needs no bigint. */
export function timeAt({ seconds, nanos }: Rows, row: number): number {
  return (seconds[row] ?? 0) + (nanos[row] ?? 0) / 1e9;
}
