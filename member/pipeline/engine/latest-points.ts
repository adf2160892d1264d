import { grown } from '../../base/values/grown.ts';
import { remembered } from '../../base/values/remembered.ts';
import { float64s } from '../../base/values/short-arrays.ts';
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

/**
 * Stores, in columns, points that share the same measurement, field names and field types. All columns lie in one array,
 * one after the other, because points with ever new fields need many short-lived banks.
 */
class Bank {
  private readonly name: string;
  readonly tagTable: TagTable;
  private readonly fieldNames: readonly string[];
  private readonly types: readonly ValueType[];
  private readonly freed: number[] = [];
  private used = 0;
  private capacity = initialCapacity;
  /** What `rows` has returned since the last write. */
  private view: KeptRows | undefined;
  private seconds = new Float64Array(initialCapacity);
  private nanos = new Int32Array(initialCapacity);
  private tagIds = new Uint32Array(initialCapacity);
  private present: Uint8Array;
  private numbers: Float64Array;
  /** By column. Once a value comes from anything but a `Float64Array`, its column's values move here from `numbers`. */
  private readonly cells: (Cell[] | undefined)[] = [];

  constructor({ name, tagTable, fields }: Rows) {
    this.name = name;
    this.tagTable = tagTable;
    this.fieldNames = fields.map((field) => field.name);
    this.types = fields.map(({ column }) => column.type);
    this.present = new Uint8Array(fields.length * initialCapacity);
    this.numbers = float64s(fields.length * initialCapacity);
  }

  /** Whether it has grown, and is now empty. A small bank is worth keeping for the next such point. */
  get isWasted(): boolean {
    return this.freed.length === this.used && this.used > initialCapacity;
  }

  takes({ name, fields }: Rows): boolean {
    if (name !== this.name || fields.length !== this.types.length) return false;
    for (let i = 0; i < fields.length; i++) {
      const field = fields[i];
      if (field?.name !== this.fieldNames[i] || field?.column.type !== this.types[i]) return false;
    }
    return true;
  }

  take(): number {
    const place = this.freed.pop();
    if (place !== undefined) return place;
    if (this.used === this.capacity) this.grow();
    return this.used++;
  }

  free(place: number): void {
    this.freed.push(place);
    for (const cells of this.cells) if (cells !== undefined) cells[place] = 0;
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
    const { fields } = rows;
    for (let index = 0; index < fields.length; index++) {
      const field = fields[index];
      if (field !== undefined) this.writeCell(index, place, field.column, row);
    }
  }

  private writeCell(index: number, place: number, { values, present }: Column, row: number): void {
    const at = index * this.capacity + place;
    this.present[at] = present === undefined ? 1 : (present[row] ?? 0);

    const cells = index < this.cells.length ? this.cells[index] : undefined;
    if (cells !== undefined) cells[place] = values[row] ?? 0;
    else if (values instanceof Float64Array) this.numbers[at] = values[row] ?? 0;
    else this.moveToCells(index)[place] = values[row] ?? 0;
  }

  private moveToCells(index: number): Cell[] {
    const cells: Cell[] = Array.from(this.numbers.subarray(index * this.capacity, (index + 1) * this.capacity));
    this.cells[index] = cells;
    return cells;
  }

  rows(): KeptRows {
    const { name, tagTable, seconds, nanos, tagIds } = this;
    this.view ??= {
      name,
      tagTable,
      seconds,
      nanos,
      tagIds,
      fields: this.types.map((type, at) => this.field(type, at)),
    };
    return this.view;
  }

  private field(type: ValueType, index: number): RowField {
    const start = index * this.capacity;
    const end = start + this.capacity;
    const values = this.cells[index] ?? this.numbers.subarray(start, end);
    return { name: this.fieldNames[index] ?? '', column: { type, values, present: this.present.subarray(start, end) } };
  }

  private grow(): void {
    const { capacity: before, present, numbers } = this;
    const capacity = 2 * before;
    this.capacity = capacity;
    this.seconds = grown(this.seconds, capacity);
    this.nanos = grown(this.nanos, capacity);
    this.tagIds = grown(this.tagIds, capacity);
    this.present = new Uint8Array(2 * present.length);
    this.numbers = new Float64Array(2 * numbers.length);

    for (let start = 0; start < numbers.length; start += before) {
      this.present.set(present.subarray(start, start + before), 2 * start);
      this.numbers.set(numbers.subarray(start, start + before), 2 * start);
    }
    for (const cells of this.cells) {
      if (cells === undefined) continue;
      while (cells.length < capacity) cells.push(0);
    }
  }
}
