/**
 * Converts the points that caused an alert into the event's data. Each value keeps its type, so integers stay distinct
 * from floats.
 */
import { byteOrder } from '../../../../base/go/byte-order.ts';
import { ownOf, setOwn } from '../../../../base/values/own-members.ts';
import type { DataSeries, DataValue } from '../../../../alerts/model/publication.ts';
import { GoDuration, type TemplateValue } from '../../../../template/value.ts';
import type { ResultValue } from '../../../../influx/result.ts';
import type { Batch } from '../../../engine/batch.ts';
import { batchRow } from '../../../engine/result-rows.ts';
import { isPresent, timeNsAt } from '../../../engine/rows.ts';
import type { Rows } from '../../../engine/rows.ts';

export function dataFields(rows: Rows, row: number): Record<string, DataValue> {
  const fields: Record<string, DataValue> = {};
  for (const { name, column } of rows.fields) {
    const value = isPresent(column, row) ? column.values[row] : undefined;
    if (value === undefined) continue;
    if (column.type === 'missing') {
      setOwn(fields, name, null);
      continue;
    }
    const isInt = column.type === 'int' || column.type === 'duration';
    setOwn(fields, name, isInt && typeof value === 'number' ? BigInt(value) : value);
  }
  return fields;
}

/**
 * Converts the fields for use in templates. A template prints a duration with units, such as `1m0s`, whereas an event
 * stores it as nanoseconds.
 */
export function shownFields(
  rows: Rows,
  row: number,
  fields: Readonly<Record<string, DataValue>>,
): Readonly<Record<string, TemplateValue>> {
  const durations = rows.fields.filter(({ column }) => column.type === 'duration' && isPresent(column, row));
  if (durations.length === 0) return fields;
  const shown: Record<string, TemplateValue> = { ...fields };
  for (const { name } of durations) {
    const value = ownOf(fields, name);
    if (typeof value === 'bigint') setOwn(shown, name, new GoDuration(value));
  }
  return shown;
}

/**
 * Converts one point to a series with a single row. Pass all of the point's tags as `tags`, and the result of
 * `dataFields` as `fields`.
 */
export function pointSeries(
  rows: Rows,
  row: number,
  fields: Readonly<Record<string, DataValue>>,
  tags: Readonly<Record<string, string>>,
): DataSeries {
  const columns = Object.keys(fields).sort(byteOrder);
  const values: DataValue[] = [timeNsAt(rows, row)];
  for (const name of columns) values.push(fields[name] ?? null);
  columns.unshift('time');
  return { name: rows.name, tags, columns, values: [values] };
}

export function batchSeries(batch: Batch): DataSeries {
  const { values, ...series } = batchRow(batch);
  return { ...series, values: values.map((row) => row.map(dataOf)) };
}

function dataOf(value: ResultValue): DataValue {
  return typeof value === 'object' && value !== null ? value.timeNs : value;
}
