/** Converts the CSV that InfluxDB, Chronograf and Grafana export into line protocol (tests-and-backtests.md). */
import { err, ok, type Result } from '../../../member/base/errors/result.ts';
import { parseRfc3339 } from '../../../member/base/time/rfc3339.ts';
import { isSeries } from '../../contract/series/read-series.ts';
import { formatLine, type LineField } from '../../../member/influx/line-protocol/write.ts';
import type { CsvHints } from './csv-hints.ts';
import { layoutOf, ownColumns, withUsualCase, type Layout } from './csv-layout.ts';
import { withPlainNumbers, type Row } from './csv-numbers.ts';
import { numericTags } from './csv-series.ts';
import { asRfc3339 } from './test-time.ts';

type Tags = Readonly<Record<string, string>>;

interface Cell {
  readonly name: string;
  readonly tags: Tags;
  readonly field: LineField;
  readonly time: string;
}

interface Point extends Pick<Cell, 'name' | 'tags'> {
  readonly fields: LineField[];
  readonly timeNs: bigint;
}

const isTime = (column: string): boolean => /^_?time$/i.test(column);

/** Whether the first line that is not an annotation names a column of times, or can be nothing but a header. */
export function isCsv(text: string): boolean {
  const header = /^(?:\s*(?:#|sep=).*\n)*\s*(.*)/.exec(text.slice(0, 10_000))?.[1] ?? '';
  const columns = header.split(/[,;\t]/);
  return (
    columns.length > 1 &&
    !/ [^ ,]+=/.test(header.replace(/"[^"]*"/g, '')) &&
    (columns.some((column) => isTime(column.trim().replaceAll('"', ''))) || (!header.includes('=') && !isSeries(text)))
  );
}

/** Times without a zone are in UTC. The lines are sorted by time. */
export function csvToLines(text: string, hints: CsvHints): Result<string, string> {
  const points = new Map<string, Point>();
  let cause = '';
  const tables = tablesIn(text);
  if (tables.length === 0)
    return err('the CSV has no column "time"; name the columns in its first line, as in time,cpu.usage_idle');
  for (const { header: given, types, rows: written } of tables) {
    const layout = layoutOf(given, written, hints.measurement);
    const header = withUsualCase(given, layout);
    const isNamedTag = header.map((column) => hints.tags.includes(scriptSpelling(column, header, hints)));
    const plain = withPlainNumbers(header, written, separatorOf(text), isNamedTag);
    if (!plain.ok) return plain;
    const rows = plain.value;
    const isKnownTag = isNamedTag.map(
      (isNamed, index) => isNamed || rows.some((row) => valueOf('', row[index] ?? '')?.type === 'string'),
    );
    const isTag = withNumericTags(layout, header, rows, isKnownTag, hints);
    cause ||= textCause(header, rows);
    for (const cell of rows.flatMap((row) => cellsOf(layout, header, row, types, isTag))) {
      const problem = addCell(points, cell, hints);
      if (problem !== undefined) return err(problem);
    }
  }
  if (points.size === 0) return err(`the CSV has no values${cause}`);
  const sorted = [...points.values()].sort((a, b) => Number(a.timeNs - b.timeNs));
  return ok(sorted.map((point) => `${formatLine(point, 1n)}\n`).join(''));
}

/** Adds the columns of numbers that tell rows apart. In the other layouts, only one column has values. */
function withNumericTags(
  layout: Layout,
  header: Row,
  rows: readonly Row[],
  isTag: readonly boolean[],
  { fields }: CsvHints,
): readonly boolean[] {
  if (layout === 'flux' || layout === 'series') return isTag;

  const time = header.findIndex(isTime);
  const indexesOf = (test: (column: string, index: number) => boolean): readonly number[] =>
    header.flatMap((column, index) => (index !== time && test(column, index) ? index : []));
  const series = indexesOf((column, index) => isTag[index] === true || ownColumns[layout].has(column));
  const values = indexesOf((_, index) => !series.includes(index));
  const isBare = (column: string): boolean => layout === 'influxql' || titled(column).field === column;
  const unread = indexesOf((column, index) => values.includes(index) && isBare(column) && !fields.includes(column));

  const found = numericTags(rows, { time, series, values, unread });
  return isTag.map((isKnown, index) => isKnown || found.includes(index));
}

/** The script's tag `host` for a column `Host`, unless another column has exactly that name. */
function scriptSpelling(name: string, siblings: Row, { tags }: CsvHints): string {
  if (tags.includes(name)) return name;
  return tags.find((tag) => tag.toLowerCase() === name.toLowerCase() && !siblings.includes(tag)) ?? name;
}

/** Adds the value to its point. Returns why it can't. */
function addCell(points: Map<string, Point>, cell: Cell, hints: CsvHints): string | undefined {
  const { field, time } = cell;
  const timeNs = timeOf(time);
  if (timeNs === undefined) return `"${time}" is not a time such as 2026-03-02T10:01:20Z`;

  const name = cell.name || hints.measurement;
  if (name === '')
    return `the column "${field.name}" does not say which measurement it belongs to; name it MEASUREMENT.FIELD`;

  const siblings = Object.keys(cell.tags);
  const tags = Object.entries(cell.tags)
    .filter(([, value]) => value !== '')
    .map(([tag, value]) => [scriptSpelling(tag, siblings, hints), value] as const)
    .sort(([a], [b]) => (a < b ? -1 : 1));

  const key = JSON.stringify([name, tags, String(timeNs)]);
  const point = points.get(key) ?? { name, tags: Object.fromEntries(tags), fields: [], timeNs };
  const earlier = point.fields.find((other) => other.name === field.name);
  if (earlier?.value === field.value) return undefined;
  if (earlier !== undefined)
    return (
      `two rows have "${field.name}" at ${time} with the same tags, so one would overwrite the other. ` +
      'If they are different series, add a column that names them. If the clocks went back, export the times in UTC'
    );

  point.fields.push(field);
  points.set(key, point);
  return undefined;
}

/** Names the text that makes a column a tag. A column that also has numbers is the likeliest to be meant as a field. */
function textCause(header: Row, rows: readonly Row[]): string {
  const columns = header.flatMap((name, index) => {
    const cells = isTime(name) ? [] : rows.map((row) => row[index] ?? '');
    const text = cells.find((cell) => valueOf('', cell)?.type === 'string');
    return text === undefined ? [] : [{ name, text, hasNumbers: cells.some((cell) => /^[-+]?\d/.test(cell)) }];
  });
  const column = columns.findLast(({ hasNumbers }) => hasNumbers) ?? columns.at(-1);
  return column === undefined ? '' : `: "${column.text}" in the column "${column.name}" is not a number`;
}

/** InfluxDB repeats the header for each series or table. */
function tablesIn(
  text: string,
): readonly { readonly header: Row; readonly types: Row; readonly rows: readonly Row[] }[] {
  const tables: { header: Row; types: Row; rows: Row[] }[] = [];
  let types: Row = [];
  for (const row of rowsOf(text)) {
    if (row[0] === '#datatype') types = row;
    else if (row[0]?.startsWith('#') === true || row.every((cell) => cell === '')) continue;
    else if (row.some(isTime)) tables.push({ header: row, types, rows: [] });
    else tables.at(-1)?.rows.push(row);
  }
  return tables;
}

const separatorLine = /^\s*sep=(.)\r?\n/;

function separatorOf(text: string): string {
  return separatorLine.exec(text)?.[1] ?? /(?:^|\n)(?!#)(?:"[^"]*"|[^",;\t\n])*([,;\t])/.exec(text)?.[1] ?? ',';
}

function* rowsOf(whole: string): Generator<Row> {
  const [text, separator] = [whole.replace(separatorLine, ''), separatorOf(whole)];
  const escaped = separator.replace(/\W/, (letter) => `\\u${letter.charCodeAt(0).toString(16).padStart(4, '0')}`);
  let row: string[] = [];
  for (const [, inQuotes, plain = '', end] of text.matchAll(
    new RegExp(`(?:"((?:[^"]|"")*)"|([^${escaped}\\r\\n]*))(${escaped}|\\r\\n?|\\n|$)`, 'gy'),
  )) {
    row.push(inQuotes?.replaceAll('""', '"') ?? plain.trim());
    if (end === separator) continue;
    yield row;
    row = [];
  }
}

function cellsOf(layout: Layout, header: Row, row: Row, types: Row, isTag: readonly boolean[]): readonly Cell[] {
  const at = (column: string): string => row[header.indexOf(column)] ?? '';
  const time = row[header.findIndex(isTime)] ?? '';
  const cell = (series: Omit<Cell, 'field' | 'time'>, name: string, value: string, type?: string): readonly Cell[] => {
    const field = valueOf(name, value, type);
    return field === undefined ? [] : [{ ...series, field, time }];
  };
  if (layout === 'flux') {
    const tags = Object.fromEntries(
      header.flatMap((column) => (ownColumns.flux.has(column) ? [] : [[column, at(column)]])),
    );
    return cell({ name: at('_measurement'), tags }, at('_field'), at('_value'), types[header.indexOf('_value')]);
  }
  // Grafana's "series as rows" has the title of a series in a cell.
  if (layout === 'series') return cell(titled(at('series')), titled(at('series')).field, at('value'));
  const isInflux = layout === 'influxql';
  const own = header.flatMap((column, index) =>
    isTime(column) || ownColumns[layout].has(column) ? [] : [{ column, index }],
  );
  const tags = {
    ...(isInflux ? pairsIn(at('tags'), '=') : {}),
    ...Object.fromEntries(
      own.flatMap(({ column, index }) => (isTag[index] === true ? [[column, row[index] ?? '']] : [])),
    ),
  };
  return own.flatMap(({ column, index }) => {
    const title = isInflux ? { name: at('name'), field: column, tags: {} } : titled(column);
    return isTag[index] === true
      ? []
      : cell({ name: title.name, tags: { ...tags, ...title.tags } }, title.field, row[index] ?? '');
  });
}

/** Reads a title such as `cpu.usage_idle`, or `cpu.usage_idle {host: web-01}`. */
function titled(title: string): { readonly name: string; readonly field: string; readonly tags: Tags } {
  const [, name = '', field = title, tags = ''] = /^(?:([^.{]+)\.)?([^{]+)(?:\{(.*)\})?$/.exec(title) ?? [];
  return { name, field: field.trimEnd(), tags: pairsIn(tags, tags.includes('=') ? '=' : ':') };
}

function pairsIn(text: string, sign: string): Tags {
  const pairs = text.split(/(?<!\\),/).filter((pair) => pair.includes(sign));
  const clean = (part: string): string =>
    part
      .trim()
      .replace(/^"(.*)"$/, '$1')
      .replace(/\\([, =])/g, '$1');
  return Object.fromEntries(
    pairs.map((pair) => [clean(pair.slice(0, pair.indexOf(sign))), clean(pair.slice(pair.indexOf(sign) + 1))]),
  );
}

/** CSV doesn't tell 1 from 1.0. A number is a float, unless it ends with `i` or its column is annotated as `long`. */
function valueOf(name: string, text: string, type = ''): LineField | undefined {
  if (type === 'string') return { name, type, value: text };
  if (/^(|null|undefined|NaN)$/.test(text)) return undefined;
  if (/^-?\d+i$/.test(text) || (/long$/i.test(type) && /^-?\d+$/.test(text)))
    return { name, type: 'int', value: BigInt(text.replace('i', '')) };
  if (text === 'true' || text === 'false') return { name, type: 'bool', value: text === 'true' };
  return Number.isFinite(Number(text))
    ? { name, type: 'float', value: Number(text) }
    : { name, type: 'string', value: text };
}

function timeOf(text: string): bigint | undefined {
  // Seconds have ten digits today. Each finer unit has three more.
  if (/^\d+$/.test(text))
    return BigInt(text) * 1_000n ** BigInt(Math.max(0, Math.min(3, Math.floor((20 - text.length) / 3))));
  const written = text
    .replace(/^(\d\d)\/(\d\d)\/(\d{4})/, '$3-$1-$2')
    .replace(/^(\d\d)\.(\d\d)\.(\d{4})/, '$3-$2-$1')
    .replace(/ (\d\d:\d\d)$/, ' $1:00');
  const standard = asRfc3339(written);
  return parseRfc3339(standard) ?? parseRfc3339(`${standard}Z`);
}
