/**
 * Reads InfluxDB's answer to `SELECT fields … GROUP BY *` into columns. MessagePack is preferred: it is cheap for both
 * sides, and keeps integers and floats apart. A general decoder would make an array for every row, which costs several
 * times as much as everything else in a backtest. Servers without MessagePack answer in JSON.
 */
import { parseRfc3339 } from '../base/time/rfc3339.ts';
import { isObject } from '../base/values/shape.ts';
import { decodeUtf8 } from '../base/bytes/utf8.ts';
import { withDocumentLines } from '../base/influx/answer-documents.ts';
import { nanosOf, secondsOf, type FieldType } from './block.ts';
import type { PointColumn, PointColumns } from './point-columns.ts';
import { listOf, parseObject, tagsOf, textOf, type JsonObject } from './json-object.ts';

/**
 * The series in an answer in JSON.
 * @throws InfluxDB's error, if the answer has one.
 */
export function* seriesIn(answer: string): Generator<JsonObject> {
  for (const line of withDocumentLines(answer).split('\n')) {
    if (line.trim() === '') continue;
    const document = parseObject(line);
    if (document === undefined || !('results' in document || 'error' in document))
      throw new Error(`the answer is not from InfluxDB: ${line.slice(0, 100)}`);
    for (const result of [document, ...listOf(document['results']).filter(isObject)]) {
      if (typeof result['error'] === 'string') throw new Error(result['error']);
      yield* listOf(result['series']).filter(isObject);
    }
  }
}

/** JSON writes 1.0 as 1, so `types` must say which fields are integers. */
export function readJsonPoints(answer: string, types: ReadonlyMap<string, FieldType>, into: PointColumns): void {
  for (const series of seriesIn(answer)) {
    const names = listOf(series['columns']).map(textOf);
    const rows = listOf(series['values']);
    let row = into.addRows(rows.length, into.seriesId(tagsOf(series['tags'])));
    for (const values of rows.map(listOf)) {
      const time = parseRfc3339(textOf(values[0]));
      if (time === undefined) throw new Error(`InfluxDB returned a point without a time in ${textOf(series['name'])}`);
      [into.seconds[row], into.nanos[row]] = [secondsOf(time), nanosOf(time)];
      for (const [index, name] of names.entries()) {
        const value = values[index];
        if (index > 0 && (typeof value === 'number' || typeof value === 'string' || typeof value === 'boolean'))
          into.column(name).set(row, types.get(name) ?? 'float', value);
      }
      row++;
    }
  }
}

/** @throws InfluxDB's error, or a RangeError if the answer is cut off. */
export function readPackedPoints(answer: Uint8Array, into: PointColumns): void {
  const reader = new PackedReader(answer, into);
  while (!reader.isAtEnd) {
    const document = reader.value();
    if (!isObject(document) || !('results' in document))
      throw new Error("InfluxDB's answer is in a form of MessagePack that this version can't read");
  }
}

const float64 = 0xcb;
const timeExtension = 0xc70c05;
const timestampExtension = 0xff;

class PackedReader {
  private at = 0;
  private readonly bytes: Uint8Array;
  private readonly view: DataView;
  private readonly into: PointColumns;

  constructor(bytes: Uint8Array, into: PointColumns) {
    this.bytes = bytes;
    this.view = new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    this.into = into;
  }

  get isAtEnd(): boolean {
    return this.at >= this.bytes.length;
  }

  value(): unknown {
    const tag = this.unsigned(1);
    if (tag < 0x80 || tag >= 0xe0) return (tag << 24) >> 24;
    if (tag < 0x90 || tag === 0xde || tag === 0xdf) return this.map(this.size(tag, 0x80, 0xde));
    if (tag < 0xa0 || tag === 0xdc || tag === 0xdd)
      return Array.from({ length: this.size(tag, 0x90, 0xdc) }, () => this.value());
    if (tag < 0xc0) return this.text(tag - 0xa0);
    if (tag >= 0xd9 && tag <= 0xdb) return this.text(this.unsigned(1 << (tag - 0xd9)));
    if (tag === 0xc0) return null;
    if (tag === 0xc2 || tag === 0xc3) return tag === 0xc3;
    if (tag === float64) return this.view.getFloat64((this.at += 8) - 8);
    if (tag >= 0xcc && tag <= 0xd3) return this.integer(1 << (tag & 3), tag >= 0xd0);
    throw new Error(`InfluxDB's answer has a value of the unknown type ${tag}`);
  }

  private map(size: number): JsonObject {
    const entries: [string, unknown][] = [];
    for (let i = 0; i < size; i++) {
      const key = String(this.value());
      // A tag may be named `values` or `error` too, but its value is a string, and it is inside `tags`.
      if (key === 'tags') entries.push([key, this.tags()]);
      else if (key === 'values') this.rows(Object.fromEntries(entries));
      else if (key === 'error') throw new Error(String(this.value()));
      else entries.push([key, this.value()]);
    }
    return Object.fromEntries(entries);
  }

  private tags(): JsonObject {
    const length = this.size(this.unsigned(1), 0x80, 0xde);
    return Object.fromEntries(Array.from({ length }, () => [String(this.value()), this.value()]));
  }

  private rows(series: JsonObject): void {
    const { into, view } = this;
    const count = this.size(this.unsigned(1), 0x90, 0xdc);
    if (count > this.bytes.length - this.at) throw new RangeError('the answer is cut off');
    const columns = listOf(series['columns'])
      .slice(1)
      .map((name) => into.column(String(name)));
    const first = into.addRows(count, into.seriesId(tagsOf(series['tags'])));
    const { seconds, nanos } = into;
    const headLength = columns.length < 15 ? 1 : 3;
    let { at } = this;
    for (let row = first; row < first + count; row++) {
      at += headLength;
      if (view.getUint32(at) >>> 8 === timeExtension) {
        seconds[row] = view.getInt32(at + 3) * 2 ** 32 + view.getUint32(at + 7);
        nanos[row] = view.getInt32(at + 11);
        at += 15;
      } else at = this.timestamp(at, row);
      for (let index = 0; index < columns.length; index++) {
        const column = columns[index];
        if (column === undefined) continue;
        if (view.getUint8(at) === float64) {
          column.type = 'float';
          column.numbers[row] = view.getFloat64(at + 1);
          column.present[row] = 1;
          at += 9;
        } else at = this.cell(at, column, row);
      }
    }
    this.at = at;
  }

  /** MessagePack's own timestamps, in their three lengths. Returns where the next value starts. */
  private timestamp(at: number, row: number): number {
    const { view, into } = this;
    const tag = view.getUint8(at);
    if (view.getUint8(at + (tag === 0xc7 ? 2 : 1)) !== timestampExtension)
      throw new Error("a row of InfluxDB's answer has no time");
    const high = view.getUint32(at + (tag === 0xc7 ? 3 : 2));
    if (tag === 0xd6) [into.seconds[row], into.nanos[row]] = [high, 0];
    else if (tag === 0xd7)
      [into.seconds[row], into.nanos[row]] = [(high & 3) * 2 ** 32 + view.getUint32(at + 6), high >>> 2];
    else [into.seconds[row], into.nanos[row]] = [Number(view.getBigInt64(at + 7)), high];
    return at + (tag === 0xd6 ? 6 : tag === 0xd7 ? 10 : 15);
  }

  /** Reads a value that is not a float. Returns where the next value starts. */
  private cell(at: number, column: PointColumn, row: number): number {
    this.at = at;
    const value = this.value();
    if (typeof value === 'number' || typeof value === 'bigint') column.set(row, 'int', value);
    else if (typeof value === 'string') column.set(row, 'string', value);
    else if (typeof value === 'boolean') column.set(row, 'bool', value);
    return this.at;
  }

  private size(tag: number, short: number, long: number): number {
    return tag < long ? tag - short : this.unsigned(tag === long ? 2 : 4);
  }

  private unsigned(length: number): number {
    let value = 0;
    for (let i = 0; i < length; i++) value = value * 256 + this.view.getUint8(this.at++);
    return value;
  }

  private integer(length: number, isSigned: boolean): number | bigint {
    if (length < 8) {
      const value = this.unsigned(length);
      return isSigned && value >= 2 ** (8 * length - 1) ? value - 2 ** (8 * length) : value;
    }
    const value = this.view.getBigInt64((this.at += 8) - 8);
    return Number.isSafeInteger(Number(value)) ? Number(value) : value;
  }

  private text(length: number): string {
    this.at += length;
    if (this.at > this.bytes.length) throw new RangeError('the answer is cut off');
    return decodeUtf8(this.bytes.subarray(this.at - length, this.at));
  }
}
