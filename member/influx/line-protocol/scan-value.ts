import { textOf } from '../../base/bytes/utf8.ts';
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { decodeMixed } from '../../base/files/text-decoding.ts';
import type { FieldType, FieldValue } from '../block.ts';
import { comma, dot, isDigit, letterI, letterU, minus, plus, quote, space } from './bytes.ts';

const invalidNumber = err('invalid number');
/** For integers with at least this many digits, Kapacitor 1.5.4 checks that the value fits in 64 bits. */
const checkedIntLength = 19;
/** For floats with at least this many characters, Kapacitor 1.5.4 checks that the value is in range. */
const checkedFloatLength = 25;

/** Decodes the bytes from `start` to `end - 1`, which need not be valid UTF-8. */
export function textIn(line: Uint8Array, start: number, end: number): string {
  return textOf(line, start, end, decodeMixed);
}

/** Returns the index at which the number ends, or an error if there is no valid number. */
export function scanNumber(line: Uint8Array, start: number): Result<number, string> {
  let i = start;
  if (line[i] === minus) {
    i++;
    if (i === line.length) return invalidNumber;
  }
  let isInt = false;
  let hasDot = false;
  let isScientific = false;
  for (; i < line.length; i++) {
    const byte = line[i] ?? 0;
    if (byte === comma || byte === space) break;
    if (byte === letterI && i > start && !isInt) {
      isInt = true;
      continue;
    }
    if (byte === letterU) return checkUnsigned(line, start, i + 1);
    if (byte === dot) {
      if (hasDot) return invalidNumber;
      hasDot = true;
    }
    if (i > start && isExponent(byte)) {
      isScientific = true;
      continue;
    }
    if ((byte === plus || byte === minus) && isExponent(line[i - 1] ?? 0)) continue;
    if (!isDigit(byte) && byte !== dot) return invalidNumber;
  }
  if (isInt && (hasDot || isScientific)) return invalidNumber;
  const digits = i - start - Number(isInt) - Number(hasDot) - Number(line[start] === minus);
  if (digits === 0) return invalidNumber;
  return isInt ? checkInt(line, start, i) : checkFloat(line, start, i, isScientific);
}

function checkInt(line: Uint8Array, start: number, end: number): Result<number, string> {
  if (line[end - 1] !== letterI) return invalidNumber;
  if (end - 1 - start < checkedIntLength) return ok(end);
  const text = textIn(line, start, end - 1);
  const parsed = parseGoInt(text);
  return parsed.ok ? ok(end) : err(`unable to parse integer ${text}: ${parsed.error}`);
}

/** Kapacitor 1.5.4 has no unsigned integers. InfluxDB 2 and 3 write them as `7u`. */
function checkUnsigned(line: Uint8Array, start: number, end: number): Result<number, string> {
  const digits = textIn(line, start, end - 1);
  if (!/^\d+$/.test(digits) || (end < line.length && line[end] !== comma && line[end] !== space)) return invalidNumber;
  // Parsing an extremely long number would take minutes.
  const fits = digits.replace(/^0+/, '').length <= maxIntDigits + 1 && BigInt(digits) < 2n ** 64n;
  return fits ? ok(end) : err(`unable to parse unsigned ${digits}: value out of range`);
}

function checkFloat(line: Uint8Array, start: number, end: number, isScientific: boolean): Result<number, string> {
  if (!isScientific && end - start < checkedFloatLength) return ok(end);
  return Number.isFinite(Number(textIn(line, start, end))) ? ok(end) : err('invalid float');
}

export function isExponent(byte: number): boolean {
  return byte === 0x65 || byte === 0x45;
}

/** Returns the index at which the boolean ends, or an error if there is no valid boolean. */
export function scanBoolean(line: Uint8Array, start: number): Result<number, string> {
  let end = start;
  while (end < line.length && line[end] !== comma && line[end] !== space) end++;
  return booleans.has(textIn(line, start, end)) ? ok(end) : err('invalid boolean');
}

const booleans: ReadonlyMap<string, boolean> = new Map([
  ...['t', 'T', 'true', 'True', 'TRUE'].map((text) => [text, true] as const),
  ...['f', 'F', 'false', 'False', 'FALSE'].map((text) => [text, false] as const),
]);

export function booleanOf(text: string): boolean | undefined {
  return booleans.get(text);
}

/** Reads a value that `scanFields` has already validated. Returns undefined for an empty value, which is ignored. */
export function readValue(
  line: Uint8Array,
  start: number,
  end: number,
): { type: FieldType; value: FieldValue } | undefined {
  if (end <= start) return undefined;
  const text = textIn(line, start, end);
  if (line[start] === quote) return { type: 'string', value: unescapeString(text.slice(1, -1)) };
  if (!'0123456789-.nNiI'.includes(text.charAt(0))) return { type: 'bool', value: booleans.get(text) ?? false };
  if (text.endsWith('i')) return { type: 'int', value: canonicalInt(BigInt(text.slice(0, -1))) };
  if (text.endsWith('u')) {
    const value = BigInt(text.slice(0, -1));
    // Scripts have only signed integers. A larger value becomes a float, which still compares correctly.
    return value > int64Max ? { type: 'float', value: Number(value) } : { type: 'int', value: canonicalInt(value) };
  }
  return { type: 'float', value: Number(text) };
}

/** In a string, a backslash escapes a double quote and a backslash. */
export function unescapeString(text: string): string {
  return text.includes('\\') ? text.replaceAll(/\\(["\\])/g, '$1') : text;
}

/** Returns a number if the integer is safe, otherwise a bigint. */
function canonicalInt(value: bigint): number | bigint {
  const number = Number(value);
  return Number.isSafeInteger(number) ? number : value;
}

const maxIntDigits = 19;
const int64Min = -(2n ** 63n);
const int64Max = 2n ** 63n - 1n;

/** Like Go's `strconv.ParseInt`, with its error messages. */
export function parseGoInt(text: string): Result<bigint, string> {
  if (!/^[+-]?\d+$/.test(text)) return err(`strconv.ParseInt: parsing "${text}": invalid syntax`);
  // Parsing an extremely long number would take minutes.
  if (text.replace(/^[+-]?0*/, '').length > maxIntDigits)
    return err(`strconv.ParseInt: parsing "${text}": value out of range`);
  const value = BigInt(text.startsWith('+') ? text.slice(1) : text);
  if (value < int64Min || value > int64Max) return err(`strconv.ParseInt: parsing "${text}": value out of range`);
  return ok(value);
}
