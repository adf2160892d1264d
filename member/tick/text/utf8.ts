/** UTF-8 as in Go: strings are bytes, and each invalid byte becomes one U+FFFD. */

const encoder = new TextEncoder();

export function encodeUtf8(text: string): Uint8Array {
  return encoder.encode(text);
}

/** A character and its size in bytes. An invalid byte is U+FFFD with size 1. Size 0 means end of input. */
export interface DecodedRune {
  readonly code: number;
  readonly size: number;
}

const invalidRune: DecodedRune = { code: 0xfffd, size: 1 };
const endOfText: DecodedRune = { code: -1, size: 0 };

export function decodeRune(bytes: Uint8Array, at: number): DecodedRune {
  const first = bytes[at];
  if (first === undefined) return endOfText;
  if (first < 0x80) return { code: first, size: 1 };
  if (first < 0xc2 || first > 0xf4) return invalidRune;
  const size = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  let code = first & (0x7f >> size);
  for (let i = 1; i < size; i++) {
    const next = bytes[at + i];
    if (next === undefined || (next & 0xc0) !== 0x80) return invalidRune;
    code = (code << 6) | (next & 0x3f);
  }
  const smallest = size === 2 ? 0x80 : size === 3 ? 0x800 : 0x10000;
  if (code < smallest || code > 0x10ffff || (code >= 0xd800 && code <= 0xdfff)) return invalidRune;
  return { code, size };
}

/**
 * How many decoded characters are appended to the result at a time. Appending them one by one would take much more
 * memory.
 */
const chunkLength = 4096;

export function decodeUtf8(bytes: Uint8Array, start = 0, end = bytes.length): string {
  let text = '';
  let codes: number[] = [];
  for (let at = start; at < end;) {
    const { code, size } = decodeRune(bytes, at);
    // A character cut off at `end` counts as invalid, like any other incomplete one.
    const isWhole = at + size <= end;
    codes.push(isWhole ? code : invalidRune.code);
    at += isWhole ? size : 1;
    if (codes.length < chunkLength) continue;
    text += String.fromCodePoint(...codes);
    codes = [];
  }
  return text + String.fromCodePoint(...codes);
}

export function isAscii(text: string): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) > 0x7f) return false;
  return true;
}
