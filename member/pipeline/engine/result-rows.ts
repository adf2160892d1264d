/**
 * Converts points and batches to InfluxQL result rows. Integers are bigints, so that they can't be mistaken for floats.
 */
import { present } from '../../base/errors/assert.ts';
import { byteOrder } from '../../base/go/byte-order.ts';
import { remembered } from '../../base/values/remembered.ts';
import type { ResultRow, ResultValue } from '../../influx/result.ts';
import type { Column } from '../../tick/lambda/column.ts';
import type { Batch } from './batch.ts';
import { isPresent, tagsAt, timeNsAt } from './rows.ts';
import type { RowField, Rows } from './rows.ts';

/** The properties of `Rows` that are needed to build an InfluxQL result. */
export type KeptRows = Pick<Rows, 'name' | 'seconds' | 'nanos' | 'tagTable' | 'tagIds' | 'fields'>;

export function valueAt(rows: KeptRows, row: number, name: string): ResultValue | undefined {
  for (const field of rows.fields)
    if (field.name === name && isPresent(field.column, row)) return valueIn(field.column, row);
  return undefined;
}

function valueIn({ type, values }: Column, row: number): ResultValue {
  // A null value created by `join`.
  if (type === 'missing') return null;
  const value = values[row] ?? null;
  return typeof value === 'number' && (type === 'int' || type === 'duration') ? BigInt(value) : value;
}

export function fieldNames(rows: KeptRows, row: number): string[] {
  return rows.fields.filter(({ column }) => isPresent(column, row)).map(({ name }) => name);
}

export function pointRow(rows: KeptRows, row: number): ResultRow {
  const columns = ['time'];
  const values: ResultValue[] = [{ timeNs: timeNsAt(rows, row) }];
  for (const { name, column } of sortedFields(rows.fields)) {
    if (!isPresent(column, row)) continue;
    columns.push(name);
    values.push(valueIn(column, row));
  }
  return { name: rows.name, tags: tagsAt(rows, row).toRecord(), columns, values: [values] };
}

/** Many rows share one list of fields, which is never changed. */
const sorted = new WeakMap<readonly RowField[], readonly RowField[]>();

function sortedFields(fields: readonly RowField[]): readonly RowField[] {
  return remembered(sorted, fields, () => fields.toSorted((a, b) => byteOrder(a.name, b.name)));
}

/** The columns are the first point's fields, plus any of its tags that are not batch-level tags. */
export function batchRow(batch: Batch): ResultRow {
  const [whole] = batchRowParts(batch, Number.POSITIVE_INFINITY);
  return present(whole, 'a part');
}

/** The same in at least one part. Each has about `cells` values. */
export function* batchRowParts(batch: Batch, cells: number): Generator<ResultRow> {
  const { name, tags } = batch.header;
  let values: ResultValue[][] = [];
  let names: readonly string[] | undefined;
  const part = (): ResultRow => ({ name, tags: tags.toRecord(), columns: names ? ['time', ...names] : [], values });

  for (const { rows, selected, count } of batch.parts()) {
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const pointTags = tagsAt(rows, row);
      names ??= [...fieldNames(rows, row), ...pointTags.keys.filter((key) => !tags.keys.includes(key))].sort(byteOrder);
      if (values.length * (1 + names.length) >= cells) {
        yield part();
        values = [];
      }
      values.push([
        { timeNs: timeNsAt(rows, row) },
        ...names.map((column) => valueAt(rows, row, column) ?? pointTags.get(column) ?? null),
      ]);
    }
  }
  yield part();
}
