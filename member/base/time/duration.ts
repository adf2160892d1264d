/** Go durations (`1h30m`, `1m0s`, `200ms`), as in kapacitor.conf and the API. Values are nanoseconds. */
import { ownOf } from '../values/own-members.ts';

type Units = Readonly<Record<string, bigint>>;

const goUnitNs: Units = {
  ns: 1n,
  us: 1_000n,
  µs: 1_000n,
  μs: 1_000n,
  ms: 1_000_000n,
  s: 1_000_000_000n,
  m: 60_000_000_000n,
  h: 3_600_000_000_000n,
};

const longUnitNs: Units = { ...goUnitNs, d: 86_400_000_000_000n, w: 604_800_000_000_000n };

const duration = /^([+-]?)((?:\d+(?:\.\d*)?|\.\d+)[a-z\u00b5\u03bc]+)+$/;
const durationPart = /(?<![\d.])(\d*)(?:\.(\d*))?([a-z\u00b5\u03bc]+)/g;
const int64Max = 2n ** 63n - 1n;

/** Parses a Go duration into nanoseconds. Undefined if the text is invalid or the duration overflows 64 bits. */
export function parseGoDuration(text: string): bigint | undefined {
  return parseIn(goUnitNs, text);
}

/** Like `parseGoDuration`, but also takes days and weeks, as in `30d` or `1w`. */
export function parseLongDuration(text: string): bigint | undefined {
  return parseIn(longUnitNs, text);
}

function parseIn(unitNs: Units, text: string): bigint | undefined {
  if (text === '0' || text === '+0' || text === '-0') return 0n;
  const match = duration.exec(text);
  if (match === null) return undefined;
  let total = 0n;
  for (const [, whole = '', fraction = '', unit = ''] of text.matchAll(durationPart)) {
    const scale = ownOf(unitNs, unit);
    if (scale === undefined) return undefined;
    total += BigInt(whole === '' ? '0' : whole) * scale;
    if (fraction !== '') total += (BigInt(fraction) * scale) / 10n ** BigInt(fraction.length);
  }
  if (total > int64Max) return undefined;
  return match[1] === '-' ? -total : total;
}

/** Formats a duration as Go's `Duration.String` does: `0s`, `1.5µs`, `200ms`, `1m0s`, `1h0m0s`. */
export function formatGoDuration(ns: bigint): string {
  if (ns === 0n) return '0s';
  const sign = ns < 0n ? '-' : '';
  const abs = ns < 0n ? -ns : ns;
  if (abs < 1_000n) return `${sign}${abs}ns`;
  if (abs < 1_000_000n) return `${sign}${decimal(abs, 3)}µs`;
  if (abs < 1_000_000_000n) return `${sign}${decimal(abs, 6)}ms`;
  const hours = abs / 3_600_000_000_000n;
  const minutes = (abs / 60_000_000_000n) % 60n;
  const seconds = decimal(abs % 60_000_000_000n, 9);
  const head = hours > 0n ? `${hours}h${minutes}m` : minutes > 0n ? `${minutes}m` : '';
  return `${sign}${head}${seconds}s`;
}

/** Formats `value / 10^digits` without trailing zeros. */
function decimal(value: bigint, digits: number): string {
  const text = value.toString().padStart(digits + 1, '0');
  const fraction = text.slice(-digits).replace(/(?<!0)0+$/, '');
  const whole = text.slice(0, -digits);
  return fraction === '' ? whole : `${whole}.${fraction}`;
}

/** About 23 days. Node fires a timer of more than 24.8 days after 1 ms, and callers may add a little. */
const longestTimerMs = 2_000_000_000;

/** A configured duration as the delay of a timer, in whole milliseconds. Only 0 gives 0. */
export function timerMs(ns: bigint): number {
  return Math.min(Math.ceil(Number(ns) / 1_000_000), longestTimerMs);
}

/** How long something took, in its one or two largest units: `3 min 20 s`, `31 h`. */
export function lengthText(ms: number): string {
  const seconds = Math.round(ms / 1_000);
  return seconds >= 36_000 ? `${Math.round(seconds / 3_600)} h` : twoUnits(seconds);
}

/** A measurement, which may be very short: `0.4 ms`, `38 ms`, `2.03 s`, `4 min 12 s`. Clocks differ, so a negative one is 0. */
export function preciseText(ms: number): string {
  const length = Math.max(0, ms);
  if (length < 10) return `${Number(length.toFixed(1))} ms`;
  if (length < 999.5) return `${Math.round(length)} ms`;
  return length < 9_995 ? `${Number((length / 1_000).toFixed(2))} s` : twoUnits(Math.round(length / 1_000));
}

/** How long something has lasted so far. It changes more rarely as it grows: `40 s`, `15 min`, `2 h 4 min`, `3 d 1 h`. */
export function ageText(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1_000));
  const hours = Math.floor(seconds / 3_600);
  if (hours >= 48) return pair(Math.floor(hours / 24), 'd', hours % 24, 'h');
  return twoUnits(seconds < 300 ? seconds : seconds - (seconds % 60));
}

function twoUnits(seconds: number): string {
  const minutes = Math.floor(seconds / 60);
  return minutes < 60
    ? pair(minutes, 'min', seconds % 60, 's')
    : pair(Math.floor(minutes / 60), 'h', minutes % 60, 'min');
}

function pair(large: number, unit: string, small: number, smallUnit: string): string {
  if (large === 0) return `${small} ${smallUnit}`;
  return small === 0 ? `${large} ${unit}` : `${large} ${unit} ${small} ${smallUnit}`;
}
