/** Keeps a byte order mark at the beginning, as Go does. By default `TextDecoder` would remove it. */
const decoder = new TextDecoder('utf-8', { ignoreBOM: true });

/** Decodes arbitrary bytes. Invalid UTF-8 becomes U+FFFD, so the result may not round-trip. */
export function decodeUtf8(bytes: Uint8Array): string {
  return decoder.decode(bytes);
}

/** `textOf` decodes strings of up to this many bytes itself. For longer ones, `TextDecoder` is faster. */
const longestShort = 32;
/** Reusable arrays of character codes, one for each string length. */
const scratch = Array.from({ length: longestShort + 1 }, (_, length) => new Array<number>(length).fill(0));

/**
 * Decodes the bytes from `start` to `end - 1`. Most strings are short ASCII, and for those this is six times as fast as
 * `TextDecoder`. All others are passed to `decode`.
 */
export function textOf(bytes: Uint8Array, start: number, end: number, decode = decodeUtf8): string {
  const codes = scratch[end - start];
  if (codes === undefined) return decode(bytes.subarray(start, end));
  for (let i = start; i < end; i++) {
    const byte = bytes[i] ?? 0x80;
    if (byte >= 0x80) return decode(bytes.subarray(start, end));
    codes[i - start] = byte;
  }
  return String.fromCharCode(...codes);
}

/** The text's length in UTF-8 bytes. */
export function utf8Length(text: string): number {
  let bytes = 0;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80) bytes += 1;
    else if (unit < 0x800) bytes += 2;
    else if (isHighSurrogate(unit) && isLowSurrogate(text.charCodeAt(i + 1))) {
      bytes += 4;
      i++;
    } else bytes += 3;
  }
  return bytes;
}

function isHighSurrogate(unit: number): boolean {
  return unit >= 0xd800 && unit <= 0xdbff;
}

function isLowSurrogate(unit: number): boolean {
  return unit >= 0xdc00 && unit <= 0xdfff;
}
