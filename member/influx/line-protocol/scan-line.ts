/**
 * Reads one line, reproducing every escape, special case and error message of Kapacitor 1.5.4 (InfluxDB's `models`
 * package). `parse.ts` uses this for lines that its fast path can't handle.
 */
import { byteOrder } from '../../base/go/byte-order.ts';
import type { FieldType, FieldValue } from '../block.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { decodeMixed } from '../../base/files/text-decoding.ts';
import { maxFields } from './allowance.ts';
import { backslash, comma, equals, isBlank, minus, newline, quote, space } from './bytes.ts';
import { readValue, scanBoolean, scanNumber } from './scan-value.ts';
import { readTime } from './scan-time.ts';
import type { PointTime, ReadPrecision } from './scan-time.ts';

export interface ScannedLine {
  /** The series key (the measurement and tags, as in `cpu,host=a`), exactly as written in the line. */
  readonly key: Uint8Array;
  readonly measurement: string;
  readonly tagKeys: readonly string[];
  readonly tagValues: readonly string[];
  readonly fields: readonly ScannedField[];
  /** The timestamp, or undefined if the line has none. */
  readonly time: PointTime | undefined;
}

export interface ScannedField {
  readonly name: string;
  readonly type: FieldType;
  readonly value: FieldValue;
}

/**
 * Returns the index of the newline that ends the line, or the buffer's length. Newlines inside strings do not count.
 */
export function lineEnd(buffer: Uint8Array, start: number): number {
  let i = start;
  let isInFields = false;
  let isQuoted = false;
  let equalsSeen = 0;
  let commasSeen = 0;
  for (; i < buffer.length; i++) {
    const byte = buffer[i];
    if (byte === backslash) {
      i++;
      continue;
    }
    if (byte === space) isInFields = true;
    if (isInFields) {
      if (!isQuoted && byte === equals) equalsSeen++;
      else if (!isQuoted && byte === comma) commasSeen++;
      else if (byte === quote && equalsSeen > commasSeen) isQuoted = !isQuoted;
    }
    if (byte === newline && !isQuoted) return i;
  }
  return buffer.length;
}

/**
 * Parses one line, which must not have leading spaces or a trailing newline. An error message gives only the reason and
 * does not quote the line.
 */
export function scanLine(line: Uint8Array, precision: ReadPrecision): Result<ScannedLine, string> {
  const key = scanKey(line);
  if (!key.ok) return key;
  const fields = scanFields(line, key.value.end);
  if (!fields.ok) return fields;
  const time = readTime(line, fields.value.end, precision);
  if (!time.ok) return time;
  return ok({
    key: line.slice(0, key.value.end),
    measurement: key.value.measurement,
    tagKeys: key.value.tagKeys,
    tagValues: key.value.tagValues,
    fields: readFields(line.subarray(fields.value.start, fields.value.end)),
    time: time.value,
  });
}

interface Key {
  readonly end: number;
  readonly measurement: string;
  readonly tagKeys: readonly string[];
  readonly tagValues: readonly string[];
}

const maxKeyLength = 65535;

function scanKey(line: Uint8Array): Result<Key, string> {
  const name = scanMeasurement(line);
  if (!name.ok) return name;
  const tags = name.value.hasTags
    ? scanTags(line, name.value.end)
    : ok({ end: name.value.end, starts: [] as readonly number[] });
  if (!tags.ok) return tags;
  const { end, starts } = tags.value;
  // The key length is checked first, because parsing the tags could exhaust memory.
  if (end > maxKeyLength) return err(`max key length exceeded: ${end} > ${maxKeyLength}`);
  const pairs = starts.map((start, index) => {
    const stop = (starts[index + 1] ?? end + 1) - 1;
    const split = indexOfUnescaped(line, start, stop, equals);
    return {
      raw: decodeMixed(line.subarray(start, split)),
      key: unescapeTag(line.subarray(start, split)),
      value: unescapeTag(line.subarray(split + 1, stop)),
    };
  });
  pairs.sort((a, b) => byteOrder(a.raw, b.raw));
  if (pairs.some((pair, index) => index > 0 && pair.raw === pairs[index - 1]?.raw)) return err('duplicate tags');
  // Unescaping can change the order of the keys or make two keys equal. If two are equal, the last one wins.
  const byKey = new Map(pairs.map((pair) => [pair.key, pair.value]));
  const tagKeys = [...byKey.keys()].sort(byteOrder);
  const measurement = unescapeName(line.subarray(0, name.value.hasTags ? name.value.end - 1 : name.value.end));
  return ok({ end, measurement, tagKeys, tagValues: tagKeys.map((key) => byKey.get(key) ?? '') });
}

function scanMeasurement(line: Uint8Array): Result<{ end: number; hasTags: boolean }, string> {
  if (line.length === 0 || line[0] === comma) return err('missing measurement');
  for (let i = 1; i < line.length; i++) {
    if (line[i - 1] === backslash) continue;
    if (line[i] === comma) return ok({ end: i + 1, hasTags: true });
    if (line[i] === space) return ok({ end: i, hasTags: false });
  }
  return err('missing fields');
}

function scanTags(line: Uint8Array, start: number): Result<{ end: number; starts: readonly number[] }, string> {
  const starts: number[] = [];
  let i = start;
  for (;;) {
    if (i <= maxKeyLength) starts.push(i);
    const first = line[i];
    if (first === undefined || first === space || first === comma || first === equals) return err('missing tag key');
    i = nextSeparator(line, i + 1);
    if (line[i] !== equals) return err('missing tag value');
    i++;
    if (i >= line.length || line[i] === comma || line[i] === space) return err('missing tag value');
    i = nextSeparator(line, i + 1);
    if (i >= line.length) return err('missing fields');
    if (line[i] === equals) return err('invalid tag format');
    if (line[i] === space) return ok({ end: i, starts });
    i++;
  }
}

/** The index of the next unescaped space, comma or equals sign, or the line's length if there is none. */
function nextSeparator(line: Uint8Array, from: number): number {
  for (let i = from; i < line.length; i++)
    if (isUnescaped(line, i, space) || isUnescaped(line, i, comma) || isUnescaped(line, i, equals)) return i;
  return line.length;
}

/** Validates the fields as 1.5.4 does. The values are read in a second pass, which has different rules. */
function scanFields(line: Uint8Array, from: number): Result<{ start: number; end: number }, string> {
  let i = from;
  while (isBlank(line[i])) i++;
  const start = i;
  let isQuoted = false;
  let equalsSeen = 0;
  let commasSeen = 0;
  while (i < line.length) {
    const byte = line[i];
    if (byte === backslash && i + 1 < line.length) {
      i += 2;
      continue;
    }
    if (byte === quote && equalsSeen > commasSeen) {
      isQuoted = !isQuoted;
      i++;
      continue;
    }
    if (byte === equals && !isQuoted) {
      equalsSeen++;
      if (isUnescaped(line, i - 1, space) || isUnescaped(line, i - 1, comma)) return err('missing field key');
      const next = line[i + 1];
      if (next === undefined || next === comma || next === space) return err('missing field value');
      if (next !== quote) {
        const end = isNumberStart(next) ? scanNumber(line, i + 1) : scanBoolean(line, i + 1);
        if (!end.ok) return end;
        i = end.value;
        continue;
      }
    }
    if (byte === comma && !isQuoted && ++commasSeen >= maxFields) return err(`more than ${maxFields} fields`);
    if (byte === space && !isQuoted) break;
    i++;
  }
  if (isQuoted) return err('unbalanced quotes');
  if (equalsSeen === 0 || commasSeen !== equalsSeen - 1) return err('invalid field format');
  return ok({ start, end: i });
}

function readFields(fields: Uint8Array): ScannedField[] {
  const found: ScannedField[] = [];
  let i = 0;
  while (i < fields.length) {
    const split = indexOfUnescaped(fields, i, fields.length, equals);
    const name = unescapeName(fields.subarray(i, split));
    const end = valueEnd(fields, split + 1);
    const read = readValue(fields.subarray(split + 1, end));
    if (name !== '' && read !== undefined) found.push({ name, ...read });
    i = end + 1;
  }
  return found;
}

function valueEnd(fields: Uint8Array, start: number): number {
  let isQuoted = false;
  for (let i = start; i < fields.length; i++) {
    const byte = fields[i];
    if (byte === backslash && (fields[i + 1] === quote || fields[i + 1] === backslash)) i++;
    else if (byte === quote) isQuoted = !isQuoted;
    else if (byte === comma && !isQuoted) return i;
  }
  return fields.length;
}

function isNumberStart(byte: number): boolean {
  return (byte >= 0x30 && byte <= 0x39) || byte === 0x2e || byte === minus || byte === 0x4e || byte === 0x6e;
}

function isUnescaped(line: Uint8Array, index: number, byte: number): boolean {
  return line[index] === byte && line[index - 1] !== backslash;
}

function indexOfUnescaped(bytes: Uint8Array, start: number, end: number, wanted: number): number {
  for (let i = start; i < end; i++) if (bytes[i] === wanted && (i === 0 || bytes[i - 1] !== backslash)) return i;
  return end;
}

/** In tags, a backslash escapes a comma, a space and an equals sign. */
function unescapeTag(bytes: Uint8Array): string {
  return decodeMixed(bytes).replaceAll('\\,', ',').replaceAll('\\ ', ' ').replaceAll('\\=', '=');
}

/** In measurement and field names, a backslash escapes a comma, a space, an equals sign or a double quote. */
export function unescapeName(bytes: Uint8Array): string {
  return decodeMixed(bytes).replaceAll(/\\([," =])/g, '$1');
}
