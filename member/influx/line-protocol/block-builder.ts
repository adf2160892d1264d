import { assert } from '../../base/errors/assert.ts';
import { grown } from '../../base/values/grown.ts';
import { float64s, int32s, uint32s } from '../../base/values/short-arrays.ts';
import { leastDensity, type Block, type Field, type FieldType } from '../block.ts';
import { ColumnBuilder } from '../column-builder.ts';
import type { TagTable } from '../tag-table.ts';
import { costs, type Allowance } from './allowance.ts';
import type { Measurement } from './measurement.ts';
import { SharedColumns, sparseRows } from './shared-columns.ts';

/** Maximum number of rows in one block. A longer body is split into several blocks. */
export const maxBlockRows = 8192;
/** Maximum number of cells (rows times columns) in a block. A block with many columns has fewer rows. */
const maxCells = 1_000_000;
const minCapacity = 2;
export const bytesPerCell = 8;
const bytesPerRow = 16;

const firstReviewRows = 32;
/** After a sparse block, those of the same body must be this dense to grow. */
const regainedDensity = 1 / 2;

/** What the blocks of one measurement in one body share. */
export interface BlockSource {
  readonly measurement: Measurement;
  /** The columns of the block that is being built, by each field's position in the measurement. */
  readonly columns: (ColumnBuilder | undefined)[];
  /** True once its rows have had so few fields in common that long columns would be almost empty. */
  isSparse: boolean;
}

/**
 * Collects one measurement's rows from a request body until the block is full or too sparse, a field's type changes, or
 * the body ends.
 */
export class BlockBuilder {
  readonly measurement: Measurement;
  /** The block's index among the blocks parsed from the same request body. */
  readonly index: number;
  rows = 0;
  /** The block is full when it has this many rows. */
  limit = maxBlockRows;
  private readonly source: BlockSource;
  private readonly allowance: Allowance;
  private readonly columns: (ColumnBuilder | undefined)[];
  /** The positions in `columns` that this block uses. */
  private readonly used: number[] = [];
  private isUsedInOrder = true;
  private capacity: number;
  /** With this many rows, the density is checked next. */
  private reviewRows: number;
  private seconds: Float64Array;
  private nanos: Int32Array;
  private tagIds: Uint32Array;

  constructor(source: BlockSource, index: number, rows: number, allowance: Allowance) {
    const { measurement, isSparse } = source;
    const expected = Math.min(rows, maxBlockRows, maxCells / (measurement.fields.length + 1)) | 0;
    const capacity = isSparse ? sparseRows : Math.max(minCapacity, expected);
    allowance.take(costs.block + capacity * bytesPerRow);
    this.source = source;
    this.columns = source.columns;
    this.measurement = measurement;
    this.index = index;
    this.capacity = capacity;
    this.reviewRows = isSparse ? sparseRows : firstReviewRows;
    this.allowance = allowance;
    this.seconds = float64s(capacity);
    this.nanos = int32s(capacity);
    this.tagIds = uint32s(capacity);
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
      while (this.capacity > minCapacity && this.capacity * (this.used.length + 1) > maxCells) {
        if (this.rows > 0) return undefined;
        this.capacity = this.capacity >> 1;
      }
      this.isUsedInOrder &&= field > (this.used.at(-1) ?? -1);
      this.used.push(field);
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
    if (this.rows === this.reviewRows) this.review();
    if (this.rows === this.capacity && this.rows < this.limit) this.grow();
  }

  finish(database: string, retentionPolicy: string, tagTable: TagTable): Block {
    assert(this.rows > 0, 'a block must have at least one row');
    const fields: Field[] = [];
    const shared = this.source.isSparse && this.rows <= sparseRows ? new SharedColumns() : undefined;
    if (!this.isUsedInOrder) this.used.sort((a, b) => a - b);
    for (const index of this.used) {
      const column = this.columns[index]?.finish(this.rows);
      const known = this.measurement.fields[index];
      if (column === undefined || known === undefined) continue;
      fields.push({ name: known.name, column: shared?.share(column, this.rows) ?? column });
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

  /** Call this when the block has ended, with or without rows, so that the next one can use `columns`. */
  release(): void {
    for (const index of this.used) this.columns[index] = undefined;
  }

  private review(): void {
    const { source, rows, used } = this;
    let values = 0;
    for (const index of used) values += this.columns[index]?.valueCount ?? 0;

    const density = values / (rows * used.length);
    if (density >= (source.isSparse ? regainedDensity : leastDensity)) {
      this.reviewRows = 2 * rows;
      return;
    }
    source.isSparse = true;
    this.limit = rows;
  }

  private grow(): void {
    if (2 * this.capacity * this.used.length > maxCells) {
      this.limit = this.rows;
      return;
    }
    this.capacity *= 2;
    this.allowance.take(this.capacity * (bytesPerRow + this.used.length * bytesPerCell));
    this.seconds = grown(this.seconds, this.capacity);
    this.nanos = grown(this.nanos, this.capacity);
    this.tagIds = grown(this.tagIds, this.capacity);
    for (const index of this.used) this.columns[index]?.grow(this.capacity);
  }
}
