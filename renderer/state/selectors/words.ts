/**
 * How the UI formats numbers and times: durations with at most two units, clock times in the user's chosen time zone, a
 * true minus sign, and a thin space as the thousands separator.
 */
import { ageText, preciseText } from '../../../member/base/time/duration.ts';

const thin = '\u2009';

let isUtc = (): boolean => false;

/** Sets the callback that decides whether times are shown in UTC. Until it is set, times use the local time zone. */
export function chooseUtc(read: () => boolean): void {
  isUtc = read;
}

/** A date shifted so that its UTC fields give the time in the chosen time zone. */
function shownDate(at: number): Date {
  return new Date(at - offsetMinutes(at) * 60_000);
}

function offsetMinutes(at: number): number {
  return isUtc() ? 0 : new Date(at).getTimezoneOffset();
}

/** Hours, minutes and seconds in the chosen time zone. */
export function clockParts(at: number): readonly [number, number, number] {
  const date = shownDate(at);
  return [date.getUTCHours(), date.getUTCMinutes(), date.getUTCSeconds()];
}

export { ageText as age, preciseText as duration };

/** A measured duration. Trailing zeros are kept, so that `2.00 s` and `2.03 s` have the same precision. */
export function measured(ms: number): string {
  return ms >= 999.5 && ms < 9_995 ? `${(ms / 1000).toFixed(2)} s` : preciseText(ms);
}

/** Formats how old something is, or how long a state has lasted: `2.0 s`, `4 min 12 s`. */
export function span(ms: number): string {
  const length = Math.max(0, ms);
  if (length < 10_000) return `${(Math.floor(length / 100) / 10).toFixed(1)} s`;
  return preciseText(length);
}

/** How long ago something happened, in a single unit: `40 s`, `2 min`, `3 h`. */
export function coarseAge(ms: number): string {
  const seconds = Math.max(0, Math.floor(ms / 1000));
  if (seconds < 60) return `${seconds} s`;
  const minutes = Math.floor(seconds / 60);
  return minutes < 60 ? `${minutes} min` : `${Math.floor(minutes / 60)} h`;
}

/** A countdown: in tenths of a second below ten seconds, otherwise in whole seconds. */
export function countdown(ms: number): string {
  const left = Math.max(0, ms);
  return left < 10_000 ? `${(Math.ceil(left / 100) / 10).toFixed(1)} s` : `${Math.ceil(left / 1000)} s`;
}

/** A signed time difference: `+2.034 s`, `−1 s`. */
export function offset(ms: number): string {
  const sign = ms < 0 ? '−' : '+';
  const length = Math.abs(ms);
  if (length < 1000) return `${sign}${Math.round(length)} ms`;
  if (length < 60_000) return `${sign}${trim(length / 1000, 3)} s`;
  return `${sign}${preciseText(length)}`;
}

/** Formats a time as `14:32:09` in the chosen time zone, with up to three fractional digits. */
export function clock(at: number, digits = 0): string {
  const base = clockParts(at).map(two).join(':');
  if (digits === 0) return base;
  return `${base}.${String(shownDate(at).getUTCMilliseconds()).padStart(3, '0').slice(0, digits)}`;
}

/**
 * Formats a time as `14:32:09` if it is today, and as `14 Mar, 14:32:09` otherwise. The year is added if it is not the
 * current one.
 */
export function dayAndTime(at: number, now: number, digits = 0): string {
  return dayName(at, now) === 'Today' ? clock(at, digits) : `${dateText(at, now)}, ${clock(at, digits)}`;
}

const halfDayMs = 43_200_000;

/** When something has begun. It has a date only if the time alone could be misread. */
export function startTime(at: number, now: number): string {
  return now - at < halfDayMs ? hourMinute(at) : dayAndTime(at, now);
}

/** Formats a day as `Today`, `Yesterday`, `14 Mar` or `14 Mar 2024`. */
export function dayName(at: number, now: number): string {
  const dayMs = 86_400_000;
  const days = Math.floor(shownDate(now).getTime() / dayMs) - Math.floor(shownDate(at).getTime() / dayMs);
  return { 0: 'Today', 1: 'Yesterday' }[days] ?? dateText(at, now);
}

/** The year is omitted for dates in the current year. */
function dateText(at: number, now: number): string {
  const [date, year] = [shownDate(at), shownDate(now).getUTCFullYear()];
  const day = `${date.getUTCDate()} ${months[date.getUTCMonth()] ?? ''}`;
  return date.getUTCFullYear() === year ? day : `${day} ${date.getUTCFullYear()}`;
}

/** When the week began, on Monday in the chosen time zone. */
export function weekStart(at: number): number {
  const date = shownDate(at);
  return at - (date.getTime() % 86_400_000) - ((date.getUTCDay() + 6) % 7) * 86_400_000;
}

/** The value of a `datetime-local` field, in the chosen time zone. */
export function fieldTime(at: number): string {
  return shownDate(at).toISOString().slice(0, 16);
}

/** The reverse of `fieldTime`. NaN if the field is incomplete. */
export function readFieldTime(text: string): number {
  return Date.parse(isUtc() ? `${text}Z` : text);
}

/** Formats a relative time, such as `12 s ago` or `in 3 s`. Anything within a second is `now`. */
export function relativeTime(at: number, now: number): string {
  const ago = now - at;
  if (Math.abs(ago) < 1_000) return 'now';
  return ago > 0 ? `${coarseAge(ago)} ago` : `in ${coarseAge(-ago)}`;
}

const months = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** Formats a time as minutes, seconds and hundredths (`32:07.61`), for lists that span less than an hour. */
export function minuteClock(at: number): string {
  return clock(at, 2).slice(3);
}

/** `14:32`, for axes that show minutes. */
export function hourMinute(at: number): string {
  return clock(at).slice(0, 5);
}

/** The chosen time zone: `UTC`, `UTC+1`, `UTC−3:30`. */
export function zone(at: number): string {
  return zoneName(-offsetMinutes(at));
}

/** The local time zone, regardless of the user's choice. */
export function localZone(at: number): string {
  return zoneName(-new Date(at).getTimezoneOffset());
}

function zoneName(minutes: number): string {
  if (minutes === 0) return 'UTC';
  const sign = minutes < 0 ? '−' : '+';
  const hours = Math.floor(Math.abs(minutes) / 60);
  const rest = Math.abs(minutes) % 60;
  return `UTC${sign}${hours}${rest === 0 ? '' : `:${two(rest)}`}`;
}

/** Separates thousands with a thin space: `54 180`. */
export function figure(value: number): string {
  const text = Math.round(value).toString();
  return text.replace(/\B(?=(\d{3}){1,7}(?!\d))/g, thin);
}

/** Formats a count with its noun, such as `1 fault` or `3 faults`. */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${figure(count)} ${count === 1 ? one : many}`;
}

const small = ['no', 'one', 'two', 'three', 'four', 'five', 'six', 'seven', 'eight', 'nine', 'ten', 'eleven', 'twelve'];

/** Spells out numbers up to twelve, for use in sentences. */
export function inWords(count: number): string {
  return small[count] ?? figure(count);
}

/** Returns `once`, `twice`, `three times` and so on. */
export function timesWord(count: number): string {
  return count === 1 ? 'once' : count === 2 ? 'twice' : `${inWords(count)} times`;
}

export { listed } from '../../../member/base/text/few-names.ts';

export function capital(text: string): string {
  return text.charAt(0).toUpperCase() + text.slice(1);
}

/** The trailing digits of a member's name, or the whole name if it has none. */
export function numberOf(name: string): string {
  return /(?<!\d)\d+$/.exec(name)?.[0] ?? name;
}

export function percent(fraction: number): string {
  return `${Math.round(fraction * 100)} %`;
}

/** Formats a percentage: with one decimal below ten per cent (`0.8 %`), otherwise as a whole number. */
export function finePercent(fraction: number): string {
  return `${fraction < 0.0995 ? (fraction * 100).toFixed(1) : Math.round(fraction * 100)} %`;
}

/** `640 kB`, `61 MB`, `6.2 GB`, in powers of 1024. */
export function bytes(size: number): string {
  const units = ['B', 'kB', 'MB', 'GB', 'TB'];
  const power = Math.min(units.length - 1, size < 1 ? 0 : Math.floor(Math.log2(size) / 10));
  const value = size / 1024 ** power;
  return `${value < 9.95 && power > 0 ? trim(value, 1) : Math.round(value)} ${units[power] ?? ''}`;
}

/** A duration in Go's short notation, as in kapacitor.conf: `2s`, `500ms`, `1m30s`. */
export function goDuration(ms: number): string {
  if (ms % 1000 !== 0) return `${ms}ms`;
  const seconds = ms / 1000;
  if (seconds < 60) return `${seconds}s`;
  return seconds % 60 === 0 ? `${seconds / 60}m` : `${Math.floor(seconds / 60)}m${seconds % 60}s`;
}

function trim(value: number, digits: number): string {
  return value.toFixed(digits).replace(/(?:\.|(?<!0))0+$/, '');
}

function two(value: number): string {
  return String(value).padStart(2, '0');
}

const ordinalRules = new Intl.PluralRules('en', { type: 'ordinal' });
const ordinalEndings: Partial<Record<Intl.LDMLPluralRule, string>> = { one: 'st', two: 'nd', few: 'rd' };

/** An owner's place, such as `1st`. The API counts ranks from 0, which people misread. */
export function rankWord(rank: number): string {
  return `${rank + 1}${ordinalEndings[ordinalRules.select(rank + 1)] ?? 'th'}`;
}

export function pointRateText(rate: number): string {
  return `${rate > 0 && rate < 10 ? rate.toFixed(1) : figure(rate)} points/s`;
}
