/** Keeps the valid lines of a write that also has invalid ones, as InfluxDB does. */
import { markLength, withoutUtf16 } from '../../base/files/text-decoding.ts';
import type { WriteBody } from '../block.ts';
import { carriageReturn, hash, isBlank, newline } from './bytes.ts';
import type { LineProtocolParser, ParseRequest } from './parse.ts';
import { checkLine, lineEnd } from './scan-line.ts';
import type { ReadPrecision } from './scan-time.ts';
import { textIn } from './scan-value.ts';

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
const quotedBytes = 1_000;

export function siftWrite(parser: LineProtocolParser, body: Uint8Array, request: ParseRequest): SiftedWrite {
  const whole = parser.parse(body, request);
  if (whole.ok) return { points: whole.value, error: null, bad: [] };
  const { rest, bad, invalidLines } = withoutBadLines(body, request.precision);
  const valid = invalidLines === 0 ? whole : parser.parse(rest, request);
  return valid.ok
    ? { points: { ...valid.value, invalidLines }, error: whole.error, bad }
    : { points: { ...noPoints, invalidLines }, error: valid.error, bad: [] };
}

/** `rest` is the body with the bad lines blanked out. */
function withoutBadLines(body: Uint8Array, precision: ReadPrecision) {
  const rest = new Uint8Array(withoutUtf16(body));
  const bad: BadLine[] = [];
  let [position, invalidLines] = [0, 0];
  for (let number = 1; position < rest.length && invalidLines < mostBadLines; number++) {
    let start = position + markLength(rest, position);
    const end = lineEnd(rest, start);
    position = end + 1;
    while (start < end && isBlank(rest[start])) start++;
    const line = rest.subarray(start, rest[end - 1] === carriageReturn ? end - 1 : end);
    if (line.length === 0 || line[0] === hash) continue;
    const scanned = checkLine(line, precision);
    if (scanned.ok) continue;
    if (invalidLines++ < mostListedLines)
      bad.push({
        number,
        text: textIn(line, 0, Math.min(line.length, quotedBytes)),
        reason: scanned.error.slice(0, quotedBytes),
      });
    line.fill(newline);
  }
  return { rest: rest.subarray(0, position), bad, invalidLines };
}
