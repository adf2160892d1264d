/** Tells from a CSV's header which program has exported it. A spreadsheet may have changed its order and letter case. */
import type { Row } from './csv-numbers.ts';

export type Layout = 'flux' | 'influxql' | 'series' | 'plain';

/** The columns that are neither tags nor fields. */
export const ownColumns: Readonly<Record<Layout, ReadonlySet<string>>> = {
  flux: new Set(['', 'result', 'table', '_start', '_stop', '_time', '_value', '_field', '_measurement']),
  influxql: new Set(['name', 'tags']),
  series: new Set(['series', 'value']),
  plain: new Set(),
};

/** `name` and `series` can also be tags, as in Telegraf's `diskio`. Out of their usual place, their values decide. */
export function layoutOf(header: Row, rows: readonly Row[], measurement: string): Layout {
  const columns = header.map((column) => column.toLowerCase());
  const valuesOf = (column: string): Row => rows.flatMap((row) => row[columns.indexOf(column)] ?? []);
  if (columns.includes('_field')) return 'flux';
  const hasTitles = columns.length === 3 && valuesOf('series').some((title) => title.startsWith(`${measurement}.`));
  if (header[0] === 'Series' || (hasTitles && columns.includes('value'))) return 'series';
  const isMeasurement = valuesOf('name').every((name) => name === measurement) || columns.includes('tags');
  return header[0] === 'name' || (columns.includes('name') && isMeasurement) ? 'influxql' : 'plain';
}

/** Tags and fields keep their case here, because scripts tell `host` from `Host`. That includes a tag `Name` beside `name`. */
export function withUsualCase(header: Row, layout: Layout): Row {
  return header.map((column) => {
    const usual = column.toLowerCase();
    return ownColumns[layout].has(usual) && !header.includes(usual) ? usual : column;
  });
}
