/**
 * Parses line protocol into blocks directly from the request bytes, without allocating a string per token or an object
 * per point.
 *
 * A `LineProtocolParser` lasts for the member's lifetime and caches the series and field names that it has seen.
 * Typical lines are read in a single pass. Any other line (with unusual escapes, quotes in names or
 * errors) is reread from the start by `scan-line.ts`, which implements all the rules of Kapacitor 1.5.4.
 * Unlike 1.5.4, the parser also accepts CRLF, byte order marks, UTF-16 and Windows-1252.
 */
import { byteOrder } from '../../base/go/byte-order.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { markLength, withoutUtf16 } from '../../base/files/text-decoding.ts';
import type { Block, FieldType, FieldValue, WriteBody } from '../block.ts';
import type { ColumnBuilder } from '../column-builder.ts';
import { Allowance, BodyTooCostly, maxFields } from './allowance.ts';
import { BlockBuilder, bytesPerCell, type BlockSource } from './block-builder.ts';
import {
  backslash,
  carriageReturn,
  comma,
  equals,
  hash,
  isBlank,
  isSeparator,
  maxPlainKeyLength,
  newline,
  plainEnd,
  space,
} from './bytes.ts';
import { LineCursor } from './line-cursor.ts';
import type { Measurement } from './measurement.ts';
import { hashOf } from './same-bytes.ts';
import { lineEnd, scanLine, unescapeName, unescapeTag } from './scan-line.ts';
import type { ScannedLine } from './scan-line.ts';
import type { ReadPrecision } from './scan-time.ts';
import { textIn } from './scan-value.ts';
import { SeriesCache, type SeriesLimits } from './series-cache.ts';
import type { SeriesTable } from './series-table.ts';
import { skipTagsAndFields } from './skip-line.ts';

export interface ParseRequest {
  readonly database: string;
  readonly retentionPolicy: string;
  readonly precision: ReadPrecision;
  /** The default timestamp for lines that have none, in nanoseconds since 1970. */
  readonly nowNs: bigint;
  /** If this says no, the measurement's lines may be only checked and counted. By default, all are read. */
  readonly isRead?: (measurement: string) => boolean;
}

export interface InvalidLine {
  /** 1-based. */
  readonly number: number;
  /** Its place in the body. */
  readonly start: number;
  readonly end: number;
  readonly text: string;
  readonly reason: string;
}

/** Returns whether to read on. */
type OnInvalid = (line: InvalidLine) => boolean;

/** One measurement's share of what is being parsed. */
interface Share extends BlockSource {
  readonly isRead: boolean;
  /** The table that the builder's rows refer to. */
  table: SeriesTable | undefined;
  builder: BlockBuilder | undefined;
  rows: number;
  skipped: number;
  /** The share of the line that came after this measurement's last line. */
  next: Share | undefined;
}

/** How many bytes of an invalid line are quoted in the error response. */
const quotedLineLimit = 16_384;
/** The error for one request body names no more lines once it is this long. */
const errorsLimit = 262_144;
/** A block has a little more room than it is expected to need, because growing copies every column. */
const spareRows = 1.05;
const shortLineBytes = 40;
const noRequest: ParseRequest = { database: '', retentionPolicy: '', precision: 'n', nowNs: 0n };

export class LineProtocolParser {
  private readonly cache: SeriesCache;
  private readonly cursor = new LineCursor((measurement, name) => this.fieldOf(measurement, name));
  private request = noRequest;
  private totalBytes = 0;
  private blocks: (Block | undefined)[] = [];
  private shares = new Map<string, Share>();
  private previous: Share | undefined;
  private runs: number[] = [];
  private rowCount = 0;
  private errors: string[] = [];
  private errorsLength = 0;
  private onInvalid: OnInvalid | undefined;
  private readonly allowance = new Allowance();
  /** True if a measurement has so many fields that the next request body must start with an empty cache. */
  private isTooWide = false;
  /** The tag keys of the current line. The array is reused, because most lines have the same number of tags. */
  private readonly tagKeys: string[] = [];
  private readonly tagValues: string[] = [];

  constructor(limits: SeriesLimits = {}) {
    this.cache = new SeriesCache(limits, this.allowance);
  }

  /** The number of cached series. */
  get seriesCount(): number {
    return this.cache.size;
  }

  /** Call this when memory is short. Returns false if the cache of series has nothing to give up. */
  shrinkCache(): boolean {
    return this.cache.shrink();
  }

  /**
   * Returns all points in a body. If any line is invalid, no points are returned, and the error has one message for
   * each invalid line: `unable to parse 'LINE': REASON`. Without `onInvalid`, reading stops when the error is full.
   */
  parse(body: Uint8Array, request: ParseRequest, onInvalid?: OnInvalid): Result<WriteBody, string> {
    return this.parseTogether([body], request, onInvalid);
  }

  /** Like `parse`, for several bodies whose points share blocks. No line continues from one body into the next. */
  parseTogether(
    bodies: readonly Uint8Array[],
    request: ParseRequest,
    onInvalid?: OnInvalid,
  ): Result<WriteBody, string> {
    this.begin(bodies, request);
    this.onInvalid = onInvalid;
    try {
      for (const body of bodies) this.readLines(withoutUtf16(body));
    } catch (error) {
      if (!(error instanceof BodyTooCostly)) throw error;
      this.errors.push(error.message);
    }
    return this.end();
  }

  private readLines(body: Uint8Array): void {
    const { cursor } = this;
    const { length } = body;
    cursor.open(body, this.request);
    // The last body's series may have overflowed, while this one's are cached.
    if (this.previous !== undefined)
      for (const share of this.shares.values()) this.changeTable(share, share.measurement.series ?? share.table);
    for (let number = 1; cursor.position < length; number++) {
      const start = cursor.position;
      if (body[start] === newline) cursor.position++;
      else if (!this.readCommonLine(start)) this.readAnyLine(start, number);
    }
  }

  private begin(bodies: readonly Uint8Array[], request: ParseRequest): void {
    if (this.isTooWide) this.cache.clear();
    this.isTooWide = false;
    this.cache.tidy(request.nowNs);
    this.allowance.renew();
    this.request = request;
    this.totalBytes = bodies.reduce((sum, { length }) => sum + length, 0);
    this.runs = [];
    this.rowCount = 0;
    this.errors = [];
    this.errorsLength = 0;
  }

  private end(): Result<WriteBody, string> {
    const { blocks, runs, rowCount, errors } = this;
    const skipped: Pick<Block, 'name' | 'length'>[] = [];
    for (const share of errors.length === 0 ? this.shares.values() : []) {
      this.cut(share);
      share.measurement.rowsPerByte = share.rows / this.totalBytes;
      if (share.skipped > 0) skipped.push({ name: share.measurement.name, length: share.skipped });
    }
    this.cursor.close();
    this.blocks = [];
    // Create a new `Map` instead of clearing the old one. When a `Map` is cleared, V8 links its old internal table to
    // the new table. Once any table in that chain reaches the old generation, all later tables and their contents
    // survive minor garbage collections.
    this.shares = new Map();
    this.previous = this.onInvalid = undefined;
    if (errors.length > 0) return err(errors.join('\n'));
    return ok({ blocks: blocks.filter((block) => block !== undefined), runs, rowCount, skipped });
  }

  // ---- fast path: typical lines ----

  /** Reads the line at `start` and advances past it. If the line needs the slow path, returns false and adds no row. */
  private readCommonLine(start: number): boolean {
    const { buffer, view } = this.cursor;
    const expected = this.previous?.next;
    const guessed = expected?.table?.guess(buffer, view, start) ?? -1;
    if (expected !== undefined && guessed >= 0) return this.readRow(expected, guessed, start);

    const nameEnd = plainEnd(buffer, start);
    const isPlain = buffer[nameEnd] === comma || buffer[nameEnd] === space;
    const name = this.readMeasurement(start, isPlain ? nameEnd : separatorAt(buffer, start, comma), isPlain);
    if (name === undefined) return false;
    const share = this.shareOf(name);
    if (this.previous !== undefined) this.previous.next = share;
    if (!share.isRead && isPlain && this.skipRow(share, nameEnd)) return true;
    const entry = this.readKey(share, start);
    return entry >= 0 && this.readRow(share, entry, start);
  }

  private readMeasurement(start: number, end: number, isPlain: boolean): string | undefined {
    const { buffer, texts } = this.cursor;
    const first = buffer[start];
    if (end <= start || end - start > maxPlainKeyLength) return undefined;
    if (isBlank(first) || first === hash || markLength(buffer, start) > 0) return undefined;
    return isPlain ? texts.read(buffer, start, end) : unescapeName(buffer, start, end);
  }

  private skipRow(share: Share, nameEnd: number): boolean {
    const { cursor } = this;
    cursor.position = skipTagsAndFields(cursor.buffer, nameEnd);
    if (cursor.position < 0 || !cursor.readTime()) return false;
    this.previous = share;
    share.skipped++;
    this.rowCount++;
    return true;
  }

  private readRow(share: Share, entry: number, start: number): boolean {
    const { cursor } = this;
    const builder = this.builderOf(share);
    cursor.position = start + this.tableOf(share).keyLength(entry) + 1;
    if (!cursor.readFields(builder) || !cursor.readTime()) return false;
    this.endRow(share, builder, entry);
    return true;
  }

  /**
   * Reads the line's series key (the measurement and tags) and returns its entry in the share's table. Returns -1 if
   * the line needs the slow path.
   */
  private readKey(share: Share, start: number): number {
    const { buffer, view } = this.cursor;
    const guessed = this.tableOf(share).guess(buffer, view, start);
    if (guessed >= 0) return guessed;
    const end = separatorAt(buffer, start, space);
    if (end < 0) return -1;
    const keyHash = hashOf(view, start, end);
    const entry = this.findSeries(share, start, end, keyHash);
    return entry >= 0 ? entry : this.addPlainKey(share, start, end, keyHash);
  }

  /** Returns -1 if the series is new. The share's table then has room for it. */
  private findSeries(share: Share, start: number, end: number, keyHash: number): number {
    const { view } = this.cursor;
    const entry = this.tableOf(share).find(view, start, end, keyHash);
    if (entry >= 0) return entry;
    const other = this.cache.tableWithRoom(share.measurement);
    if (other === share.table) return -1;
    this.changeTable(share, other);
    return other.find(view, start, end, keyHash);
  }

  /**
   * Adds a new series key to the share's table and returns its entry. Returns -1 if the key needs the slow path, for
   * example because it contains an empty or repeated tag.
   */
  private addPlainKey(share: Share, start: number, end: number, keyHash: number): number {
    const { tagKeys, tagValues } = this;
    const { buffer, texts } = this.cursor;
    if (end - start > maxPlainKeyLength) return -1;
    let stop = indexIn(buffer, comma, start, end);
    let count = 0;
    while (stop < end) {
      const begin = stop + 1;
      stop = indexIn(buffer, comma, begin, end);
      const split = indexIn(buffer, equals, begin, stop);
      if (split === begin || split >= stop - 1 || indexIn(buffer, equals, split + 1, stop) < stop) return -1;
      const tag = unescapeTag(texts.read(buffer, begin, split));
      if (!this.insertTag(count++, tag, unescapeTag(texts.read(buffer, split + 1, stop)))) return -1;
    }
    if (tagKeys.length > count) tagKeys.length = tagValues.length = count;
    this.cache.countSeries(end - start);
    return this.tableOf(share).add(buffer, start, end, keyHash, tagKeys, tagValues);
  }

  /** Sorts a tag into the line's first `count` tags. Returns false if they have its key already. */
  private insertTag(count: number, key: string, value: string): boolean {
    const { tagKeys, tagValues } = this;
    let place = count;
    for (; place > 0; place--) {
      const before = tagKeys[place - 1] ?? '';
      const order = byteOrder(before, key);
      if (order === 0) return false;
      if (order < 0) break;
      tagKeys[place] = before;
      tagValues[place] = tagValues[place - 1] ?? '';
    }
    tagKeys[place] = key;
    tagValues[place] = value;
    return true;
  }

  // ---- slow path: all other lines ----

  private readAnyLine(position: number, number: number): void {
    const { buffer } = this.cursor;
    // A body that was joined from several files can have a byte order mark before any line.
    let start = position + markLength(buffer, position);
    let end = lineEnd(buffer, start);
    this.cursor.position = end + 1;
    if (buffer[end - 1] === carriageReturn) end--;
    while (start < end && isBlank(buffer[start])) start++;
    if (start >= end || buffer[start] === hash) return;
    const line = buffer.subarray(start, end);
    const scanned = scanLine(line, this.request.precision);
    if (scanned.ok) this.addLine(scanned.value, start);
    else this.addError({ number, start, end, text: quoted(line), reason: scanned.error.slice(0, quotedLineLimit) });
  }

  private addError(line: InvalidLine): void {
    const { cursor, errors } = this;
    if (this.errorsLength < errorsLimit) {
      const message = `unable to parse '${line.text}': ${line.reason}`;
      const remaining = cursor.buffer.length - cursor.position;
      errors.push(message);
      this.errorsLength += message.length;
      if (this.errorsLength >= errorsLimit && remaining > 0)
        errors.push(`the remaining ${remaining} bytes were skipped because there were too many errors`);
    }

    const goesOn = this.onInvalid?.(line) ?? this.errorsLength < errorsLimit;
    if (!goesOn) cursor.position = cursor.buffer.length;
  }

  private addLine(line: ScannedLine, start: number): void {
    const { buffer, view } = this.cursor;
    const share = this.shareOf(line.measurement);
    const end = start + line.keyLength;
    const keyHash = hashOf(view, start, end);
    let entry = this.findSeries(share, start, end, keyHash);
    if (entry < 0) {
      this.cache.countSeries(end - start);
      entry = this.tableOf(share).add(buffer, start, end, keyHash, line.tagKeys, line.tagValues);
    }
    if (!this.putFields(this.builderOf(share), line)) {
      // A field has changed its type within the body, so the earlier rows become a separate block.
      this.cut(share);
      this.putFields(this.builderOf(share), line);
    }
    this.cursor.setTime(line.time);
    this.endRow(share, this.builderOf(share), entry);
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
    return this.cache.addField(measurement, name);
  }

  // ---- rows and blocks ----

  private shareOf(name: string): Share {
    let share = this.shares.get(name);
    if (share === undefined) {
      const measurement = this.cache.measurement(name);
      const isRead = this.request.isRead?.(name) ?? true;
      const columnCount = isRead ? measurement.fields.length : 0;
      this.allowance.take(columnCount * bytesPerCell);
      share = {
        measurement,
        columns: new Array<ColumnBuilder | undefined>(columnCount),
        isSparse: false,
        isRead,
        table: undefined,
        builder: undefined,
        rows: 0,
        skipped: 0,
        next: undefined,
      };
      this.shares.set(name, share);
    }
    return share;
  }

  private tableOf(share: Share): SeriesTable {
    return (share.table ??= this.cache.tableOf(share.measurement));
  }

  /** A block has only one table of tags, so this ends the block. */
  private changeTable(share: Share, table: SeriesTable | undefined): void {
    if (table === share.table) return;
    this.cut(share);
    share.table = table;
  }

  private builderOf(share: Share): BlockBuilder {
    return (share.builder ??= this.newBuilder(share));
  }

  private newBuilder(share: Share): BlockBuilder {
    const { measurement, rows } = share;
    const expected = Math.round(spareRows * measurement.rowsPerByte * this.totalBytes) + 1 - rows;
    // The estimate can be far too high, so the more blocks a body has, the less it may reserve for another one.
    const affordable = this.totalBytes / shortLineBytes / (this.blocks.length + 1);
    return new BlockBuilder(share, this.blocks.push(undefined) - 1, Math.min(expected, affordable), this.allowance);
  }

  private endRow(share: Share, builder: BlockBuilder, entry: number): void {
    const { runs, cursor } = this;
    const last = runs.length - 1;
    if (last > 0 && runs[last - 1] === builder.index) runs[last] = (runs[last] ?? 0) + 1;
    else runs.push(builder.index, 1);
    builder.endRow(this.tableOf(share).use(entry), cursor.seconds, cursor.nanos);
    this.previous = share;
    this.rowCount++;
    if (builder.rows === builder.limit) this.cut(share);
  }

  private cut(share: Share): void {
    const { builder } = share;
    share.builder = undefined;
    if (builder === undefined) return;
    share.rows += builder.rows;
    const { database, retentionPolicy } = this.request;
    if (builder.rows > 0)
      this.blocks[builder.index] = builder.finish(database, retentionPolicy, this.tableOf(share).tags);
    builder.release();
  }
}

/**
 * The index of the next unescaped space or `separator`, or -1 if the line needs the slow path. An escaped space, comma
 * or equals sign is fine, because a key is looked up with its backslashes. The rules for any other backslash are
 * complicated: for example, Kapacitor 1.5.4 unescapes a double backslash in several passes.
 */
function separatorAt(buffer: Uint8Array, start: number, separator: number): number {
  for (let i = start; i < buffer.length; i++) {
    const byte = buffer[i];
    if (byte === space || byte === separator) return i;
    if (byte === newline) break;
    if (byte !== backslash) continue;
    if (!isSeparator(buffer[++i])) break;
  }
  return -1;
}

function quoted(line: Uint8Array): string {
  return line.length > quotedLineLimit ? `${textIn(line, 0, quotedLineLimit)}…` : textIn(line, 0, line.length);
}

/** Index of an unescaped byte in a part of a key that `separatorAt` has accepted, or `end` if it is not there. */
function indexIn(buffer: Uint8Array, byte: number, start: number, end: number): number {
  let i = start;
  while (i < end && buffer[i] !== byte) i += buffer[i] === backslash ? 2 : 1;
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
