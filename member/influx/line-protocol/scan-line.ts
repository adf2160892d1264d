/**
 * Reads one line, reproducing every escape, special case and error message of Kapacitor 1.5.4 (InfluxDB's `models`
 * package). `parse.ts` uses this for lines that its fast path can't handle.
 */
import { byteOrder } from '../../base/go/byte-order.ts';
import type { FieldType, FieldValue } from '../block.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { maxFields } from './allowance.ts';
import { backslash, comma, equals, isBlank, minus, newline, quote, space } from './bytes.ts';
import { readValue, scanBoolean, scanNumber, textIn } from './scan-value.ts';
import { readTime } from './scan-time.ts';
import type { PointTime, ReadPrecision } from './scan-time.ts';

export interface ScannedLine {
  /** The length of the series key (the measurement and tags, as in `cpu,host=a`), with which the line begins. */
  readonly keyLength: number;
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
  const scannedKey = scanKey(line);
  if (!scannedKey.ok) return scannedKey;
  const key = scannedKey.value;
  const fields = scanFields(line, key.end);
  if (!fields.ok) return fields;
  const time = readTime(line, fields.value.end, precision);
  if (!time.ok) return time;

  // Unescaping can change the order of the keys or make two keys equal. If two are equal, the last one wins.
  const byKey = new Map(key.tags.map((tag) => [unescapeTag(tag.key), unescapeTag(textIn(line, tag.start, tag.end))]));
  const tagKeys = [...byKey.keys()].sort(byteOrder);
  return ok({
    keyLength: key.end,
    measurement: unescapeName(line, 0, key.nameEnd),
    tagKeys,
    tagValues: tagKeys.map((name) => byKey.get(name) ?? ''),
    fields: readFields(line.subarray(fields.value.start, fields.value.end)),
    time: time.value,
  });
}

interface Key {
  readonly nameEnd: number;
  readonly end: number;
  /** Each tag's key as it is written, and where its value is. They are sorted by those keys. */
  readonly tags: readonly { readonly key: string; readonly start: number; readonly end: number }[];
}

const maxKeyLength = 65535;

function scanKey(line: Uint8Array): Result<Key, string> {
  const name = scanMeasurement(line);
  if (!name.ok) return name;
  const found = name.value.hasTags
    ? scanTags(line, name.value.end)
    : ok({ end: name.value.end, starts: [] as readonly number[] });
  if (!found.ok) return found;
  const { end, starts } = found.value;
  // The key length is checked first, because parsing the tags could exhaust memory.
  if (end > maxKeyLength) return err(`max key length exceeded: ${end} > ${maxKeyLength}`);
  const tags = starts.map((start, index) => {
    const stop = (starts[index + 1] ?? end + 1) - 1;
    const split = indexOfUnescaped(line, start, stop, equals);
    return { key: textIn(line, start, split), start: split + 1, end: stop };
  });
  if (tags.length > 1) tags.sort((a, b) => byteOrder(a.key, b.key));
  if (tags.some((tag, index) => index > 0 && tag.key === tags[index - 1]?.key)) return err('duplicate tags');
  return ok({ nameEnd: name.value.hasTags ? name.value.end - 1 : name.value.end, end, tags });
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
    const name = unescapeName(fields, i, split);
    const end = valueEnd(fields, split + 1);
    const read = readValue(fields, split + 1, end);
    if (name !== '' && read !== undefined) found.push({ name, type: read.type, value: read.value });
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
export function unescapeTag(text: string): string {
  return text.includes('\\') ? text.replaceAll('\\,', ',').replaceAll('\\ ', ' ').replaceAll('\\=', '=') : text;
}

/** In measurement and field names, a backslash escapes a comma, a space, an equals sign or a double quote. */
export function unescapeName(line: Uint8Array, start: number, end: number): string {
  const text = textIn(line, start, end);
  return text.includes('\\') ? text.replaceAll(/\\([," =])/g, '$1') : text;
}
