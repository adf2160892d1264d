/** `bool()`, `int()`, `float()`, `string()`, `duration()` and `humanBytes()`: Go's conversions and error messages. */
import { parseGoBool } from '../../../base/go/go-bool.ts';
import { formatDuration, parseDuration } from '../../text/duration.ts';
import { formatFloatShort, parseFloat64 } from '../../text/number.ts';
import { goQuote } from '../../../base/go/go-quote.ts';
import type { Int } from '../column.ts';
import { intFromBig, intFromFloat } from '../int64.ts';
import type { KernelContext } from '../kernel.ts';

export function boolFromString(text: string, context: KernelContext): boolean {
  const value = parseGoBool(text);
  if (value === undefined) context.fault = `strconv.ParseBool: parsing ${goQuote(text)}: invalid syntax`;
  return value ?? false;
}

export function boolFromInt(value: Int, context: KernelContext): boolean {
  if (value !== 0 && value !== 1) context.fault = `cannot convert ${value} to boolean`;
  return value === 1;
}

export function boolFromFloat(value: number, context: KernelContext): boolean {
  if (value !== 0 && value !== 1) context.fault = `cannot convert ${formatFloatShort(value)} to boolean`;
  return value === 1;
}

const int64Limit = 2n ** 63n;

export function intFromString(text: string, context: KernelContext): Int {
  if (/^[+-]?\d+$/.test(text)) {
    const value = BigInt(text.startsWith('+') ? text.slice(1) : text);
    if (value < int64Limit && value >= -int64Limit) return intFromBig(value);
    context.fault = `strconv.ParseInt: parsing ${goQuote(text)}: value out of range`;
  } else context.fault = `strconv.ParseInt: parsing ${goQuote(text)}: invalid syntax`;
  return 0;
}

export function floatFromString(text: string, context: KernelContext): number {
  const value = parseFloat64(text);
  if (typeof value === 'number') return value;
  context.fault = `strconv.ParseFloat: parsing ${goQuote(text)}: ${value}`;
  return 0;
}

export function stringFromDuration(value: Int): string {
  return formatDuration(BigInt(value));
}

export function durationFromFloat(value: number, unit: Int): Int {
  return intFromFloat(value * Number(unit));
}

/** Parses a duration string. The unit argument is required but ignored, as in 1.5.4. */
export function durationFromString(text: string, _unit: Int, context: KernelContext): Int {
  const value = parseDuration(text);
  if (value.ok) return intFromBig(value.value);
  context.fault = `invalid duration string ${goQuote(text)}`;
  return 0;
}

const byteUnits = ['B', 'kB', 'MB', 'GB', 'TB', 'PB', 'EB'];

/** Negative numbers are treated as unsigned, as in 1.5.4. */
export function humanBytes(value: Int): string {
  const bytes = BigInt.asUintN(64, BigInt(value));
  if (bytes < 10n) return `${bytes} B`;
  const size = Number(bytes);
  const power = Math.floor(Math.log(size) / Math.log(1000));
  const shown = Math.floor((size / 1000 ** power) * 10 + 0.5) / 10;
  return `${shown < 10 ? shown.toFixed(1) : roundHalfEven(shown)} ${byteUnits[power] ?? ''}`;
}

export function humanBytesOfFloat(value: number): string {
  return humanBytes(value >= 2 ** 63 && value < 2 ** 64 ? BigInt(value) : intFromFloat(value));
}

/** Rounds to a whole number like `%.0f`. Ties round to even. */
function roundHalfEven(value: number): string {
  const floor = Math.floor(value);
  const rest = value - floor;
  return String(rest > 0.5 || (rest === 0.5 && floor % 2 === 1) ? floor + 1 : floor);
}
