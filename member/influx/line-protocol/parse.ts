/**
 * Parses line protocol into blocks directly from the request bytes, without allocating a string per token or an object
 * per point.
 *
 * A `LineProtocolParser` lasts for the member's lifetime and caches the series and field names that it has seen.
 * Typical lines are read in a single pass. Any other line (with escapes, quotes in names, exponents, huge numbers or
 * errors) is reread from the start by `scan-line.ts`, which implements all the rules of Kapacitor 1.5.4.
 * Unlike 1.5.4, the parser also accepts CRLF, byte order marks, UTF-16 and Windows-1252.
 */
import { byteOrder } from '../../base/byte-order.ts';
import { err, ok } from '../../base/result.ts';
import type { Result } from '../../base/result.ts';
import { decodeMixed, markLength, withoutUtf16 } from '../../base/text-decoding.ts';
import type { Block, FieldType, FieldValue, WriteBody } from '../block.ts';
import { Allowance, BodyTooCostly, costs, maxFields } from './allowance.ts';
import { BlockBuilder } from './block-builder.ts';
import {
  backslash,
  carriageReturn,
  comma,
  dot,
  equals,
  hash,
  isBlank,
  letterI,
  letterU,
  minus,
  newline,
  quote,
  space,
} from './bytes.ts';
import type { ColumnBuilder } from '../column-builder.ts';
import type { Measurement } from './measurement.ts';
import { RecentTexts } from './recent-texts.ts';
import { areSame, viewOf } from './same-bytes.ts';
import { booleanOf } from './scan-value.ts';
import { lineEnd, scanLine } from './scan-line.ts';
import type { ScannedLine } from './scan-line.ts';
import { autoRangeSeconds, defaultTime } from './scan-time.ts';
import type { PointTime, ReadPrecision } from './scan-time.ts';
import { hashOf, hashStart, SeriesTable } from './series-table.ts';

export interface ParseRequest {
  readonly database: string;
  readonly retentionPolicy: string;
  readonly precision: ReadPrecision;
  /** The default timestamp for lines that have none, in nanoseconds since 1970. */
  readonly nowNs: bigint;
}

/**
 * When the series table has more entries than this, it is replaced with an empty one, because most of the series are
 * probably no longer used.
 */
const defaultSeriesLimit = 1_000_000;
/** A second limit on the series table, in bytes, because series keys may be long. */
const defaultSeriesBytesLimit = 400_000_000;
/** If a measurement has more fields than this, a field is looked up by name instead of by a linear search. */
const comparedFields = 64;
/** How many bytes of an invalid line are quoted in the error response. */
const quotedLineLimit = 16_384;
/** Parsing stops once the error messages for one request body reach this total length. */
const errorsLimit = 262_144;
/** Typical length of a line in bytes, to estimate the number of rows in a body. */
const typicalLineBytes = 100;
const maxExactDigits = 15;
const leastAutoSeconds = autoRangeSeconds / 1_000;
/** Longer series keys (the measurement and tags) take the slow path, which enforces the actual maximum length. */
const maxPlainKeyLength = 4096;
const noBytes = new Uint8Array(0);
const noView = viewOf(noBytes);

export class LineProtocolParser {
  private series = new SeriesTable();
  private readonly seriesLimit: number;
  private readonly seriesBytesLimit: number;
  private buffer: Uint8Array = noBytes;
  private view = noView;
  private position = 0;
  private previousSeries = -1;
  private nowNs = 0n;
  /** The time of lines without a timestamp. Computed for the first such line, because most bodies have none. */
  private fallbackTime: PointTime | undefined;
  private precision: ReadPrecision = 'n';
  private seconds = 0;
  private nanos = 0;
  private blocks: (Block | undefined)[] = [];
  private builders = new Map<Measurement, BlockBuilder>();
  private current: BlockBuilder | undefined;
  private runs: number[] = [];
  private rowCount = 0;
  private errors: string[] = [];
  private errorsLength = 0;
  private readonly allowance = new Allowance();
  /** True if a measurement has so many fields that the next request body must start with a new series table. */
  private isTooWide = false;
  /** The tag keys of the current line. The array is reused, because most lines have the same number of tags. */
  private readonly tagKeys: string[] = [];
  private readonly tagValues: string[] = [];
  private readonly texts = new RecentTexts();
  private database = '';
  private retentionPolicy = '';

  constructor(options: { readonly seriesLimit?: number; readonly seriesBytesLimit?: number } = {}) {
    this.seriesLimit = options.seriesLimit ?? defaultSeriesLimit;
    this.seriesBytesLimit = options.seriesBytesLimit ?? defaultSeriesBytesLimit;
  }

  /** Number of known series. Tests use it to check when the series table is replaced. */
  get seriesCount(): number {
    return this.series.size;
  }

  /**
   * Returns all points in a body. If any line is invalid, no points are returned, and the error has one message for
   * each invalid line: `unable to parse 'LINE': REASON`.
   */
  parse(body: Uint8Array, request: ParseRequest): Result<WriteBody, string> {
    this.begin(withoutUtf16(body), request);
    try {
      this.readLines();
    } catch (error) {
      if (!(error instanceof BodyTooCostly)) throw error;
      this.errors.push(error.message);
    }
    return this.end();
  }

  private readLines(): void {
    const { buffer } = this;
    const { length } = buffer;
    while (this.position < length) {
      const byte = buffer[this.position];
      if (byte === newline) this.position++;
      else if (!this.readCommonLine()) this.readAnyLine();
    }
  }

  private begin(body: Uint8Array, request: ParseRequest): void {
    if (this.series.size > this.seriesLimit || this.series.weight > this.seriesBytesLimit || this.isTooWide) {
      this.series = new SeriesTable();
      this.isTooWide = false;
    }
    this.allowance.renew();
    this.buffer = body;
    this.view = viewOf(body);
    this.position = 0;
    this.previousSeries = -1;
    this.precision = request.precision;
    this.nowNs = request.nowNs;
    this.fallbackTime = undefined;
    this.database = request.database;
    this.retentionPolicy = request.retentionPolicy;
    this.blocks = [];
    this.current = undefined;
    this.runs = [];
    this.rowCount = 0;
    this.errors = [];
    this.errorsLength = 0;
  }

  private end(): Result<WriteBody, string> {
    if (this.errors.length === 0) for (const builder of this.builders.values()) this.finish(builder);
    const { blocks, runs, rowCount, errors } = this;
    this.buffer = noBytes;
    this.view = noView;
    this.blocks = [];
    // Create a new `Map` instead of clearing the old one. When a `Map` is cleared, V8 links its old internal table to
    // the new table. Once any table in that chain reaches the old generation, all later tables and their contents
    // survive minor garbage collections.
    this.builders = new Map();
    this.current = undefined;
    if (errors.length > 0) return err(errors.join('\n'));
    return ok({ blocks: blocks.filter((block) => block !== undefined), runs, rowCount });
  }

  private finish(builder: BlockBuilder): void {
    if (builder.rows > 0) this.blocks[builder.index] = builder.finish(this.database, this.retentionPolicy);
  }

  // ---- fast path: typical lines ----

  /**
   * The fast path. Reads the line at `position` and advances past it. If the line needs the slow path, returns false
   * with no lasting side effects.
   */
  private readCommonLine(): boolean {
    const start = this.position;
    const entry = this.readKey();
    if (entry >= 0) {
      const builder = this.builderOf(this.series.measurementAt(entry));
      if (this.readFields(builder) && this.readTime()) {
        this.endRow(builder, this.series.tagIdAt(entry));
        return true;
      }
    }
    this.position = start;
    return false;
  }

  /**
   * Reads the line's series key (the measurement and tags) and returns its entry in the series table. Returns -1 if the
   * line needs the slow path.
   */
  private readKey(): number {
    const { buffer, view, series, previousSeries } = this;
    const start = this.position;
    const guessed = series.guess(previousSeries, buffer, view, start);
    if (guessed >= 0) {
      this.position = start + series.keyLength(guessed) + 1;
      this.previousSeries = guessed;
      return guessed;
    }
    let i = start;
    let keyHash = hashStart;
    for (;;) {
      const byte = buffer[i];
      if (byte === space) break;
      // The fast path can handle an escaped space, comma or equals sign, because the series key is looked up with its
      // backslashes intact. Any other backslash needs the slow path, because the rules get complicated: for example,
      // Kapacitor 1.5.4 unescapes a double backslash in several passes.
      if (byte === backslash && buffer[i + 1] !== space && buffer[i + 1] !== comma && buffer[i + 1] !== equals)
        return -1;
      if (byte === undefined || byte === newline) return -1;
      keyHash = Math.imul(keyHash ^ byte, 0x01000193);
      if (byte === backslash) keyHash = Math.imul(keyHash ^ (buffer[++i] ?? 0), 0x01000193);
      i++;
    }
    let entry = series.find(buffer, start, i, keyHash);
    if (entry < 0) entry = this.addPlainKey(start, i, keyHash);
    if (entry < 0) return -1;
    this.position = i + 1;
    this.follow(entry);
    return entry;
  }

  /**
   * Adds a new series key to the series table and returns its entry. Returns -1 if the key needs the slow path, for
   * example because it contains escapes, unsorted tags or an empty tag.
   */
  private addPlainKey(start: number, end: number, keyHash: number): number {
    const { buffer, texts, tagKeys, tagValues } = this;
    const first = buffer[start];
    if (end - start > maxPlainKeyLength || isBlank(first) || first === hash) return -1;
    if (markLength(buffer, start) > 0) return -1;
    if (indexIn(buffer, backslash, start, end) < end) return -1;
    let stop = indexIn(buffer, comma, start, end);
    if (stop === start) return -1;
    const name = texts.read(buffer, start, stop);
    let count = 0;
    while (stop < end) {
      const begin = stop + 1;
      stop = indexIn(buffer, comma, begin, end);
      const split = indexIn(buffer, equals, begin, stop);
      if (split === begin || split >= stop - 1 || indexIn(buffer, equals, split + 1, stop) < stop) return -1;
      const tag = texts.read(buffer, begin, split);
      if (count > 0 && byteOrder(tagKeys[count - 1] ?? '', tag) >= 0) return -1;
      tagKeys[count] = tag;
      tagValues[count] = texts.read(buffer, split + 1, stop);
      count++;
    }
    if (tagKeys.length > count) tagKeys.length = tagValues.length = count;
    return this.addSeries(buffer, start, end, keyHash, name, tagKeys, tagValues);
  }

  private addSeries(...series: Parameters<SeriesTable['add']>): number {
    const before = this.series.weight;
    const entry = this.series.add(...series);
    this.allowance.take(this.series.weight - before);
    return entry;
  }

  private follow(entry: number): void {
    if (this.previousSeries >= 0) this.series.setFollower(this.previousSeries, entry);
    this.previousSeries = entry;
  }

  /** Reads the fields, including the space or newline after them. */
  private readFields(builder: BlockBuilder): boolean {
    const buffer = this.buffer;
    const { measurement } = builder;
    let guess = 0;
    for (;;) {
      const field = this.readName(measurement, guess);
      if (field < 0) return false;
      const first = buffer[this.position] ?? 0;
      const isRead =
        first === quote
          ? this.readString(builder, field)
          : (first >= 0x30 && first <= 0x39) || first === minus
            ? this.readNumber(builder, field)
            : this.readBoolean(builder, field);
      if (!isRead) return false;
      const next = buffer[this.position];
      if (next !== comma) return next === undefined || next === newline || next === space;
      this.position++;
      guess = field + 1;
    }
  }

  /**
   * Reads a field name and its equals sign. Returns the field's index, or -1 if the line needs the slow path. First
   * tries `guess`, the index of the field that usually comes next.
   */
  private readName(measurement: Measurement, guess: number): number {
    const { buffer, view, position } = this;
    const bytes = measurement.fields[guess]?.bytes;
    if (bytes !== undefined) {
      const length = bytes.byteLength;
      if (buffer[position + length] === equals && areSame(bytes, 0, view, position, length)) {
        this.position = position + length + 1;
        return guess;
      }
    }
    return this.searchName(measurement);
  }

  private searchName(measurement: Measurement): number {
    const { buffer, view, position } = this;
    let end = position;
    for (; buffer[end] !== equals; end++) {
      const byte = buffer[end];
      if (
        byte === undefined ||
        byte === newline ||
        byte === space ||
        byte === comma ||
        byte === backslash ||
        byte === quote
      )
        return -1;
    }
    if (end === position || isBlank(buffer[position])) return -1;
    this.position = end + 1;
    const known = measurement.fields;
    if (known.length > comparedFields) {
      const index = measurement.knownIndex(this.texts.read(buffer, position, end)) ?? -1;
      return known[index]?.bytes === undefined ? -1 : index;
    }
    for (let index = 0; index < known.length; index++) {
      const bytes = known[index]?.bytes;
      if (bytes === undefined || bytes.byteLength !== end - position) continue;
      if (areSame(bytes, 0, view, position, bytes.byteLength)) return index;
    }
    return -1;
  }

  /** Reads a number of up to 15 digits, which may contain a decimal point. An `i` or `u` suffix marks an integer. */
  private readNumber(builder: BlockBuilder, field: number): boolean {
    const buffer = this.buffer;
    let i = this.position;
    const isNegative = buffer[i] === minus;
    if (isNegative) i++;
    const firstDigit = i;
    let value = 0;
    let byte = buffer[i] ?? 0;
    while (byte >= 0x30 && byte <= 0x39) {
      value = value * 10 + (byte - 0x30);
      byte = buffer[++i] ?? 0;
    }
    let digits = i - firstDigit;
    if (digits === 0) return false;
    if (byte === letterI) {
      if (digits > maxExactDigits) return false;
      this.position = i + 1;
      return this.putNumber(builder.column(field, 'int'), builder, isNegative && value !== 0 ? -value : value);
    }
    if (byte === dot) {
      const firstDecimal = ++i;
      byte = buffer[i] ?? 0;
      while (byte >= 0x30 && byte <= 0x39) {
        value = value * 10 + (byte - 0x30);
        byte = buffer[++i] ?? 0;
      }
      const decimals = i - firstDecimal;
      digits += decimals;
      if (digits > maxExactDigits) return false;
      value /= powersOfTen[decimals] ?? 1;
    } else if (digits > maxExactDigits) return false;
    else if (byte === letterU && !isNegative) {
      this.position = i + 1;
      return this.putNumber(builder.column(field, 'int'), builder, value);
    }
    this.position = i;
    return this.putNumber(builder.column(field, 'float'), builder, isNegative ? -value : value);
  }

  private putNumber(column: ColumnBuilder | undefined, builder: BlockBuilder, value: number): boolean {
    if (column === undefined) return false;
    column.setNumber(builder.rows, value);
    return true;
  }

  private readString(builder: BlockBuilder, field: number): boolean {
    const buffer = this.buffer;
    const start = this.position + 1;
    let i = start;
    for (let byte = buffer[i]; byte !== quote; byte = buffer[++i])
      if (byte === undefined || byte === backslash) return false;
    const column = builder.column(field, 'string');
    if (column === undefined) return false;
    column.setCell(builder.rows, this.texts.read(buffer, start, i));
    this.position = i + 1;
    return true;
  }

  private readBoolean(builder: BlockBuilder, field: number): boolean {
    const buffer = this.buffer;
    let i = this.position;
    for (
      let byte = buffer[i];
      byte !== undefined && byte !== comma && byte !== space && byte !== newline;
      byte = buffer[++i]
    ) {
      if (i - this.position > 5) return false;
    }
    const value = booleanOf(this.texts.read(buffer, this.position, i));
    const column = value === undefined ? undefined : builder.column(field, 'bool');
    if (value === undefined || column === undefined) return false;
    column.setCell(builder.rows, value);
    this.position = i;
    return true;
  }

  /** Reads the optional timestamp and the newline. */
  private readTime(): boolean {
    const buffer = this.buffer;
    let i = this.position;
    while (buffer[i] === space) i++;
    const start = i;
    let byte = buffer[i] ?? newline;
    if (byte === newline) {
      this.setTime(undefined);
      this.position = i + 1;
      return true;
    }
    while (byte >= 0x30 && byte <= 0x39) byte = buffer[++i] ?? newline;
    const fraction = fractionDigits[this.precision];
    const digits = i - start - fraction;
    if (byte !== newline || fraction < 0 || i === start || digits > 10) return false;
    let seconds = 0;
    let nanos = 0;
    const point = Math.max(start, i - fraction);
    for (let k = start; k < point; k++) seconds = seconds * 10 + ((buffer[k] ?? 0) - 0x30);
    for (let k = point; k < i; k++) nanos = nanos * 10 + ((buffer[k] ?? 0) - 0x30);
    // Timestamps near or above the 64-bit limit take the slow path, which does an exact range check.
    if (seconds > 9_223_372_035) return false;
    // So do those that `auto` doesn't read as nanoseconds.
    if (seconds < leastAutoSeconds && this.precision === 'auto') return false;
    this.seconds = seconds;
    this.nanos = nanos * (nanosPerUnit[this.precision] ?? 1);
    this.position = i + 1;
    return true;
  }

  private setTime(given: PointTime | undefined): void {
    const time = given ?? (this.fallbackTime ??= defaultTime(this.nowNs, this.precision));
    this.seconds = time.seconds;
    this.nanos = time.nanos;
  }

  // ---- slow path: all other lines ----

  private readAnyLine(): void {
    // A body that was joined from several files can have a byte order mark before any line.
    let start = this.position + markLength(this.buffer, this.position);
    let end = lineEnd(this.buffer, start);
    this.position = end + 1;
    if (this.buffer[end - 1] === carriageReturn) end--;
    while (start < end && isBlank(this.buffer[start])) start++;
    if (start >= end || this.buffer[start] === hash) return;
    const line = this.buffer.subarray(start, end);
    const scanned = scanLine(line, this.precision);
    if (scanned.ok) this.addLine(scanned.value);
    else this.addError(line, scanned.error);
  }

  private addError(line: Uint8Array, reason: string): void {
    const quoted =
      line.length > quotedLineLimit ? `${decodeMixed(line.subarray(0, quotedLineLimit))}…` : decodeMixed(line);
    const text = `unable to parse '${quoted}': ${reason.slice(0, quotedLineLimit)}`;
    this.errors.push(text);
    this.errorsLength += text.length;
    if (this.errorsLength < errorsLimit || this.position >= this.buffer.length) return;
    this.errors.push(
      `the remaining ${this.buffer.length - this.position} bytes were skipped because there were too many errors`,
    );
    this.position = this.buffer.length;
  }

  private addLine(line: ScannedLine): void {
    const keyHash = hashOf(line.key);
    let entry = this.series.find(line.key, 0, line.key.length, keyHash);
    if (entry < 0) {
      const { key, tagKeys, tagValues } = line;
      entry = this.addSeries(key, 0, key.length, keyHash, line.measurement, tagKeys, tagValues);
    }
    this.follow(entry);
    const measurement = this.series.measurementAt(entry);
    if (!this.putFields(this.builderOf(measurement), line)) {
      // A field has changed its type within the body, so the earlier rows become a separate block.
      this.cut(measurement);
      this.putFields(this.builderOf(measurement), line);
    }
    this.setTime(line.time);
    this.endRow(this.builderOf(measurement), this.series.tagIdAt(entry));
  }

  private putFields(builder: BlockBuilder, line: ScannedLine): boolean {
    for (const { name, type, value } of line.fields) {
      if (!put(builder, this.fieldOf(builder.measurement, name), type, value)) return false;
    }
    return true;
  }

  private fieldOf(measurement: Measurement, name: string): number {
    const known = measurement.knownIndex(name);
    if (known !== undefined) return known;
    const count = measurement.fields.length;
    if (count >= maxFields) this.isTooWide = true;
    // The limit is doubled because the measurement may already have `maxFields` fields from earlier requests, and the
    // current request may add another `maxFields`.
    if (count >= 2 * maxFields)
      throw new BodyTooCostly(`measurement '${measurement.name.slice(0, 100)}' has more than ${maxFields} fields`);
    this.allowance.take(costs.field);
    this.series.weight += costs.field;
    return measurement.addField(name);
  }

  // ---- rows and blocks ----

  private builderOf(measurement: Measurement): BlockBuilder {
    if (this.current?.measurement === measurement) return this.current;
    let builder = this.builders.get(measurement);
    if (builder === undefined) {
      // Estimates how many of the remaining rows belong to this measurement.
      const rest = (this.buffer.length - this.position) / typicalLineBytes / (this.builders.size + 1);
      builder = new BlockBuilder(measurement, this.blocks.length, Math.ceil(rest), this.allowance);
      this.blocks.push(undefined);
      this.builders.set(measurement, builder);
    }
    this.current = builder;
    return builder;
  }

  private endRow(builder: BlockBuilder, tagId: number): void {
    const runs = this.runs;
    if (runs[runs.length - 2] === builder.index) runs[runs.length - 1] = (runs[runs.length - 1] ?? 0) + 1;
    else runs.push(builder.index, 1);
    builder.endRow(tagId, this.seconds, this.nanos);
    this.rowCount++;
    if (builder.rows === builder.limit) this.cut(builder.measurement);
  }

  private cut(measurement: Measurement): void {
    const builder = this.builders.get(measurement);
    if (builder === undefined) return;
    this.finish(builder);
    this.builders.delete(measurement);
    this.current = undefined;
  }
}

/** Index of a byte between `start` and `end - 1`, or `end` if it is not there. */
function indexIn(buffer: Uint8Array, byte: number, start: number, end: number): number {
  let i = start;
  while (i < end && buffer[i] !== byte) i++;
  return i;
}

function put(builder: BlockBuilder, field: number, type: FieldType, value: FieldValue): boolean {
  const column = builder.column(field, type);
  if (column === undefined) return false;
  if (typeof value === 'bigint') column.setBigint(builder.rows, value);
  else if (typeof value === 'number') column.setNumber(builder.rows, value);
  else column.setCell(builder.rows, value);
  return true;
}

/** All of these can be represented exactly as doubles. */
const powersOfTen: readonly number[] = [
  1, 1e1, 1e2, 1e3, 1e4, 1e5, 1e6, 1e7, 1e8, 1e9, 1e10, 1e11, 1e12, 1e13, 1e14, 1e15,
];

/** The number of sub-second digits in a timestamp. -1 if the unit is longer than a second. */
const fractionDigits: Readonly<Record<ReadPrecision, number>> = { n: 9, u: 6, ms: 3, s: 0, m: -1, h: -1, auto: 9 };
const nanosPerUnit: Readonly<Record<ReadPrecision, number>> = {
  n: 1,
  u: 1000,
  ms: 1_000_000,
  s: 1,
  m: 1,
  h: 1,
  auto: 1,
};
