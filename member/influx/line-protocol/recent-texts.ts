import { decodeMixed } from '../../base/files/text-decoding.ts';
import { textOf } from '../../base/bytes/utf8.ts';

/** Strings longer than this rarely repeat, so they are not cached. */
const longestKept = 64;
const places = 1024;

/**
 * Caches recently read strings, keyed by their bytes. String field values often repeat. A cached string needs no
 * decoding, and all blocks share it.
 */
export class RecentTexts {
  private readonly texts: string[] = Array.from({ length: places }, () => '');

  /** Decodes the bytes from `start` to `end - 1`, which need not be valid UTF-8. */
  read(buffer: Uint8Array, start: number, end: number): string {
    const length = end - start;
    if (length > longestKept) return textOf(buffer, start, end, decodeMixed);
    let hash = length;
    for (let i = start; i < end; i++) hash = (Math.imul(hash, 31) + (buffer[i] ?? 0)) | 0;
    const place = (hash ^ (hash >>> 10)) & (places - 1);
    const known = this.texts[place] ?? '';
    if (known.length === length && isTextOf(known, buffer, start)) return known;
    const text = textOf(buffer, start, end, decodeMixed);
    // Strings with multi-byte characters are not cached. `isTextOf` compares character codes with bytes, so it could
    // mistake such a string for a different one.
    if (text.length === length) this.texts[place] = text;
    return text;
  }
}

/**
 * Whether each character code in `text` equals the corresponding byte. For ASCII text, this means that the bytes encode
 * `text`.
 */
function isTextOf(text: string, buffer: Uint8Array, start: number): boolean {
  for (let i = 0; i < text.length; i++) if (text.charCodeAt(i) !== buffer[start + i]) return false;
  return true;
}
