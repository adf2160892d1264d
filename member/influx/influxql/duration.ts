const unitNs: Readonly<Record<string, bigint>> = {
  ns: 1n,
  u: 1_000n,
  µ: 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
  d: 86_400_000_000_000n,
  w: 604_800_000_000_000n,
};
const whole = /^-?(?:\d+(?:ns|ms|[u\u00b5smhdw]))+$/;
const part = /(?<!\d)(\d+)(ns|ms|[u\u00b5smhdw])/g;

/**
 * Converts an InfluxQL duration (`1h30m`, `-5m`) to nanoseconds. Undefined if the text is invalid or the value exceeds
 * 64 bits.
 */
export function parseDuration(text: string): bigint | undefined {
  if (!whole.test(text)) return undefined;
  let total = 0n;
  for (const [, count = '0', unit = ''] of text.matchAll(part)) total += BigInt(count) * (unitNs[unit] ?? 0n);
  if (total > 2n ** 63n - 1n) return undefined;
  return text.startsWith('-') ? -total : total;
}

/** Formats a duration in the largest unit that gives a whole number. */
export function formatDuration(ns: bigint): string {
  if (ns === 0n) return '0s';
  for (const unit of ['w', 'd', 'h', 'm', 's', 'ms', 'u']) {
    const size = unitNs[unit] ?? 1n;
    if (ns % size === 0n) return `${ns / size}${unit}`;
  }
  return `${ns}ns`;
}
