/**
 * Converts the annotated CSV that answers a Flux query into batches, one per table. `_measurement` is a batch's name,
 * and `_time` a point's time. `_start` and `_stop` are dropped. The other columns of the group key become tags, and the
 * remaining ones fields.
 */
import { setOwn } from '../base/values/own-members.ts';
import { err, ok, type Result } from '../base/errors/result.ts';
import { parseRfc3339 } from '../base/time/rfc3339.ts';
import type { AnswerError, BatchReader } from './answer-reader.ts';
import type { QueriedBatch, QueriedValue } from './queried-batch.ts';

type Cells = readonly string[];

interface Column {
  readonly index: number;
  readonly name: string;
  readonly type: string;
  readonly isInKey: boolean;
}

/** The first three columns are the annotation, the result's name and the table's number. */
const ownColumns = 3;
const special = new Set(['_measurement', '_time', '_start', '_stop']);

export class FluxReader implements BatchReader {
  private readonly nowNs: bigint;
  /** The lines of a row whose quoted cell is still open. */
  private unfinished: string[] = [];
  private annotations = new Map<string, Cells>();
  private header: Cells | undefined;
  private table: Table | undefined;
  private hasFailed = false;

  /** Rows without `_time`, such as the result of `mean()`, get the time `nowNs`. */
  constructor(nowNs: bigint) {
    this.nowNs = nowNs;
  }

  read(line: string): Result<readonly QueriedBatch[], AnswerError> {
    const cells = this.hasFailed ? undefined : this.rowOf(line);
    const read = cells === undefined ? ok([]) : this.readRow(cells);
    if (!read.ok) {
      this.hasFailed = true;
      this.table = undefined;
    }
    return read;
  }

  finish(): readonly QueriedBatch[] {
    const { table } = this;
    this.table = undefined;
    return table === undefined ? [] : [table.batch()];
  }

  /** Undefined for an empty line, and while a quoted cell continues on the next line. */
  private rowOf(line: string): Cells | undefined {
    const hasOddQuotes = line.split('"').length % 2 === 0;
    const wasOpen = this.unfinished.length > 0;
    this.unfinished.push(line.replace(/\r$/, ''));
    if (hasOddQuotes !== wasOpen) return undefined;
    const row = this.unfinished.splice(0).join('\n');
    return row === '' ? undefined : cellsOf(row);
  }

  private readRow(cells: Cells): Result<readonly QueriedBatch[], AnswerError> {
    const [first = ''] = cells;
    if (first.startsWith('#')) {
      if (this.header !== undefined) this.annotations = new Map();
      this.header = undefined;
      this.annotations.set(first, cells);
      return ok(this.finish());
    }
    if (this.header === undefined) {
      this.header = cells;
      return this.annotations.has('#datatype')
        ? ok([])
        : notUnderstood(`not annotated CSV: ${cells.join().slice(0, 100)}`);
    }
    // A query that fails after the response has begun ends with a table of errors.
    if (this.header[1] === 'error') return err({ kind: 'query', message: `flux query error: ${cells[1] ?? ''}` });
    if (cells.length !== this.header.length)
      return notUnderstood(`a row has ${cells.length} cells, but its header has ${this.header.length}`);
    const defaults = this.annotations.get('#default');
    const row = cells.map((cell, index) => (cell === '' && index > 0 ? (defaults?.[index] ?? '') : cell));
    const id = row.slice(1, ownColumns).join();
    const complete = this.table?.id === id ? [] : this.finish();
    this.table ??= new Table(id, this.columnsOf(this.header), row);
    const problem = this.table.addRow(row, this.nowNs);
    return problem === undefined ? ok(complete) : notUnderstood(problem);
  }

  private columnsOf(header: Cells): readonly Column[] {
    const [types, keys] = [this.annotations.get('#datatype'), this.annotations.get('#group')];
    return header
      .map((name, index) => ({ index, name, type: types?.[index] ?? '', isInKey: keys?.[index] === 'true' }))
      .slice(ownColumns);
  }
}

function notUnderstood(message: string): Result<never, AnswerError> {
  return err({ kind: 'content', message });
}

function cellsOf(row: string): Cells {
  const cells: string[] = [];
  let cell: string | undefined;
  let isQuoted = false;
  for (const piece of row.split(',')) {
    cell = cell === undefined ? piece : `${cell},${piece}`;
    if (piece.includes('"') && piece.split('"').length % 2 === 0) isQuoted = !isQuoted;
    if (isQuoted) continue;
    cells.push(cell.startsWith('"') ? cell.slice(1, -1).replaceAll('""', '"') : cell);
    cell = undefined;
  }
  return cells;
}

class Table {
  readonly id: string;
  private readonly name: string;
  private readonly tags: Record<string, string> = {};
  private readonly time: Column | undefined;
  private readonly fields: readonly (Column & { readonly values: QueriedValue[] })[];
  private readonly timesNs: bigint[] = [];

  constructor(id: string, columns: readonly Column[], firstRow: Cells) {
    this.id = id;
    this.name = firstRow[columns.find(({ name }) => name === '_measurement')?.index ?? -1] ?? '';
    this.time = columns.find(({ name }) => name === '_time');
    const others = columns.filter(({ name }) => !special.has(name));
    for (const { name, index, isInKey } of others) if (isInKey) setOwn(this.tags, name, firstRow[index] ?? '');
    this.fields = others.flatMap((column) => (column.isInKey ? [] : [{ ...column, values: [] }]));
  }

  /** Returns an error message if the row is invalid. A row without any value is skipped. */
  addRow(row: Cells, nowNs: bigint): string | undefined {
    const time = row[this.time?.index ?? -1] ?? '';
    const timeNs = time === '' ? nowNs : parseRfc3339(time);
    if (timeNs === undefined) return `unexpected time format: ${time}`;
    const values = this.fields.map(({ index, type }) => valueOf(row[index] ?? '', type));
    const wrong = this.fields[values.indexOf(undefined)];
    if (wrong !== undefined)
      return `cannot read ${JSON.stringify(row[wrong.index])} in column ${wrong.name} as ${wrong.type}`;
    if (values.every((value) => value === null)) return undefined;
    this.timesNs.push(timeNs);
    for (const [index, field] of this.fields.entries()) field.values.push(values[index] ?? null);
    return undefined;
  }

  batch(): QueriedBatch {
    const { name, tags, timesNs } = this;
    const timeNs = timesNs.length === 0 ? null : timesNs.reduce((a, b) => (a > b ? a : b));
    const fields = this.fields.map((field) => ({ name: field.name, values: field.values }));
    return { name, tags, byName: false, timeNs, timesNs, fields };
  }
}

/** Undefined if the text is not of this type. Types that points can't hold, such as times, stay text. */
function valueOf(text: string, type: string): QueriedValue | undefined {
  if (text === '') return type === 'string' ? '' : null;
  if (type === 'boolean') return text === 'true' ? true : text === 'false' ? false : undefined;
  if (type === 'long' || type === 'unsignedLong') {
    if (!/^-?\d{1,20}$/.test(text)) return undefined;
    const value = BigInt(text);
    return BigInt.asIntN(64, value) === value ? value : Number(value);
  }
  if (type !== 'double') return text;
  const value = Number(text.replace(/Inf$/, 'Infinity'));
  return Number.isNaN(value) && text !== 'NaN' ? undefined : value;
}
