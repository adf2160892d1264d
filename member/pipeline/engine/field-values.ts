import { grown } from '../../base/values/grown.ts';
import type { Cell, Column, ValueType } from '../../tick/lambda/column.ts';
import type { KeptPoint } from './kept-points.ts';
import { rowsBytes, type TagTables } from './retained-bytes.ts';
import type { Rows } from './rows.ts';

/**
 * A `blocks` array with at most this many entries is reused for the next batch, so that it doesn't have to grow again.
 * A longer array is discarded to free its memory.
 */
const keptBlocks = 64;

/**
 * Collects the values of one field in a batch, for an aggregate function. The first value determines the type. Points
 * that lack the field or have a different type are counted as errors and skipped. The object is reused for each batch.
 */
export class FieldValues {
  type: ValueType = 'missing';
  /** Number of values. */
  count = 0;
  /** Points that lack the field are counted separately before and after the first point that has it. */
  missingBefore = 0;
  missingAfter = 0;
  /**
   * The types of the skipped points. `refused` contains types that the aggregate does not accept. `mistyped` contains
   * types that differ from the first value's type.
   */
  readonly refused: ValueType[] = [];
  readonly mistyped: ValueType[] = [];
  /** The values, as long as all of them are numbers. */
  numbers: Float64Array;
  /**
   * The values, if they can't be stored in `numbers` because they are strings or booleans, or because an integer is too
   * large for a JavaScript number. Otherwise undefined.
   */
  cells: Cell[] | undefined;
  /** For each value, the index of its row in the block. */
  rows: Int32Array;

  /** For each value, the index of its block in `blocks`. Consecutive values usually come from the same block. */
  private blockOf: Int32Array;
  private blocks: (Rows | undefined)[] = [];
  private blockCount = 0;
  /** The column that the last value came from. `columnNumbers` holds the column's values if they are all numbers. */
  private column: Column | undefined;
  private columnNumbers: Float64Array | undefined;
  private readonly accepts: (type: ValueType) => boolean;

  constructor(accepts: (type: ValueType) => boolean, capacity = 64) {
    this.accepts = accepts;
    this.numbers = new Float64Array(capacity);
    this.rows = new Int32Array(capacity);
    this.blockOf = new Int32Array(capacity);
  }

  reset(): void {
    this.type = 'missing';
    this.count = 0;
    this.forgetLeftOut();
    this.cells = undefined;
  }

  /** Number of skipped points. */
  get leftOut(): number {
    return this.missingBefore + this.missingAfter + this.refused.length + this.mistyped.length;
  }

  /** Estimates the values' share of the blocks that they keep alive. */
  bufferedBytes(tables: TagTables): number {
    const [rows] = this.blocks;
    if (rows === undefined || this.count === 0) return 0;
    return (rowsBytes(rows, tables) * this.count) / rows.length;
  }

  /** Clears the record of skipped points. Call this once they have been counted. */
  forgetLeftOut(): void {
    this.missingBefore = 0;
    this.missingAfter = 0;
    // Assigning to `length` has a cost even if the array is already empty.
    if (this.refused.length > 0) this.refused.length = 0;
    if (this.mistyped.length > 0) this.mistyped.length = 0;
  }

  addMissing(): void {
    if (this.type === 'missing') this.missingBefore++;
    else this.missingAfter++;
  }

  /**
   * Adds the column's value for this row. The row must have a value. The caller passes the column rather than the
   * value, because V8 would allocate an object for a number passed as an argument.
   */
  add(column: Column, source: Rows, row: number): void {
    if (this.type !== column.type && !this.beginsWith(column.type)) return;
    if (this.column !== column) this.open(column);
    const index = this.count++;
    if (index === this.rows.length) this.grow();
    this.setSource(index, source, row);
    if (this.columnNumbers !== undefined && this.cells === undefined) {
      this.numbers[index] = this.columnNumbers[row] ?? 0;
      return;
    }
    this.addCell(index, column.values[row] ?? 0);
  }

  cell(index: number): Cell {
    return this.cells === undefined ? (this.numbers[index] ?? 0) : (this.cells[index] ?? 0);
  }

  /** The block that contains a value's point. Undefined if there is no such value. */
  sourceOf(index: number): Rows | undefined {
    return index < 0 || index >= this.count ? undefined : this.blocks[this.blockOf[index] ?? 0];
  }

  secondsOf(index: number): number {
    return this.sourceOf(index)?.seconds[this.rows[index] ?? 0] ?? 0;
  }

  nanosOf(index: number): number {
    return this.sourceOf(index)?.nanos[this.rows[index] ?? 0] ?? 0;
  }

  /**
   * Returns the points that the stored values came from. To free the blocks that these points are in, copy the points
   * into new blocks with `rehouse`, then pass them to `moveTo`.
   */
  points(): KeptPoint[] {
    const points: KeptPoint[] = [];
    for (let index = 0; index < this.count; index++) {
      const rows = this.sourceOf(index);
      if (rows !== undefined) points.push({ rows, row: this.rows[index] ?? 0 });
    }
    return points;
  }

  moveTo(points: readonly KeptPoint[]): void {
    this.forgetBlocks();
    for (const [index, { rows, row }] of points.entries()) this.setSource(index, rows, row);
  }

  /** Releases the values and the rows they came from. */
  release(): void {
    this.forgetBlocks();
    this.reset();
  }

  private beginsWith(type: ValueType): boolean {
    if (this.type !== 'missing') {
      this.mistyped.push(type);
      return false;
    }
    if (!this.accepts(type)) {
      this.refused.push(type);
      return false;
    }
    this.type = type;
    return true;
  }

  private open(column: Column): void {
    this.column = column;
    this.columnNumbers = column.values instanceof Float64Array ? column.values : undefined;
  }

  private addCell(index: number, value: Cell): void {
    if (this.cells === undefined) {
      if (typeof value === 'number') {
        this.numbers[index] = value;
        return;
      }
      this.cells = Array.from(this.numbers.subarray(0, index));
    }
    this.cells[index] = value;
  }

  private setSource(index: number, source: Rows, row: number): void {
    if (this.blockCount === 0 || this.blocks[this.blockCount - 1] !== source) this.blocks[this.blockCount++] = source;
    this.blockOf[index] = this.blockCount - 1;
    this.rows[index] = row;
  }

  private forgetBlocks(): void {
    if (this.blockCount > keptBlocks) this.blocks = [];
    else for (let i = 0; i < this.blockCount; i++) this.blocks[i] = undefined;
    this.blockCount = 0;
    this.column = undefined;
    this.columnNumbers = undefined;
  }

  private grow(): void {
    const length = 2 * this.numbers.length;
    this.numbers = grown(this.numbers, length);
    this.rows = grown(this.rows, length);
    this.blockOf = grown(this.blockOf, length);
  }
}
