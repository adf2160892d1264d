import { grown } from '../../base/values/grown.ts';
import { float64s, int32s, uint32s } from '../../base/values/short-arrays.ts';
import { spend } from '../../base/cores/work.ts';
import { leastDensity } from '../../influx/block.ts';
import { ColumnBuilder } from '../../influx/column-builder.ts';
import type { TagTable } from '../../influx/tag-table.ts';
import type { Cell, Column, ValueType } from '../../tick/lambda/column.ts';
import { isPresent } from './rows.ts';
import type { RowField, Rows } from './rows.ts';

const initialCapacity = 16;
/** The cost of a new column and of each cell, counted against the work limit (see `spend` in base/cores/work.ts). */
const columnWork = 3_000;
const cellWork = 50;
/** A row with more fields than this no longer fits the processor's cache, so each of its cells costs more. */
const wideRow = 512;
const wideRowFactor = 6;

/**
 * Builds a block row by row. A row is rejected if its measurement, tag table or any field type differs from the
 * block's. The caller must then finish the block and start a new one.
 */
export class RowsBuilder {
  length = 0;
  readonly name: string;
  readonly database: string;
  readonly retentionPolicy: string;
  readonly tagTable: TagTable;
  private capacity: number;
  private valueCount = 0;
  private seconds: Float64Array;
  private nanos: Int32Array;
  private tagIds: Uint32Array;
  private groups: Uint32Array;
  private readonly columns = new Map<string, ColumnBuilder<ValueType>>();

  constructor(like: Pick<Rows, 'name' | 'database' | 'retentionPolicy' | 'tagTable'>, capacity = initialCapacity) {
    this.name = like.name;
    this.database = like.database;
    this.retentionPolicy = like.retentionPolicy;
    this.tagTable = like.tagTable;
    this.capacity = Math.max(1, capacity);
    this.seconds = float64s(this.capacity);
    this.nanos = int32s(this.capacity);
    this.tagIds = uint32s(this.capacity);
    this.groups = uint32s(this.capacity);
  }

  /** Whether its rows have so few fields in common that further rows belong in a new block. */
  get isSparse(): boolean {
    return this.valueCount < leastDensity * this.length * this.columns.size;
  }

  /**
   * Sets a field of the next row. Call `addRow` to finish that row. Returns false if this field has a different type in
   * earlier rows.
   */
  setField(name: string, type: ValueType, value: Cell): boolean {
    let column = this.columns.get(name);
    if (column === undefined || (column.type !== type && !column.hasRowsBefore(this.length))) {
      spend(columnWork);
      column = new ColumnBuilder<ValueType>(type, this.capacity);
      this.columns.set(name, column);
    } else if (column.type !== type) return false;
    this.valueCount++;
    if (typeof value === 'number') column.setNumber(this.length, value);
    else if (typeof value === 'bigint') column.setBigint(this.length, value);
    else column.setCell(this.length, value);
    return true;
  }

  addRow(seconds: number, nanos: number, tagId: number, group: number): void {
    const { size } = this.columns;
    spend(cellWork * (1 + size) * (size > wideRow ? wideRowFactor : 1));
    const row = this.length;
    this.seconds[row] = seconds;
    this.nanos[row] = nanos;
    this.tagIds[row] = tagId;
    this.groups[row] = group;
    this.length = row + 1;
    if (this.length === this.capacity) this.grow();
  }

  /**
   * Appends a copy of a row and assigns it to `group`. If the row's measurement, tag table or field types differ from
   * this builder's, adds nothing and returns false.
   */
  copyRow(rows: Rows, row: number, group: number): boolean {
    if (rows.name !== this.name || rows.tagTable !== this.tagTable) return false;
    for (const { name, column } of rows.fields) {
      if (isPresent(column, row) && !this.setField(name, column.type, column.values[row] ?? 0)) return false;
    }
    this.addRow(rows.seconds[row] ?? 0, rows.nanos[row] ?? 0, rows.tagIds[row] ?? 0, group);
    return true;
  }

  /**
   * Whether this builder can accept all rows of the given block, judging by the block's measurement, database,
   * retention policy, tag table and fields.
   */
  takes({ name, database, retentionPolicy, tagTable, fields }: Rows): boolean {
    if (name !== this.name || tagTable !== this.tagTable) return false;
    if (database !== this.database || retentionPolicy !== this.retentionPolicy) return false;
    return fields.every((field) => (this.columns.get(field.name)?.type ?? field.column.type) === field.column.type);
  }

  finish(): Rows {
    const fields: RowField[] = [];
    for (const [name, builder] of this.columns) {
      const column: Column | undefined = builder.finish(this.length);
      if (column !== undefined) fields.push({ name, column });
    }
    const { name, database, retentionPolicy, tagTable, length, seconds, nanos, tagIds, groups } = this;
    return { name, database, retentionPolicy, tagTable, length, seconds, nanos, tagIds, groups, fields };
  }

  private grow(): void {
    this.capacity *= 2;
    this.seconds = grown(this.seconds, this.capacity);
    this.nanos = grown(this.nanos, this.capacity);
    this.tagIds = grown(this.tagIds, this.capacity);
    this.groups = grown(this.groups, this.capacity);
    for (const column of this.columns.values()) column.grow(this.capacity);
  }
}
