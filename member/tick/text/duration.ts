/**
 * Durations in the notation of TICKscript and InfluxQL: `1h30m`, with the units u µ ms s m h d w. Strings may
 * also have ns. Values are nanoseconds.
 */
import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';

const unitNs = {
  ns: 1n,
  u: 1_000n,
  µ: 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
  d: 86_400_000_000_000n,
  w: 604_800_000_000_000n,
} as const;

const part = /(\d+)(ns|ms|[u\u00b5smhdw])/y;
const int64Max = 2n ** 63n - 1n;

/** Parses a duration. As in Kapacitor 1.5.4, intermediate results wrap at 64 bits. Error messages match 1.5.4 too. */
export function parseDuration(text: string): Result<bigint, string> {
  const isNegative = text.startsWith('-');
  let total = 0n;
  let last = '';
  part.lastIndex = isNegative ? 1 : 0;
  while (part.lastIndex < text.length) {
    const match = part.exec(text);
    if (match === null) return err('invalid duration');
    const count = BigInt(match[1] ?? '0');
    if (count > int64Max) return err('invalid duration');
    // The pattern's second group is always a unit.
    const scale = unitNs[match[2] as keyof typeof unitNs];
    total = BigInt.asIntN(64, total + count * scale);
    last = match[0];
  }
  if (last === '') return err('invalid duration');
  if (total < 0n && !isNegative)
    return err(`overflowed duration ${last.replace(/^0+(?=\d)/, '')}: choose a smaller duration or INF`);
  return ok(isNegative ? BigInt.asIntN(64, -total) : total);
}

const formatUnits = ['w', 'd', 'h', 'm', 's', 'ms'] as const;

/**
 * Formats a duration with the largest unit that divides it evenly, such as `90m`. The smallest unit is microseconds.
 */
export function formatDuration(ns: bigint): string {
  if (ns === 0n) return '0s';
  for (const unit of formatUnits) if (ns % unitNs[unit] === 0n) return `${ns / unitNs[unit]}${unit}`;
  return `${ns / 1_000n}u`;
}
