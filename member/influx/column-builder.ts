import { grown } from '../base/values/grown.ts';
import { float64s } from '../base/values/short-arrays.ts';
import type { FieldType, FieldValue } from './block.ts';

/**
 * Builds a column while its block is being read. Rows are written in ascending order, and a row may be written more
 * than once.
 */
export class ColumnBuilder<Type extends string = FieldType> {
  readonly type: Type;
  private readonly filler: FieldValue;
  /** Holds numeric values, as long as all integers are in the safe range. Undefined for strings and booleans. */
  private numbers: Float64Array | undefined;
  /** Holds strings or booleans. Also replaces `numbers` once an integer is outside the safe range. */
  private cells: FieldValue[] | undefined;
  /** While there is no `present` mask, rows 0 to `filled - 1` all have values. */
  private filled = 0;
  private present: Uint8Array | undefined;
  /** How often a row was marked in `present`. */
  private marked = 0;

  constructor(type: Type, capacity: number) {
    this.type = type;
    this.filler = type === 'string' ? '' : type === 'bool' ? false : 0;
    if (this.filler === 0) this.numbers = float64s(capacity);
    else this.cells = [];
  }

  /** The value must be a float or a safe integer. */
  setNumber(row: number, value: number): void {
    const numbers = this.numbers;
    if (numbers === undefined) {
      this.setCell(row, value);
      return;
    }
    numbers[row] = value;
    if (this.filled === row && this.present === undefined) this.filled = row + 1;
    else this.mark(row);
  }

  setBigint(row: number, value: bigint): void {
    if (this.numbers !== undefined) {
      this.cells = Array.from(this.numbers.subarray(0, row));
      this.numbers = undefined;
    }
    this.setCell(row, value);
  }

  setCell(row: number, value: FieldValue): void {
    const cells = this.cells ?? (this.cells = []);
    while (cells.length < row) cells.push(this.filler);
    cells[row] = value;
    if (this.filled === row && this.present === undefined) this.filled = row + 1;
    else this.mark(row);
  }

  grow(capacity: number): void {
    if (this.numbers !== undefined && this.numbers.length < capacity) this.numbers = grown(this.numbers, capacity);
    if (this.present !== undefined) this.present = grown(this.present, Math.max(capacity, this.present.length));
  }

  /** Returns the finished column for a block of `rows` rows, or undefined if no row has a value. */
  finish(rows: number): BuiltColumn<Type> | undefined {
    const firstRow = this.present === undefined ? (this.filled > 0 ? 0 : rows) : this.present.indexOf(1);
    if (firstRow < 0 || firstRow >= rows) return undefined;
    const values = this.numbers ?? this.cells ?? [];
    if (this.present === undefined && this.filled < rows) this.startPresent(rows);
    if (this.present !== undefined && this.present.length < rows) this.present = grown(this.present, rows);
    return this.present === undefined
      ? { type: this.type, values }
      : { type: this.type, values, present: this.present };
  }

  /** About how many rows have a value. A row that was written twice may count twice. */
  get valueCount(): number {
    return this.filled + this.marked;
  }

  /** Whether any earlier row has a value. */
  hasRowsBefore(row: number): boolean {
    if (this.present === undefined) return this.filled > 0 && row > 0;
    return this.present.subarray(0, row).includes(1);
  }

  private mark(row: number): void {
    if (this.present === undefined) {
      if (this.filled === row + 1) return;
      this.startPresent(this.numbers?.length ?? row + 1);
    }
    let present = this.present;
    if (present === undefined) return;
    if (present.length <= row) {
      present = grown(present, 2 * (row + 1));
      this.present = present;
    }
    present[row] = 1;
    this.marked++;
  }

  private startPresent(length: number): void {
    this.present = new Uint8Array(length);
    if (this.filled > 0) this.present.fill(1, 0, this.filled);
  }
}

export interface BuiltColumn<Type extends string> {
  readonly type: Type;
  readonly values: ArrayLike<FieldValue>;
  readonly present?: Uint8Array;
}
