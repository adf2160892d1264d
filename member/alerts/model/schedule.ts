/**
 * Works out when a silence holds alerts back. A silence has a start and an end, and may apply only in a weekly window,
 * such as each Sunday night in one time zone. The functions allow for changes to and from summer time. Times are in
 * milliseconds since 1970.
 */
import { isZone, offsetMs } from '../../base/time/time-zone.ts';

export type Weekly = {
  /** The days on which the window starts. Monday is 0. */
  readonly days: readonly number[];
  /** Minutes after midnight on the zone's clocks. If `to` is not after `from`, the window ends on the next day. */
  readonly from: number;
  readonly to: number;
  /** A name such as `Europe/Berlin`. */
  readonly zone: string;
};

export type Schedule = {
  readonly startMs: number;
  /** Only a weekly silence may have no end. */
  readonly endMs: number | null;
  /** Null if the silence applies all the time from its start to its end. */
  readonly weekly: Weekly | null;
};

/** One span of time in which a silence applies. It includes its start, but not its end. */
export interface Window {
  readonly startMs: number;
  readonly endMs: number;
}

export const weekDays: readonly string[] = ['mon', 'tue', 'wed', 'thu', 'fri', 'sat', 'sun'];

const minuteMs = 60_000;
const dayMs = 86_400_000;

/** The window that contains `atMs`, or else the next one. Null if there is no such window. */
export function windowAt({ startMs, endMs, weekly }: Schedule, atMs: number): Window | null {
  const fromMs = Math.max(atMs, startMs);
  const window = weekly === null ? { startMs, endMs: Infinity } : weeklyWindow(weekly, fromMs);
  if (window === null) return null;

  const cut = { startMs: Math.max(window.startMs, startMs), endMs: Math.min(window.endMs, endMs ?? Infinity) };
  return cut.endMs > Math.max(fromMs, cut.startMs) ? cut : null;
}

/** The first weekly window that ends after `atMs`. */
function weeklyWindow({ days, from, to, zone }: Weekly, atMs: number): Window | null {
  // Another member's runtime may know a zone that this one doesn't. Holding nothing back is the safe choice.
  if (!isZone(zone)) return null;

  const today = Math.floor((atMs + offsetMs(zone, atMs)) / dayMs);
  for (let day = today - 1; day <= today + 14; day++) {
    // 1 January 1970 was a Thursday.
    if (!days.includes((day + 3) % 7)) continue;

    const fromMs = day * dayMs + from * minuteMs;
    const toMs = (to > from ? day : day + 1) * dayMs + to * minuteMs;

    // If the clocks skip only the start, the window opens when they jump. If they skip all of it, it moves forward.
    const shownMs = firstShown(zone, fromMs, toMs);
    const startMs = instantOf(zone, shownMs ?? fromMs);
    const endMs = shownMs === undefined ? startMs + toMs - fromMs : instantOf(zone, toMs);
    if (endMs > Math.max(atMs, startMs)) return { startMs, endMs };
  }

  return null;
}

/** The first minute from `fromMs` and before `toMs` that the zone's clocks don't skip. */
function firstShown(zone: string, fromMs: number, toMs: number): number | undefined {
  for (let clockMs = fromMs; clockMs < toMs; clockMs += minuteMs) {
    const atMs = instantOf(zone, clockMs);
    if (atMs + offsetMs(zone, atMs) === clockMs) return clockMs;
  }
  return undefined;
}

/** When the zone's clocks show this time. A time that occurs twice means the first. A skipped one moves forward. */
export function instantOf(zone: string, clockMs: number): number {
  const before = offsetMs(zone, clockMs - dayMs);
  const after = offsetMs(zone, clockMs + dayMs);
  const isAfterChange =
    before !== after && offsetMs(zone, clockMs - before) !== before && offsetMs(zone, clockMs - after) === after;

  return clockMs - (isAfterChange ? after : before);
}

/** How long the window is open in one week. */
export function weeklyMinutes({ days, from, to }: Weekly): number {
  return days.length * (to > from ? to - from : to - from + dayMs / minuteMs);
}

/** Parses `01:30`. */
export function minutesOf(timeOfDay: string): number {
  const [hours = 0, minutes = 0] = timeOfDay.split(':').map(Number);
  return hours * 60 + minutes;
}

/** The reverse of `minutesOf`. */
export function timeOfDay(minutes: number): string {
  return [Math.floor(minutes / 60), minutes % 60].map((part) => String(part).padStart(2, '0')).join(':');
}

/** Writes a window's end for people: midnight is `24:00`. */
export function shownEnd(to: string): string {
  return to === '00:00' ? '24:00' : to;
}
