/**
 * Turns stored points back into the stream that they once were. InfluxDB answers series by series, but a task needs all
 * series in the order of time. Rows are collected in columns, and then sorted without comparing them.
 */
import { byteOrder } from '../base/go/byte-order.ts';
import type { Block, Field, FieldType, FieldValue } from './block.ts';
import { TagTable } from './tag-table.ts';

export class PointColumn {
  type: FieldType = 'float';
  numbers: Float64Array;
  present: Uint8Array;
  /** The values that are not numbers, by row. */
  others = new Map<number, FieldValue>();

  constructor(capacity: number) {
    this.numbers = new Float64Array(capacity);
    this.present = new Uint8Array(capacity);
  }

  set(row: number, type: FieldType, value: FieldValue): void {
    this.type = type;
    this.present[row] = 1;
    if (typeof value === 'number') this.numbers[row] = value;
    else this.others.set(row, value);
  }
}

/** Collects one piece of a measurement's points at a time. Its arrays are reused for the next piece. */
export class PointColumns {
  readonly tagTable = new TagTable();
  length = 0;
  seconds = new Float64Array(0);
  nanos = new Int32Array(0);
  tagIds = new Uint32Array(0);
  private readonly columns = new Map<string, PointColumn>();

  /** InfluxDB gives an empty value for a tag that a series doesn't have. */
  seriesId(tags: Readonly<Record<string, string>>): number {
    const keys = Object.keys(tags)
      .filter((key) => tags[key] !== '')
      .sort(byteOrder);
    return this.tagTable.number(
      keys,
      keys.map((key) => tags[key] ?? ''),
    );
  }

  column(name: string): PointColumn {
    const column = this.columns.get(name) ?? new PointColumn(this.seconds.length);
    this.columns.set(name, column);
    return column;
  }

  /** Adds empty rows for a series, and returns the first of them. */
  addRows(count: number, seriesId: number): number {
    const first = this.length;
    this.length += count;
    if (this.length > this.seconds.length) this.grow(2 * this.length);
    this.tagIds.fill(seriesId, first, this.length);
    return first;
  }

  /** Returns the rows in the order of time, and forgets them. Rows with the same time stay in the order of series. */
  take(place: Pick<Block, 'database' | 'retentionPolicy' | 'name'>): Block {
    const { length, tagTable } = this;
    const order = this.timeOrder();
    const fields = [...this.columns].flatMap(([name, column]) => fieldOf(name, column, order));
    const [seconds, nanos, tagIds] = [new Float64Array(length), new Int32Array(length), new Uint32Array(length)];
    for (let i = 0; i < length; i++) {
      const row = order[i] ?? 0;
      seconds[i] = this.seconds[row] ?? 0;
      nanos[i] = this.nanos[row] ?? 0;
      tagIds[i] = this.tagIds[row] ?? 0;
    }
    for (const { present, others } of this.columns.values()) {
      present.fill(0, 0, length);
      others.clear();
    }
    this.length = 0;
    return { ...place, length, seconds, nanos, tagTable, tagIds, fields };
  }

  /** A radix sort. A piece is at most a day long, so the seconds take one pass. */
  private timeOrder(): Int32Array {
    const { length, seconds, nanos } = this;
    let order: Int32Array = new Int32Array(length);
    const keys = new Int32Array(length);
    let [first, last, fractions] = [Infinity, -Infinity, 0];
    for (let row = 0; row < length; row++) {
      const second = seconds[row] ?? 0;
      order[row] = row;
      if (second < first) first = second;
      if (second > last) last = second;
      fractions |= nanos[row] ?? 0;
    }
    for (const shift of fractions === 0 ? [] : [0, 15]) {
      for (let row = 0; row < length; row++) keys[row] = ((nanos[row] ?? 0) >> shift) & 0x7fff;
      order = sortedByKey(order, keys, 0x8000);
    }
    for (let row = 0; row < length; row++) keys[row] = (seconds[row] ?? 0) - first;
    return length === 0 ? order : sortedByKey(order, keys, last - first + 1);
  }

  private grow(capacity: number): void {
    this.seconds = copied(this.seconds, new Float64Array(capacity));
    this.nanos = copied(this.nanos, new Int32Array(capacity));
    this.tagIds = copied(this.tagIds, new Uint32Array(capacity));
    for (const column of this.columns.values()) {
      column.numbers = copied(column.numbers, new Float64Array(capacity));
      column.present = copied(column.present, new Uint8Array(capacity));
    }
  }
}

function copied<A extends { set(from: ArrayLike<number>): void }>(from: ArrayLike<number>, into: A): A {
  into.set(from);
  return into;
}

/** A stable counting sort. Every key is below `limit`. */
function sortedByKey(order: Int32Array, keys: Int32Array, limit: number): Int32Array {
  const starts = new Int32Array(limit + 1);
  for (let i = 0; i < keys.length; i++) {
    const next = (keys[i] ?? 0) + 1;
    starts[next] = (starts[next] ?? 0) + 1;
  }
  for (let key = 1; key < limit; key++) starts[key] = (starts[key] ?? 0) + (starts[key - 1] ?? 0);
  const sorted = new Int32Array(order.length);
  for (let i = 0; i < order.length; i++) {
    const row = order[i] ?? 0;
    const key = keys[row] ?? 0;
    const at = starts[key] ?? 0;
    sorted[at] = row;
    starts[key] = at + 1;
  }
  return sorted;
}

function fieldOf(name: string, { type, numbers, present, others }: PointColumn, order: Int32Array): readonly Field[] {
  const used = present.subarray(0, order.length);
  if (!used.includes(1)) return [];
  const sorted = new Float64Array(order.length);
  for (let i = 0; i < order.length; i++) sorted[i] = numbers[order[i] ?? 0] ?? 0;
  const empty = type === 'string' ? '' : type === 'bool' ? false : undefined;
  const values = others.size === 0 ? sorted : Array.from(order, (row, i) => others.get(row) ?? empty ?? sorted[i] ?? 0);
  const mask = used.includes(0) ? { present: Uint8Array.from(order, (row) => present[row] ?? 0) } : {};
  return [{ name, column: { type, values, ...mask } }];
}
