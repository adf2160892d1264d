import { grown } from '../../base/values/grown.ts';
import { remembered } from '../../base/values/remembered.ts';
import type { TagTable } from '../../influx/tag-table.ts';
import type { Cell, Column, ValueType } from '../../tick/lambda/column.ts';
import type { KeptRows } from './result-rows.ts';
import type { RowField, Rows } from './rows.ts';

/** V8 keeps arrays of up to this many numbers on its own heap, where they are cheap. */
const initialCapacity = 8;
/** Only so many of a table's banks are tried for new rows, so that ever new fields don't slow the search. */
const recentBanks = 8;

/**
 * Keeps the latest point of each group. Points are copied out of their block into this class's own columns, where each
 * point overwrites the group's previous one. This avoids allocating objects, and avoids keeping a whole block in memory
 * for just a few rows.
 */
export class LatestPoints {
  /** The banks of each table that were used last, the latest first. It is weak, because the parser discards its tables. */
  private readonly banks = new WeakMap<TagTable, Bank[]>();
  /** Indexed by group number. */
  private readonly bankOf: (Bank | undefined)[] = [];
  /** Each group's row within its bank, indexed by group number. */
  private places = new Int32Array(64);

  /** Stores one row for each of these groups. `rowOf[group]` is the row's index. Each group may appear only once. */
  put(rows: Rows, rowOf: Int32Array, groups: Int32Array, count: number): void {
    if (count === 0) return;
    const bank = this.bankFor(rows);
    for (let i = 0; i < count; i++) {
      const group = groups[i] ?? 0;
      if (this.bankOf[group] !== bank) this.move(group, bank);
    }
    bank.write(rows, rowOf, groups, count, this.places);
  }

  /** Returns the group's point as a block and a row index. The block is valid only until the next `put`. */
  at(group: number): { readonly rows: KeptRows; readonly row: number } | undefined {
    const bank = this.bankOf[group];
    return bank === undefined ? undefined : { rows: bank.rows(), row: this.places[group] ?? 0 };
  }

  delete(group: number): void {
    const bank = this.bankOf[group];
    if (bank === undefined) return;
    this.bankOf[group] = undefined;
    bank.free(this.places[group] ?? 0);
    if (!bank.isWasted) return;
    const others = this.banks.get(bank.tagTable)?.filter((other) => other !== bank);
    this.banks.set(bank.tagTable, others ?? []);
  }

  private move(group: number, bank: Bank): void {
    const place = bank.take();
    this.delete(group);
    while (this.bankOf.length <= group) this.bankOf.push(undefined);
    this.bankOf[group] = bank;
    if (this.places.length <= group) this.places = grown(this.places, 2 * group);
    this.places[group] = place;
  }

  /**
   * Returns the `Bank` that stores points with the same fields as these rows, creating it if necessary. The most
   * recently used bank is checked first.
   */
  private bankFor(rows: Rows): Bank {
    const banks = remembered(this.banks, rows.tagTable, () => []);
    const index = banks.findIndex((bank) => bank.takes(rows));
    const bank = banks[index] ?? new Bank(rows);
    if (index === 0) return bank;

    if (index > 0) banks.splice(index, 1);
    if (banks.unshift(bank) > recentBanks) banks.pop();
    return bank;
  }
}

/** Stores, in columns, points that share the same measurement, field names and field types. */
class Bank {
  private readonly name: string;
  readonly tagTable: TagTable;
  private readonly columns: readonly LatestColumn[];
  private readonly freed: number[] = [];
  private used = 0;
  /** What `rows` has returned since the last write. */
  private view: KeptRows | undefined;
  private seconds = new Float64Array(initialCapacity);
  private nanos = new Int32Array(initialCapacity);
  private tagIds = new Uint32Array(initialCapacity);

  constructor(like: Rows) {
    this.name = like.name;
    this.tagTable = like.tagTable;
    this.columns = like.fields.map(({ name, column }) => new LatestColumn(name, column.type));
  }

  /** Whether it has grown, and is now empty. A small bank is worth keeping for the next such point. */
  get isWasted(): boolean {
    return this.freed.length === this.used && this.used > initialCapacity;
  }

  takes({ name, fields }: Rows): boolean {
    if (name !== this.name || fields.length !== this.columns.length) return false;
    for (let i = 0; i < fields.length; i++) {
      const field = fields[i];
      const own = this.columns[i];
      if (field?.name !== own?.name || field?.column.type !== own?.type) return false;
    }
    return true;
  }

  take(): number {
    const place = this.freed.pop();
    if (place !== undefined) return place;
    if (this.used === this.seconds.length) this.grow();
    return this.used++;
  }

  free(place: number): void {
    this.freed.push(place);
    for (const column of this.columns) column.clear(place);
  }

  write(rows: Rows, rowOf: Int32Array, groups: Int32Array, count: number, places: Int32Array): void {
    this.view = undefined;
    for (let i = 0; i < count; i++) {
      const group = groups[i] ?? 0;
      this.writeRow(places[group] ?? 0, rows, rowOf[group] ?? 0);
    }
  }

  private writeRow(place: number, rows: Rows, row: number): void {
    this.seconds[place] = rows.seconds[row] ?? 0;
    this.nanos[place] = rows.nanos[row] ?? 0;
    this.tagIds[place] = rows.tagIds[row] ?? 0;
    const { columns } = this;
    const { fields } = rows;
    for (let i = 0; i < columns.length; i++) {
      const from = fields[i];
      if (from !== undefined) columns[i]?.write(place, from.column, row);
    }
  }

  rows(): KeptRows {
    const { name, tagTable, seconds, nanos, tagIds } = this;
    this.view ??= { name, tagTable, seconds, nanos, tagIds, fields: this.columns.map((column) => column.field()) };
    return this.view;
  }

  private grow(): void {
    const capacity = 2 * this.seconds.length;
    this.seconds = grown(this.seconds, capacity);
    this.nanos = grown(this.nanos, capacity);
    this.tagIds = grown(this.tagIds, capacity);
    for (const column of this.columns) column.grow(capacity);
  }
}

class LatestColumn {
  readonly name: string;
  readonly type: ValueType;
  private present = new Uint8Array(initialCapacity);
  /**
   * Holds the values as long as they all come from `Float64Array` columns. Once a value comes from another kind of
   * column, all values move to `cells`.
   */
  private numbers: Float64Array | undefined = new Float64Array(initialCapacity);
  private cells: Cell[] = [];

  constructor(name: string, type: ValueType) {
    this.name = name;
    this.type = type;
  }

  write(place: number, from: Column, row: number): void {
    const { values, present } = from;
    const { numbers } = this;
    this.present[place] = present === undefined ? 1 : (present[row] ?? 0);
    if (numbers === undefined) this.cells[place] = values[row] ?? 0;
    else if (values instanceof Float64Array) numbers[place] = values[row] ?? 0;
    else this.asCells(numbers)[place] = values[row] ?? 0;
  }

  clear(place: number): void {
    this.present[place] = 0;
    if (this.numbers === undefined) this.cells[place] = 0;
  }

  field(): RowField {
    const { name, type, present } = this;
    return { name, column: { type, values: this.numbers ?? this.cells, present } };
  }

  grow(capacity: number): void {
    this.present = grown(this.present, capacity);
    if (this.numbers !== undefined) this.numbers = grown(this.numbers, capacity);
    else while (this.cells.length < capacity) this.cells.push(0);
  }

  private asCells(numbers: Float64Array): Cell[] {
    this.cells = Array.from(numbers);
    this.numbers = undefined;
    return this.cells;
  }
}
