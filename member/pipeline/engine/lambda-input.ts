/**
 * Looks up the names that a lambda uses in a block of rows. Each name is looked up first as a field, then as a tag, and
 * then as the result of an earlier expression in the same node. `time` is the row's timestamp. If a row has both a
 * field and a tag with the same name, using that name is an error for that row.
 */
import type { Column } from '../../tick/lambda/column.ts';
import { fieldOf, isPresent } from './rows.ts';
import type { Rows } from './rows.ts';

const missing: Column = { type: 'missing', values: [] };

/**
 * Indicates that a name resolves differently within one block, for example to a field in some rows and to a tag in
 * others. Those rows must be evaluated separately.
 */
export const mixed = 'mixed';

export class LambdaInput {
  private readonly scratch = new Map<string, string[]>();

  /** One column per name, in order. Returns `mixed` if a name resolves differently in different rows. */
  columns(
    names: readonly string[],
    rows: Rows,
    selected: Int32Array,
    count: number,
    results?: ReadonlyMap<string, Column>,
  ): Column[] | typeof mixed {
    const columns: Column[] = [];
    for (let i = 0; i < names.length; i++) {
      const name = names[i] ?? '';
      const column = this.column(name, rows, selected, count, results?.get(name));
      if (column === mixed) return mixed;
      columns.push(column);
    }
    return columns;
  }

  /**
   * Resolves one name that a lambda uses. If it is neither a field nor a tag, falls back to `result`: the result of an
   * earlier expression with that name, if there is one.
   */
  column(
    name: string,
    rows: Rows,
    selected: Int32Array,
    count: number,
    result: Column | undefined,
  ): Column | typeof mixed {
    if (name === 'time') return { type: 'time', values: rows.seconds, nanos: rows.nanos };
    const field = fieldOf(rows, name);
    if (rows.tagTable.mayHave(name)) return this.searched(name, rows, selected, count, field, result);
    if (field === undefined) return result ?? missing;
    if (field.present === undefined || result === undefined) return field;
    return this.searched(name, rows, selected, count, field, result);
  }

  private searched(
    name: string,
    rows: Rows,
    selected: Int32Array,
    count: number,
    field: Column | undefined,
    result: Column | undefined,
  ): Column | typeof mixed {
    const tags = rows.tagTable.valuesBySet(name);
    let fields = 0;
    let onlyTags = 0;
    let clashes = 0;
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const isTag = tags[rows.tagIds[row] ?? 0] !== undefined;
      if (field !== undefined && isPresent(field, row)) {
        fields++;
        if (isTag) clashes++;
      } else if (isTag) onlyTags++;
    }
    if (field !== undefined && fields > 0) {
      if (onlyTags > 0 || (result !== undefined && fields < count)) return mixed;
      return clashes === 0 ? field : withClashes(field, rows, tags, selected, count);
    }
    if (onlyTags === 0) return result ?? missing;
    if (result !== undefined && onlyTags < count) return mixed;
    return this.tagColumn(name, rows, tags, selected, count, onlyTags);
  }

  private tagColumn(
    name: string,
    rows: Rows,
    tags: readonly (string | undefined)[],
    selected: Int32Array,
    count: number,
    found: number,
  ): Column {
    let values = this.scratch.get(name);
    if (values === undefined) {
      values = [];
      this.scratch.set(name, values);
    }
    while (values.length < rows.length) values.push('');
    const tagIds = rows.tagIds;
    const present = found === count ? undefined : new Uint8Array(rows.length);
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const value = tags[tagIds[row] ?? 0];
      if (value === undefined) continue;
      values[row] = value;
      if (present !== undefined) present[row] = 1;
    }
    return { type: 'string', values, present };
  }
}

function withClashes(
  field: Column,
  rows: Rows,
  tags: readonly (string | undefined)[],
  selected: Int32Array,
  count: number,
): Column {
  const clash = new Uint8Array(rows.length);
  const present = new Uint8Array(rows.length);
  for (let i = 0; i < count; i++) {
    const row = selected[i] ?? 0;
    if (!isPresent(field, row)) continue;
    if (tags[rows.tagIds[row] ?? 0] === undefined) present[row] = 1;
    else clash[row] = 1;
  }
  return { ...field, present, clash };
}

/**
 * Splits the rows in half and calls `evaluate` on each half. Used when the rows can't be processed together, for
 * example if a name is a field in some rows and a tag in others. Repeated splitting eventually separates them.
 */
export function inHalves(
  selected: Int32Array,
  count: number,
  evaluate: (selected: Int32Array, count: number) => void,
): void {
  const middle = count >> 1;
  evaluate(selected.slice(0, middle), middle);
  evaluate(selected.slice(middle, count), count - middle);
}
