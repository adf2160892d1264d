/**
 * Checks a line that no task reads, without converting or storing anything. It knows only the usual forms. Each function
 * returns the index after what it has checked, or -1 if the parser must read the line to find out whether it is valid.
 */
import { textOf } from '../../base/bytes/utf8.ts';
import { maxFields } from './allowance.ts';
import {
  comma,
  digitsEnd,
  dot,
  equals,
  letterI,
  letterU,
  maxPlainKeyLength,
  minus,
  nameEnd,
  plainEnd,
  stringEnd,
  quote,
  space,
} from './bytes.ts';
import { booleanOf } from './scan-value.ts';

/** A number with this many digits fits in 64 bits, unless it begins with a 9. */
const mostDigits = 19;
const nine = 0x39;

/** `start` is the index after the measurement. */
export function skipTagsAndFields(buffer: Uint8Array, start: number): number {
  let i = skipTags(buffer, start);
  if (i < 0 || i - start > maxPlainKeyLength || buffer[i] !== space) return -1;
  for (let count = 1; count < maxFields; count++) {
    const split = nameEnd(buffer, i + 1);
    if (split === i + 1 || buffer[split] !== equals) return -1;
    i = skipValue(buffer, split + 1);
    if (i < 0 || buffer[i] !== comma) return i;
  }
  return -1;
}

function skipTags(buffer: Uint8Array, start: number): number {
  let i = start;
  let previous = -1;
  while (buffer[i] === comma) {
    const key = i + 1;
    const split = plainEnd(buffer, key);
    if (split === key || buffer[split] !== equals) return -1;
    // Sorted keys can't have duplicates.
    if (previous >= 0 && !isKeyBefore(buffer, previous, key)) return -1;
    previous = key;
    i = plainEnd(buffer, split + 1);
    if (i === split + 1) return -1;
  }
  return i;
}

/** Both keys must end with an equals sign. */
function isKeyBefore(buffer: Uint8Array, first: number, second: number): boolean {
  for (let i = 0; ; i++) {
    const a = buffer[first + i] ?? equals;
    const b = buffer[second + i] ?? equals;
    if (a === equals || b === equals) return b !== equals;
    if (a !== b) return a < b;
  }
}

function skipValue(buffer: Uint8Array, start: number): number {
  if (buffer[start] === quote) {
    const end = stringEnd(buffer, start + 1);
    return end < 0 ? -1 : end + 1;
  }
  const first = buffer[start] === minus ? start + 1 : start;
  const end = digitsEnd(buffer, first);
  if (end === first) {
    const wordEnd = plainEnd(buffer, start);
    return booleanOf(textOf(buffer, start, wordEnd)) === undefined ? -1 : wordEnd;
  }
  if (end - first >= mostDigits && (end - first > mostDigits || buffer[first] === nine)) return -1;
  const next = buffer[end];
  if (next === dot) return digitsEnd(buffer, end + 1);
  return next === letterI || (next === letterU && first === start) ? end + 1 : end;
}
