/** Keeps the valid lines of a write that also has invalid ones, as InfluxDB does. */
import { withoutUtf16 } from '../../base/files/text-decoding.ts';
import type { WriteBody } from '../block.ts';
import { newline } from './bytes.ts';
import type { LineProtocolParser, ParseRequest } from './parse.ts';

export interface BadLine {
  /** 1-based. */
  readonly number: number;
  readonly text: string;
  readonly reason: string;
}

export interface SiftedWrite {
  /** The points of the valid lines, and the number of invalid ones. */
  readonly points: WriteBody;
  /** The parser's message. Null if every line is valid. */
  readonly error: string | null;
  /** The first invalid lines. Empty if the body was refused as a whole, because it costs too much. */
  readonly bad: readonly BadLine[];
}

export const noPoints: WriteBody = { blocks: [], runs: [], rowCount: 0 };

/** What follows so many invalid lines is dropped unread. It is not line protocol, and would keep the member busy. */
const mostBadLines = 50_000;
const mostListedLines = 1_000;
const quotedLength = 1_000;

export function siftWrite(parser: LineProtocolParser, given: Uint8Array, request: ParseRequest): SiftedWrite {
  const body = withoutUtf16(given);
  const bad: BadLine[] = [];
  /** The body with the bad lines blanked out. */
  let rest: Uint8Array | undefined;
  let invalidLines = 0;

  const whole = parser.parse(body, request, ({ number, start, end, text, reason }) => {
    rest = (rest ?? new Uint8Array(body)).fill(newline, start, end);
    if (++invalidLines <= mostListedLines)
      bad.push({ number, text: text.slice(0, quotedLength), reason: reason.slice(0, quotedLength) });
    if (invalidLines === mostBadLines) rest = rest.subarray(0, end);
    return invalidLines < mostBadLines;
  });
  if (whole.ok) return { points: whole.value, error: null, bad: [] };

  const valid = rest === undefined ? whole : parser.parse(rest, request);
  return valid.ok
    ? { points: { ...valid.value, invalidLines }, error: whole.error, bad }
    : { points: { ...noPoints, invalidLines }, error: valid.error, bad: [] };
}
