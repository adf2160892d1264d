/**
 * Timestamps in the members' format: RFC3339 with up to nine decimal places. `instantNs` parses them exactly, and
 * `instantMs` rounds down to milliseconds.
 */

const pattern = /^(\d{4}-\d\d-\d\dT\d\d:\d\d:\d\d)(?:\.(\d{1,9}))?(Z|[+-]\d\d:\d\d)$/;

/** Nanoseconds since 1970. Undefined if the text has a different format. */
export function instantNs(text: string): bigint | undefined {
  const match = pattern.exec(text);
  if (match === null) return undefined;

  const [, dateAndTime = '', fraction = '', zone = ''] = match;
  const seconds = Date.parse(dateAndTime + zone) / 1000;
  if (Number.isNaN(seconds)) return undefined;

  return BigInt(seconds) * 1_000_000_000n + BigInt(fraction.padEnd(9, '0'));
}

/** Milliseconds since 1970, rounded down. Undefined if the text has a different format. */
export function instantMs(text: string): number | undefined {
  const ms = pattern.test(text) ? Date.parse(text) : Number.NaN;
  return Number.isNaN(ms) ? undefined : ms;
}
