/** Formats times as Go's `time` package does. */
import { civilTime, type CivilTime } from '../base/time/rfc3339.ts';
import type { GoTime } from './value.ts';

export const weekdays = ['Sunday', 'Monday', 'Tuesday', 'Wednesday', 'Thursday', 'Friday', 'Saturday'];
export const months = [
  'January',
  'February',
  'March',
  'April',
  'May',
  'June',
  'July',
  'August',
  'September',
  'October',
  'November',
  'December',
];

const nsPerSecond = 1_000_000_000n;

/** Date and time as shown in a time zone. */
interface Shown extends CivilTime {
  /** Seconds ahead of UTC. */
  readonly offset: number;
  readonly zoneName: () => string;
}

const hour12 = ({ hour }: Shown): number => hour % 12 || 12;

/** The placeholders in a Go time layout (format string), apart from UTC offsets and fractions of a second. */
const placeholders: Readonly<Record<string, (time: Shown) => string>> = {
  January: ({ month }) => months[month - 1] ?? '',
  Jan: ({ month }) => (months[month - 1] ?? '').slice(0, 3),
  Monday: ({ weekday }) => weekdays[weekday] ?? '',
  Mon: ({ weekday }) => (weekdays[weekday] ?? '').slice(0, 3),
  MST: ({ zoneName, offset }) => zoneName() || formatOffset('-0700', offset),
  '2006': ({ year }) => pad(year, 4),
  _2006: ({ year }) => `_${pad(year, 4)}`,
  '06': ({ year }) => pad(((year % 100) + 100) % 100, 2),
  '01': ({ month }) => pad(month, 2),
  '1': ({ month }) => String(month),
  '02': ({ day }) => pad(day, 2),
  _2: ({ day }) => String(day).padStart(2, ' '),
  '2': ({ day }) => String(day),
  '002': ({ yearDay }) => pad(yearDay, 3),
  __2: ({ yearDay }) => String(yearDay).padStart(3, ' '),
  '15': ({ hour }) => pad(hour, 2),
  '03': (time) => pad(hour12(time), 2),
  '3': (time) => String(hour12(time)),
  '04': ({ minute }) => pad(minute, 2),
  '4': ({ minute }) => String(minute),
  '05': ({ second }) => pad(second, 2),
  '5': ({ second }) => String(second),
  PM: ({ hour }) => (hour >= 12 ? 'PM' : 'AM'),
  pm: ({ hour }) => (hour >= 12 ? 'pm' : 'am'),
};

/**
 * Matches any placeholder. Longer ones come first, because some are prefixes of others. As in Go, `Jan` and `Mon` count
 * only if no lower-case letter follows, so a word such as `Month` is left unchanged.
 */
const placeholder = new RegExp(
  [
    /[.,](?:0+|9+)(?!\d)/.source,
    /[-Z]07(?::00:00|0000|:00|00)?/.source,
    ...Object.keys(placeholders)
      .sort((a, b) => b.length - a.length)
      .map((name) => (name === 'Jan' || name === 'Mon' ? `${name}(?![a-z])` : name)),
  ].join('|'),
  'g',
);

/** The date and time of day in the time's own zone. */
export function shownTime({ ns, zone }: GoTime): CivilTime {
  return civilTime(ns + BigInt(zone.offset(Number(ns / nsPerSecond))) * nsPerSecond);
}

/** Like Go's `Time.Format`. */
export function formatTime(time: GoTime, layout: string): string {
  const { ns, zone } = time;
  const seconds = Number(ns / nsPerSecond);
  const shown: Shown = { ...shownTime(time), offset: zone.offset(seconds), zoneName: () => zone.name(seconds) };
  return layout.replace(placeholder, (chunk) => {
    if (/^[.,]/.test(chunk)) return formatFraction(shown.nanosecond, chunk);
    return placeholders[chunk]?.(shown) ?? formatOffset(chunk, shown.offset);
  });
}

function formatFraction(nanosecond: number, chunk: string): string {
  const digits = pad(nanosecond, 9).slice(0, chunk.length - 1);
  const separator = chunk[0] ?? '.';
  if (chunk[1] === '0') return separator + digits.padEnd(chunk.length - 1, '0');
  const short = digits.replace(/(?<!0)0+$/, '');
  return short === '' ? '' : separator + short;
}

/**
 * Formats a UTC offset for `-0700` and similar placeholders. A zero offset is written as `Z` if the placeholder starts
 * with `Z`, as `Z07:00` does.
 */
function formatOffset(chunk: string, offset: number): string {
  if (chunk.startsWith('Z') && offset === 0) return 'Z';
  const seconds = Math.abs(offset);
  const parts = [Math.floor(seconds / 3600), Math.floor(seconds / 60) % 60, seconds % 60];
  return (offset < 0 ? '-' : '+') + chunk.slice(1).replace(/\d\d/g, () => pad(parts.shift() ?? 0, 2));
}

/** Like Go's `Time.String`: `2017-07-14 02:40:01.5 +0000 UTC`. */
export function timeText(time: GoTime): string {
  return formatTime(time, '2006-01-02 15:04:05.999999999 -0700 MST');
}

function pad(value: number, width: number): string {
  return value < 0 ? `-${String(-value).padStart(width, '0')}` : String(value).padStart(width, '0');
}
