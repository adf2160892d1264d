/**
 * Turns the bytes of every file and request body into text. Editors and shells save the same text in many ways: with a
 * byte order mark, as UTF-16 (PowerShell's `>`), as Windows-1252 (Notepad's "ANSI"), or with CRLF line ends.
 */
import { decodeUtf8 } from '../bytes/utf8.ts';

export interface DecodedText {
  readonly text: string;
  /** What the user should know about the text. Each warning begins with its line number. */
  readonly warnings: readonly string[];
}

/** Decodes a file. Its line ends become LF. */
export function decodeFile(bytes: Uint8Array): DecodedText {
  const { text, warnings } = decodeText(bytes);
  return { text: withUnixLineEnds(text), warnings };
}

/** Decodes any bytes, drops the byte order mark and keeps the line ends. */
export function decodeText(bytes: Uint8Array): DecodedText {
  const utf8 = withoutUtf16(bytes);
  const text = decodeUtf8(utf8);
  const invalid = text.includes('\uFFFD') ? nextInvalid(utf8, 0) : utf8.length;
  if (invalid === utf8.length) return { text: withoutMark(text), warnings: [] };
  const before = decodeUtf8(utf8.subarray(0, invalid));
  const guess = `so the byte 0x${utf8[invalid]?.toString(16)} is read as "${windows1252(utf8[invalid] ?? 0)}" (Windows-1252)`;
  return {
    text: withoutMark(decodeMixed(utf8)),
    warnings: [`line ${lineAt(before, before.length)}: the text is not UTF-8, ${guess}. Save the file as UTF-8`],
  };
}

/** A lone CR ends a line only in a text without any LF, as old Mac programs write it. */
export function withUnixLineEnds(text: string): string {
  return text.includes('\n') ? text.replaceAll('\r\n', '\n') : text.replaceAll('\r', '\n');
}

/** The 1-based number of the line that contains the character at `offset`. */
export function lineAt(text: string, offset: number): number {
  let line = 1;
  for (let at = text.indexOf('\n'); at >= 0 && at < offset; at = text.indexOf('\n', at + 1)) line++;
  return line;
}

/**
 * Converts UTF-16 to UTF-8, and returns anything else as it is. UTF-16 without a byte order mark is recognised by its
 * first two characters, which are ASCII in all our formats.
 */
export function withoutUtf16(bytes: Uint8Array): Uint8Array {
  const a = bytes[0];
  const b = bytes[1];
  const isLittle = (a === 0xff && b === 0xfe) || (b === 0 && bytes[3] === 0 && a !== 0 && bytes[2] !== 0);
  const isBig = (a === 0xfe && b === 0xff) || (a === 0 && bytes[2] === 0 && b !== 0 && bytes[3] !== 0);
  if (!isLittle && !isBig) return bytes;
  return new TextEncoder().encode(new TextDecoder(isLittle ? 'utf-16le' : 'utf-16be').decode(bytes));
}

/** The length of the UTF-8 byte order mark at this position, or 0 if there is none. */
export function markLength(bytes: Uint8Array, at: number): number {
  return bytes[at] === 0xef && bytes[at + 1] === 0xbb && bytes[at + 2] === 0xbf ? 3 : 0;
}

/**
 * Decodes UTF-8, and reads each byte that is not valid there as Windows-1252. Valid characters stay as they are, so a
 * message that was cut in the middle of a character does not garble the rest of its line.
 */
export function decodeMixed(bytes: Uint8Array): string {
  const text = decodeUtf8(bytes);
  if (!text.includes('\uFFFD')) return text;
  // A Windows-1252 character takes at most three bytes in UTF-8.
  const utf8 = new Uint8Array(3 * bytes.length);
  let length = 0;
  for (let at = 0; at < bytes.length;) {
    const end = nextInvalid(bytes, at);
    while (at < end) utf8[length++] = bytes[at++] ?? 0;
    for (const byte of asUtf8[(bytes[at++] ?? 0) - 0x80] ?? []) utf8[length++] = byte;
  }
  return decodeUtf8(utf8.subarray(0, length));
}

function withoutMark(text: string): string {
  return text.replace(/^\uFEFF+/, '');
}

/** The characters for the bytes 0x80 to 0x9f. Some Node versions decode these as Latin-1, so `TextDecoder` won't do. */
const beyondLatin1 = '€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ';

function windows1252(byte: number): string {
  return beyondLatin1[byte - 0x80] ?? String.fromCharCode(byte);
}

const asUtf8 = Array.from({ length: 0x80 }, (_, index) => new TextEncoder().encode(windows1252(0x80 + index)));

/** The position of the first byte from `from` on that is not part of a valid UTF-8 character, or the length. */
function nextInvalid(bytes: Uint8Array, from: number): number {
  let at = from;
  while (at < bytes.length) {
    const length = characterLength(bytes, at);
    if (length === 0) break;
    at += length;
  }
  return at;
}

/** Follows the table of well-formed sequences in RFC 3629. Returns 0 if the bytes match none of them. */
function characterLength(bytes: Uint8Array, at: number): number {
  const first = bytes[at] ?? 0;
  if (first < 0x80) return 1;
  if (first < 0xc2 || first > 0xf4) return 0;
  const second = bytes[at + 1] ?? 0;
  if (second < (first === 0xe0 ? 0xa0 : first === 0xf0 ? 0x90 : 0x80)) return 0;
  if (second > (first === 0xed ? 0x9f : first === 0xf4 ? 0x8f : 0xbf)) return 0;
  const length = first < 0xe0 ? 2 : first < 0xf0 ? 3 : 4;
  for (let next = 2; next < length; next++) if (((bytes[at + next] ?? 0) & 0xc0) !== 0x80) return 0;
  return length;
}
