/** String functions on UTF-8, as in Go: indices and lengths count bytes. */
import { countText, countTextOf, spend } from '../../../base/cores/work.ts';
import { utf8Length } from '../../../base/bytes/utf8.ts';
import { decodeUtf8, encodeUtf8, isAscii } from '../../text/utf8.ts';
import type { Int } from '../column.ts';
import type { KernelContext } from '../kernel.ts';

/**
 * The cost of processing one character individually, or of making one replacement. It counts against the work limit
 * (see `spend` in base/work.ts).
 */
const characterWork = 50;

/** The number of non-overlapping matches. If `part` is empty, returns the number of characters plus one. */
export function count(text: string, part: string): number {
  if (part === '') return Array.from(text).length + 1;
  let found = 0;
  for (let at = text.indexOf(part); at >= 0; at = text.indexOf(part, at + part.length)) found++;
  return found;
}

export function indexOf(text: string, part: string): number {
  return byteOffset(text, text.indexOf(part));
}

export function lastIndexOf(text: string, part: string): number {
  return byteOffset(text, text.lastIndexOf(part));
}

export function indexOfAny(text: string, characters: string): number {
  const wanted = new Set(characters);
  let at = 0;
  for (const character of text) {
    if (wanted.has(character)) return byteOffset(text, at);
    at += character.length;
  }
  return -1;
}

export function lastIndexOfAny(text: string, characters: string): number {
  const wanted = new Set(characters);
  let at = 0;
  let last = -1;
  for (const character of text) {
    if (wanted.has(character)) last = at;
    at += character.length;
  }
  return byteOffset(text, last);
}

function byteOffset(text: string, index: number): number {
  return index <= 0 ? index : utf8Length(text.slice(0, index));
}

/**
 * The bytes from `start` up to `stop`. `stop` must be less than the string's byte length, so the last byte can't be
 * included, as in 1.5.4.
 */
export function substring(text: string, start: Int, stop: Int, context: KernelContext): string {
  if (start < 0) context.fault = `found negative index for strSubstring: ${start}`;
  else if (stop < 0) context.fault = `found negative index for strSubstring: ${stop}`;
  else if (stop >= utf8Length(text)) context.fault = `stop index too large for string in strSubstring: ${stop}`;
  // Kapacitor 1.5.4 crashes with this message. We report it as a normal error.
  else if (start > stop) context.fault = `runtime error: slice bounds out of range [${start}:${stop}]`;
  else return bytesBetween(text, Number(start), Number(stop));
  return '';
}

function bytesBetween(text: string, start: number, stop: number): string {
  return isAscii(text) ? text.slice(start, stop) : decodeUtf8(encodeUtf8(text), start, stop);
}

/**
 * Replaces the first `limit` matches, or all matches if `limit` is negative. If `old` is empty, it matches before each
 * character and at the end.
 */
export function replace(text: string, old: string, by: string, limit: number): string {
  if (old === by || limit === 0) return text;
  if (old === '') {
    spend(characterWork * text.length);
    const characters = Array.from(text);
    const places = limit < 0 ? characters.length + 1 : Math.min(limit, characters.length + 1);
    countTextOf(text.length + places * by.length);
    let out = '';
    for (let i = 0; i <= characters.length; i++) out += (i < places ? by : '') + (characters[i] ?? '');
    return out;
  }
  let out = '';
  let from = 0;
  for (let done = 0; done !== limit; done++) {
    const at = text.indexOf(old, from);
    if (at < 0) break;
    spend(characterWork + 10 * by.length);
    out += text.slice(from, at) + by;
    from = at + old.length;
  }
  return countText(out + text.slice(from));
}

export function trimLeft(text: string, characters: string): string {
  const cut = new Set(characters);
  let at = 0;
  for (const character of text) {
    if (!cut.has(character)) break;
    at += character.length;
  }
  return text.slice(at);
}

export function trimRight(text: string, characters: string): string {
  const cut = new Set(characters);
  const kept = Array.from(text);
  while (kept.length > 0 && cut.has(kept.at(-1) ?? '')) kept.pop();
  return kept.join('');
}

export function trim(text: string, characters: string): string {
  return trimRight(trimLeft(text, characters), characters);
}

const space = '[\\t-\\r \\u0085\\u00a0\\u1680\\u2000-\\u200a\\u2028\\u2029\\u202f\\u205f\\u3000]';
const spacesAround = new RegExp(`^${space}+|(?<!${space})${space}+$`, 'g');

export function trimSpace(text: string): string {
  return text.replace(spacesAround, '');
}

export function trimPrefix(text: string, prefix: string): string {
  return text.startsWith(prefix) ? text.slice(prefix.length) : text;
}

export function trimSuffix(text: string, suffix: string): string {
  return suffix !== '' && text.endsWith(suffix) ? text.slice(0, -suffix.length) : text;
}

/** Converts to upper case one character at a time, as Go does. JavaScript alone would turn `ß` into `SS`. */
export function toUpper(text: string): string {
  return isAscii(text) ? text.toUpperCase() : Array.from(text, upperOf).join('');
}

export function toLower(text: string): string {
  return isAscii(text) ? text.toLowerCase() : Array.from(text, lowerOf).join('');
}

function upperOf(character: string): string {
  const upper = character.toUpperCase();
  if (upper.length <= character.length || Array.from(upper).length === 1) return upper;
  const code = character.codePointAt(0) ?? 0;
  // Greek letters with an iota subscript have their own capital form, but JavaScript expands them to two letters.
  if (code === 0x1fb3 || code === 0x1fc3 || code === 0x1ff3) return String.fromCodePoint(code + 9);
  if (code >= 0x1f80 && code <= 0x1faf && code % 16 < 8) return String.fromCodePoint(code + 8);
  return character;
}

function lowerOf(character: string): string {
  return character === '\u0130' ? 'i' : character.toLowerCase();
}
