/**
 * The columns of a short, sparse block have one or two values each. Arrays of their own would take several times the
 * memory of the rest, so columns without a common row share one array of values, and all share their masks.
 */
import type { FieldColumn, FieldType } from '../block.ts';

/** V8 keeps arrays of up to this many numbers on its own heap, where they cost a fraction of longer ones. */
export const sparseRows = 8;

/** The mask for each set of rows, which has a bit for each row. They are made when first needed. */
const masks: (Uint8Array | undefined)[] = [];

interface SharedValues {
  readonly type: FieldType;
  readonly values: Float64Array;
  /** A bit for each row that belongs to a column. */
  taken: number;
}

/** For the columns of one block, which has at most `sparseRows` rows. */
export class SharedColumns {
  private readonly shared: SharedValues[] = [];

  share(column: FieldColumn, rows: number): FieldColumn {
    const { type, values, present } = column;
    if (present === undefined) return column;

    let bits = 0;
    for (let row = 0; row < rows; row++) bits |= (present[row] ?? 0) << row;
    const mask = (masks[bits] ??= Uint8Array.from({ length: sparseRows }, (_, row) => (bits >> row) & 1));
    if (!(values instanceof Float64Array)) return { type, values, present: mask };

    const home = this.withRoom(type, bits);
    home.taken |= bits;
    for (let row = 0; row < rows; row++) if (present[row] === 1) home.values[row] = values[row] ?? 0;
    return { type, values: home.values, present: mask };
  }

  /** Types stay apart, so that even a row without a value holds a number of its column's type. */
  private withRoom(type: FieldType, bits: number): SharedValues {
    const { shared } = this;
    // A wide block would cost the square of its columns if all were tried.
    for (let i = Math.max(0, shared.length - 16); i < shared.length; i++) {
      const one = shared[i];
      if (one?.type === type && (one.taken & bits) === 0) return one;
    }
    const made = { type, values: new Float64Array(sparseRows), taken: 0 };
    shared.push(made);
    return made;
  }
}
