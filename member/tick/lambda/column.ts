/**
 * What a lambda reads and writes: columns of one block of rows. The pipeline's blocks have the same layout, so a
 * compiled lambda reads them without copying.
 *
 * Integers are 64-bit. Safe integers are stored as numbers, all others as bigints. Every operation returns this form
 * and wraps around at 64 bits, as Go does. Times (nanoseconds since 1970) and durations (nanoseconds) use the same
 * form.
 */
export type ValueType = (typeof valueTypes)[number];

const valueTypes = ['float', 'int', 'string', 'bool', 'time', 'duration', 'regex', 'missing'] as const;

export function isValueType(value: unknown): value is ValueType {
  return valueTypes.some((type) => type === value);
}

export type Int = number | bigint;

/** A value in a column. Its type is stored in the column. */
export type Cell = number | bigint | string | boolean;

export interface Column {
  readonly type: ValueType;
  /** One entry per row. A Float64Array while all values are numbers, otherwise an array. */
  readonly values: ArrayLike<Cell>;
  /** A mask with 1 for each row that has a value. Omitted if every row has one. */
  readonly present?: Uint8Array | undefined;
  /**
   * For times only: if set, `values` contains whole seconds since 1970, and `nanos` the nanoseconds within the second
   * (0 to 999,999,999). This avoids a bigint per row.
   */
  readonly nanos?: ArrayLike<number> | undefined;
  /**
   * A mask with 1 for each row in which both a field and a tag have this column's name, which is an error. Such rows
   * are not set in the `present` mask.
   */
  readonly clash?: Uint8Array | undefined;
}
