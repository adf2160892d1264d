import type { Cell, Column, ValueType } from './column.ts';

/**
 * The column for a lambda's results. It does not record which rows have a result, because `CompiledLambda.map` lists
 * those rows separately. Numbers are stored in a Float64Array until an integer exceeds 2^53, at which point the column
 * switches to a plain array.
 */
export class OutputColumn implements Column {
  readonly type: ValueType;
  values: Float64Array | Cell[];

  constructor(type: ValueType, rows: number) {
    this.type = type;
    const isNumeric = type === 'float' || type === 'int' || type === 'duration' || type === 'time';
    // Allocated at full length, because V8 turns an array that grows in large steps into a slow dictionary.
    this.values = isNumeric ? new Float64Array(rows) : new Array<Cell>(rows);
  }

  set(row: number, value: Cell): void {
    if (Array.isArray(this.values)) this.values[row] = value;
    else if (typeof value === 'number') this.values[row] = value;
    else this.widen()[row] = value;
  }

  /** Switches from the Float64Array to a plain array, which can also hold bigints, and returns that array. */
  widen(): Cell[] {
    if (Array.isArray(this.values)) return this.values;
    const cells: Cell[] = Array.from(this.values);
    this.values = cells;
    return cells;
  }
}
