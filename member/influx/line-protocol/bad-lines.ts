/** Separates a body's invalid lines from the others, for InfluxDB 3's partial writes. Used only after a parse has failed. */
import { decodeMixed, markLength, withoutUtf16 } from '../../base/text-decoding.ts';
import { carriageReturn, hash, isBlank, newline } from './bytes.ts';
import { lineEnd, scanLine } from './scan-line.ts';
import type { ReadPrecision } from './scan-time.ts';

export interface BadLine {
  /** 1-based. */
  readonly number: number;
  readonly text: string;
  readonly reason: string;
}

/** A body with more bad lines is refused as a whole, because it is probably not line protocol at all. */
const mostBadLines = 1_000;
const quotedBytes = 1_000;

/** `rest` is the body with the bad lines blanked out. Null if there are too many of them. */
export function withoutBadLines(
  body: Uint8Array,
  precision: ReadPrecision,
): { readonly rest: Uint8Array; readonly bad: readonly BadLine[] } | null {
  const rest = Uint8Array.from(withoutUtf16(body));
  const bad: BadLine[] = [];
  for (let position = 0, number = 1; position < rest.length; number++) {
    let start = position + markLength(rest, position);
    const end = lineEnd(rest, start);
    position = end + 1;
    while (start < end && isBlank(rest[start])) start++;
    const line = rest.subarray(start, rest[end - 1] === carriageReturn ? end - 1 : end);
    if (line.length === 0 || line[0] === hash) continue;
    const scanned = scanLine(line, precision);
    if (scanned.ok) continue;
    if (bad.length === mostBadLines) return null;
    bad.push({ number, text: decodeMixed(line.subarray(0, quotedBytes)), reason: scanned.error.slice(0, quotedBytes) });
    line.fill(newline);
  }
  return { rest, bad };
}
