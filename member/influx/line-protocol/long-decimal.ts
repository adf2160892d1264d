/**
 * Converts a decimal whose digits don't fit in a double, such as Telegraf's 15.093066022591781, without creating a
 * string. The result is always that of `Number`.
 */
import { textOf } from '../../base/bytes/utf8.ts';
import { dot } from './bytes.ts';

/** All powers of ten that are exact as doubles. */
export const powersOfTen = Float64Array.from({ length: 23 }, (_, exponent) => Number(`1e${exponent}`));

/** Below this, another digit still gives a safe integer. */
const headLimit = 9e14;
const largestScale = 1e6;
/** Far more than the relative error of two roundings. */
const doubt = 2 ** -45;
const splitter = 2 ** 27 + 1;

/**
 * The bytes from `start` to `end - 1` must be digits with at most one dot, and those up to `textEnd - 1` an exponent.
 * Together they divide the digits by ten to the power of `decimals`.
 */
export function longDecimal(buffer: Uint8Array, start: number, end: number, decimals: number, textEnd = end): number {
  // The digits are the integer `head * scale + tail`.
  let head = 0;
  let tail = 0;
  let scale = 1;
  for (let i = start; i < end; i++) {
    const byte = buffer[i] ?? 0;
    if (byte === dot) continue;
    if (head < headLimit) head = head * 10 + (byte - 0x30);
    else {
      tail = tail * 10 + (byte - 0x30);
      scale *= 10;
    }
  }
  if (scale <= largestScale && decimals >= 0 && decimals < powersOfTen.length) {
    const divisor = powersOfTen[decimals] ?? 1;
    const high = head * scale;
    const low = productError(head, scale) + tail;
    const quotient = high / divisor;
    // The remainder of a rounded division is exact, so only the correction is rounded.
    const remainder = high - quotient * divisor - productError(quotient, divisor);
    const correction = (remainder + low) / divisor;
    const value = quotient + correction * (1 + doubt);
    // These differ only if the number lies almost halfway between two doubles.
    if (value === quotient + correction * (1 - doubt)) return value;
  }
  return Number(textOf(buffer, start, textEnd));
}

/** The exact product minus the rounded `a * b` (Dekker's algorithm). */
function productError(a: number, b: number): number {
  const aHigh = splitter * a - (splitter * a - a);
  const bHigh = splitter * b - (splitter * b - b);
  const aLow = a - aHigh;
  const bLow = b - bHigh;
  return aHigh * bHigh - a * b + aHigh * bLow + aLow * bHigh + aLow * bLow;
}
