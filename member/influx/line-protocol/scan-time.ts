import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import { textOf } from '../../base/bytes/utf8.ts';
import { nanosOf, secondsOf } from '../block.ts';
import { isBlank, isDigit, minus, newline, space } from './bytes.ts';
import { parseGoInt } from './scan-value.ts';

export interface PointTime {
  readonly seconds: number;
  readonly nanos: number;
}

/** The unit of a timestamp. Kapacitor 1.5.4 treats any other value as `n`. */
export type Precision = 'n' | 'u' | 'ms' | 's' | 'm' | 'h';

/** With `auto`, the size of each timestamp decides its unit, as in InfluxDB 3. */
export type ReadPrecision = Precision | 'auto';

/** `auto` reads a timestamp in the largest unit with which it lies within this many seconds of 1970. */
export const autoRangeSeconds = 5_000_000_000;

export function precisionOf(text: string): Precision {
  return text === 'u' || text === 'ms' || text === 's' || text === 'm' || text === 'h' ? text : 'n';
}

export const precisionNs: Readonly<Record<Precision, bigint>> = {
  n: 1n,
  u: 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
};

const minTimeNs = -9223372036854775806n;
const maxTimeNs = 9223372036854775806n;

/** Reads the timestamp after the fields. Undefined if there is none. Only spaces may follow it. */
export function readTime(
  line: Uint8Array,
  from: number,
  precision: ReadPrecision,
): Result<PointTime | undefined, string> {
  let i = from;
  while (isBlank(line[i])) i++;
  const start = i;
  for (; i < line.length && line[i] !== newline && line[i] !== space; i++) {
    if (!isDigit(line[i] ?? 0) && !(i === start && line[i] === minus)) return err('bad timestamp');
  }
  if (i === start) return ok(undefined);
  const parsed = parseGoInt(textOf(line, start, i));
  if (!parsed.ok) return parsed;
  const ns = parsed.value * precisionNs[precision === 'auto' ? guessedPrecision(parsed.value) : precision];
  if (ns < minTimeNs || ns > maxTimeNs) return err(`time outside range ${minTimeNs} - ${maxTimeNs}`);
  for (; i < line.length; i++) if (line[i] !== space) return err('point is invalid');
  return ok({ seconds: secondsOf(ns), nanos: nanosOf(ns) });
}

function guessedPrecision(time: bigint): Precision {
  const limitNs = BigInt(autoRangeSeconds) * precisionNs.s;
  return (['s', 'ms', 'u'] as const).find((unit) => (time < 0n ? -time : time) * precisionNs[unit] < limitNs) ?? 'n';
}

/** The timestamp for lines that have none: the current time, truncated to the given precision. */
export function defaultTime(nowNs: bigint, precision: ReadPrecision): PointTime {
  const ns = nowNs - (nowNs % precisionNs[precision === 'auto' ? 'n' : precision]);
  return { seconds: secondsOf(ns), nanos: nanosOf(ns) };
}
