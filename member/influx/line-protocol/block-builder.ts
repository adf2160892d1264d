import { assert } from '../../base/errors/assert.ts';
import { grown } from '../../base/values/grown.ts';
import type { Block, Field, FieldType } from '../block.ts';
import { ColumnBuilder } from '../column-builder.ts';
import type { TagTable } from '../tag-table.ts';
import { costs, type Allowance } from './allowance.ts';
import type { Measurement } from './measurement.ts';

/** Maximum number of rows in one block. A longer body is split into several blocks. */
export const maxBlockRows = 8192;
/** Maximum number of cells (rows times columns) in a block. A block with many columns has fewer rows. */
const maxCells = 1_000_000;
const minCapacity = 2;
const bytesPerCell = 8;
const bytesPerRow = 16;

/**
 * Collects one measurement's rows from a request body until the block is full, a field's type changes, or the body
 * ends.
 */
export class BlockBuilder {
  readonly measurement: Measurement;
  /** The block's index among the blocks parsed from the same request body. */
  readonly index: number;
  rows = 0;
  /** The block is full when it has this many rows. */
  limit = maxBlockRows;
  private readonly allowance: Allowance;
  /** The columns, indexed by each field's position in the measurement. */
  private readonly columns: (ColumnBuilder | undefined)[];
  private columnCount = 0;
  private capacity: number;
  private seconds: Float64Array;
  private nanos: Int32Array;
  private tagIds: Uint32Array;

  constructor(measurement: Measurement, index: number, rows: number, allowance: Allowance) {
    const capacity = Math.max(
      minCapacity,
      Math.min(rows, maxBlockRows, maxCells / (measurement.fields.length + 1)) | 0,
    );
    allowance.take(costs.block + capacity * bytesPerRow + measurement.fields.length * bytesPerCell);
    this.columns = new Array<ColumnBuilder | undefined>(measurement.fields.length);
    this.measurement = measurement;
    this.index = index;
    this.capacity = capacity;
    this.allowance = allowance;
    this.seconds = new Float64Array(capacity);
    this.nanos = new Int32Array(capacity);
    this.tagIds = new Uint32Array(capacity);
  }

  /**
   * Returns the column in which to store a field of the current row. Returns undefined if the field has a different
   * type in earlier rows, or if there is no room for another column. In that case, the block must end before this row.
   */
  column(field: number, type: FieldType): ColumnBuilder | undefined {
    const known = this.columns[field];
    if (known !== undefined && known.type === type) return known;
    if (known !== undefined && known.hasRowsBefore(this.rows)) return undefined;
    if (known === undefined) {
      while (this.capacity > minCapacity && this.capacity * (this.columnCount + 1) > maxCells) {
        if (this.rows > 0) return undefined;
        this.capacity = this.capacity >> 1;
      }
      this.columnCount++;
    }
    this.allowance.take(costs.column + this.capacity * bytesPerCell);
    const made = new ColumnBuilder(type, this.capacity);
    this.columns[field] = made;
    return made;
  }

  /** Finishes the row once its fields have been set. */
  endRow(tagId: number, seconds: number, nanos: number): void {
    const row = this.rows;
    this.seconds[row] = seconds;
    this.nanos[row] = nanos;
    this.tagIds[row] = tagId;
    this.rows = row + 1;
    if (this.rows === this.capacity) this.grow();
  }

  finish(database: string, retentionPolicy: string, tagTable: TagTable): Block {
    assert(this.rows > 0, 'a block must have at least one row');
    const fields: Field[] = [];
    for (let index = 0; index < this.columns.length; index++) {
      const column = this.columns[index]?.finish(this.rows);
      const known = this.measurement.fields[index];
      if (column !== undefined && known !== undefined) fields.push({ name: known.name, column });
    }
    return {
      database,
      retentionPolicy,
      name: this.measurement.name,
      length: this.rows,
      seconds: this.seconds,
      nanos: this.nanos,
      tagTable,
      tagIds: this.tagIds,
      fields,
    };
  }

  private grow(): void {
    if (2 * this.capacity * this.columnCount > maxCells) {
      this.limit = this.rows;
      return;
    }
    this.capacity *= 2;
    this.allowance.take(this.capacity * (bytesPerRow + this.columnCount * bytesPerCell));
    this.seconds = grown(this.seconds, this.capacity);
    this.nanos = grown(this.nanos, this.capacity);
    this.tagIds = grown(this.tagIds, this.capacity);
    for (const column of this.columns) column?.grow(this.capacity);
  }
}
