/** Reads a text file of limited size. The member and the lab each pass in `node:fs`. */
import { sizeLimits, tooLarge } from './size-limits.ts';
import { lookAlikeWarnings, type Syntax } from './text-checks.ts';
import { decodeFile, type DecodedText } from './text-decoding.ts';

export interface FileCalls {
  openSync(path: string, flags: 'r'): number;
  fstatSync(descriptor: number): { readonly size: number };
  readSync(descriptor: number, into: Uint8Array, offset: number, length: number, position: null): number;
  closeSync(descriptor: number): void;
}

export interface TextOptions {
  /** If given, look-alike characters outside quotes are reported too. */
  readonly syntax?: Syntax | undefined;
  readonly limitBytes?: number;
}

/** @throws the file system's error, or an error that states the limit. */
export function readTextFile(files: FileCalls, path: string, options: TextOptions = {}): DecodedText {
  return decodeDocument(readLimitedFile(files, path, options.limitBytes), options.syntax);
}

export function decodeDocument(bytes: Uint8Array, syntax: Syntax | undefined): DecodedText {
  const { text, warnings } = decodeFile(bytes);
  return { text, warnings: syntax === undefined ? warnings : [...warnings, ...lookAlikeWarnings(text, syntax)] };
}

/** @throws the file system's error, or an error that states the limit. */
export function readLimitedFile(files: FileCalls, path: string, limitBytes = sizeLimits.documentBytes): Uint8Array {
  const descriptor = files.openSync(path, 'r');
  try {
    // Pipes and devices report no size, so the limit is also checked while reading.
    let expected = files.fstatSync(descriptor).size;
    let bytes = new Uint8Array(0);
    for (let length = 0; expected <= limitBytes; expected = length) {
      if (length === bytes.length) {
        const grown = new Uint8Array(Math.max(expected + 1, 2 * length, 4096));
        grown.set(bytes);
        bytes = grown;
      }
      const count = files.readSync(descriptor, bytes, length, bytes.length - length, null);
      if (count === 0) return bytes.subarray(0, length);
      length += count;
    }
    throw new Error(tooLarge(limitBytes));
  } finally {
    files.closeSync(descriptor);
  }
}
