/**
 * The parser's place in a body, and its fast path for fields and timestamps. A method that returns false has met
 * something unusual or invalid, and the slow path must read the line again from its start.
 */
import { textOf } from '../../base/bytes/utf8.ts';
import type { BlockBuilder } from './block-builder.ts';
import {
  comma,
  digitsEnd,
  dot,
  equals,
  letterI,
  letterU,
  minus,
  nameEnd,
  newline,
  plainEnd,
  plus,
  quote,
  space,
  stringEnd,
} from './bytes.ts';
import { longDecimal, powersOfTen } from './long-decimal.ts';
import type { Measurement } from './measurement.ts';
import { RecentTexts } from './recent-texts.ts';
import { areSame, viewOf } from './same-bytes.ts';
import { autoRangeSeconds, defaultTime, type PointTime, type ReadPrecision } from './scan-time.ts';
import { booleanOf, isExponent, unescapeString } from './scan-value.ts';

const leastAutoSeconds = autoRangeSeconds / 1_000;
/** Numbers from here on are near the limit of 64 bits or above it. The slow path checks their range. */
const hugeNumber = 9.2e18;
const noBytes = new Uint8Array(0);
const noView = viewOf(noBytes);

type FieldOf = (measurement: Measurement, name: string) => number;

export class LineCursor {
  private readonly fieldOf: FieldOf;
  readonly texts = new RecentTexts();
  buffer: Uint8Array = noBytes;
  view = noView;
  position = 0;
  /** The time of the last line. */
  seconds = 0;
  nanos = 0;
  private precision: ReadPrecision = 'n';
  private fraction = 0;
  private nowNs = 0n;
  /** The time of lines without a timestamp. Computed for the first such line, because most bodies have none. */
  private fallbackTime: PointTime | undefined;
  /** Where the digits of `seconds` and `nanos` are in the body. The length is 0 if that is not known. */
  private timeStart = 0;
  private timeLength = 0;

  /** `fieldOf` returns a field's index, and adds the field if it is new. */
  constructor(fieldOf: FieldOf) {
    this.fieldOf = fieldOf;
  }

  open(body: Uint8Array, { precision, nowNs }: { readonly precision: ReadPrecision; readonly nowNs: bigint }): void {
    this.buffer = body;
    this.view = viewOf(body);
    this.position = this.timeLength = 0;
    this.precision = precision;
    this.fraction = fractionDigits[precision];
    this.nowNs = nowNs;
    this.fallbackTime = undefined;
  }

  /** Lets the body be freed. */
  close(): void {
    this.buffer = noBytes;
    this.view = noView;
  }

  /** Reads the fields into the builder's current row. */
  readFields(builder: BlockBuilder): boolean {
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
      if (buffer[this.position] !== comma) return true;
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
    const expected = guess < measurement.fields.length ? measurement.fields[guess] : undefined;
    if (expected !== undefined && expected.length > 0) {
      const { start, length } = expected;
      if (buffer[position + length] === equals && areSame(measurement.names, start, view, position, length)) {
        this.position = position + length + 1;
        return guess;
      }
    }
    // Telegraf writes a measurement's fields in a different order each time.
    const end = nameEnd(buffer, position);
    this.position = end + 1;
    if (buffer[end] !== equals || end === position) return -1;
    const known = measurement.findField(view, position, end);
    return known >= 0 ? known : this.fieldOf(measurement, this.texts.read(buffer, position, end).replaceAll('\\', ''));
  }

  /** Reads a number. An `i` or `u` suffix marks an integer. */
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
    if (i === firstDigit || value >= hugeNumber) return false;
    if (byte === letterI || (byte === letterU && !isNegative)) {
      const column = builder.column(field, 'int');
      if (value > Number.MAX_SAFE_INTEGER) column?.setBigint(builder.rows, BigInt(textOf(buffer, this.position, i)));
      else column?.setNumber(builder.rows, isNegative && value !== 0 ? -value : value);
      this.position = i + 1;
      return column !== undefined;
    }
    let decimals = 0;
    if (byte === dot) {
      const firstDecimal = ++i;
      byte = buffer[i] ?? 0;
      while (byte >= 0x30 && byte <= 0x39) {
        value = value * 10 + (byte - 0x30);
        byte = buffer[++i] ?? 0;
      }
      decimals = i - firstDecimal;
    }
    this.position = i;
    if (isExponent(byte)) decimals -= this.readExponent();
    // One division of two exact doubles is rounded correctly.
    const isExact = value <= Number.MAX_SAFE_INTEGER && decimals >= 0 && decimals < powersOfTen.length;
    value = isExact
      ? value / (powersOfTen[decimals] ?? 1)
      : longDecimal(buffer, firstDigit, i, decimals, this.position);
    if (!Number.isFinite(value)) return false;
    const column = builder.column(field, 'float');
    column?.setNumber(builder.rows, isNegative ? -value : value);
    return column !== undefined;
  }

  /** Reads from the `e` on. Returns NaN if no digits follow. */
  private readExponent(): number {
    const { buffer } = this;
    const sign = buffer[this.position + 1];
    const start = this.position + (sign === minus || sign === plus ? 2 : 1);
    this.position = digitsEnd(buffer, start);
    const exponent = this.position === start ? Number.NaN : integerIn(buffer, start, this.position);
    return sign === minus ? -exponent : exponent;
  }

  private readString(builder: BlockBuilder, field: number): boolean {
    const buffer = this.buffer;
    const start = this.position + 1;
    const i = stringEnd(buffer, start);
    if (i < 0) return false;
    const column = builder.column(field, 'string');
    if (column === undefined) return false;
    column.setCell(builder.rows, unescapeString(this.texts.read(buffer, start, i)));
    this.position = i + 1;
    return true;
  }

  private readBoolean(builder: BlockBuilder, field: number): boolean {
    const buffer = this.buffer;
    const i = plainEnd(buffer, this.position);
    const value = booleanOf(this.texts.read(buffer, this.position, i));
    const column = value === undefined ? undefined : builder.column(field, 'bool');
    if (value === undefined || column === undefined) return false;
    column.setCell(builder.rows, value);
    this.position = i;
    return true;
  }

  /** Reads what follows the fields: the optional timestamp and the newline. */
  readTime(): boolean {
    const buffer = this.buffer;
    let start = this.position;
    while (buffer[start] === space) start++;
    if ((buffer[start] ?? newline) === newline) {
      this.setTime(undefined);
      this.position = start + 1;
      return true;
    }
    if (start === this.position) return false;
    const { view, timeLength, fraction } = this;
    const isAsLong = buffer[start + timeLength] === newline;
    const end = isAsLong ? start + timeLength : digitsEnd(buffer, start);
    this.position = end + 1;
    // The lines of one report share their time.
    if (isAsLong && areSame(view, this.timeStart, view, start, timeLength)) return true;
    if ((buffer[end] ?? newline) !== newline || fraction < 0 || end - start - fraction > 10) return false;
    const point = Math.max(start, end - fraction);
    const seconds = integerIn(buffer, start, point);
    const nanos = integerIn(buffer, point, end);
    if (seconds < 0 || nanos < 0) return false;
    // Timestamps near or above the 64-bit limit take the slow path, which does an exact range check.
    if (seconds > 9_223_372_035) return false;
    // So do those that `auto` doesn't read as nanoseconds.
    if (seconds < leastAutoSeconds && this.precision === 'auto') return false;
    this.timeStart = start;
    this.timeLength = end - start;
    this.seconds = seconds;
    this.nanos = nanos * (powersOfTen[9 - fraction] ?? 1);
    return true;
  }

  setTime(given: PointTime | undefined): void {
    const time = given ?? (this.fallbackTime ??= defaultTime(this.nowNs, this.precision));
    this.seconds = time.seconds;
    this.nanos = time.nanos;
    this.timeLength = 0;
  }
}

/** The number of sub-second digits in a timestamp. -1 if the unit is longer than a second. */
const fractionDigits: Readonly<Record<ReadPrecision, number>> = { n: 9, u: 6, ms: 3, s: 0, m: -1, h: -1, auto: 9 };

/** The value of the digits from `start` to `end - 1`, or -1 if there is any other byte. */
function integerIn(buffer: Uint8Array, start: number, end: number): number {
  let value = 0;
  for (let i = start; i < end; i++) {
    const digit = (buffer[i] ?? 0) - 0x30;
    if (digit < 0 || digit > 9) return -1;
    value = value * 10 + digit;
  }
  return value;
}
