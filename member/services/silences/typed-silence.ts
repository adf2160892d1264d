/** Turns a silence as people type it in a file into the API's form. What it doesn't know is left for `readSilence`. */
import { instantOf } from '../../alerts/model/schedule.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { parseRfc3339 } from '../../base/time/rfc3339.ts';
import { isObject } from '../../base/values/shape.ts';
import { isZone } from '../../base/time/time-zone.ts';
import { zoneProblem } from './silence-request.ts';

type Fields = Readonly<Record<string, unknown>>;

export function requestOfTyped({ zone: ownZone, ...typed }: Fields): Result<Fields, string> {
  const { match, weekly } = typed;
  const zone = ownZone ?? (isObject(weekly) ? weekly['zone'] : undefined);
  const request: Record<string, unknown> = {
    ...typed,
    ...(isObject(match) && { match: matchOf(match) }),
    ...(isObject(weekly) && { weekly: { zone, ...weekly, days: [weekly['days']].flat().flatMap(daysOf) } }),
  };
  for (const key of ['start', 'end']) {
    const given = typed[key];
    if (typeof given !== 'string') continue;
    const time = timeOf(given, zone);
    if (!time.ok) return err(`${key}: ${time.error}`);
    if (ownZone !== undefined && !isSameInZone(given, time.value, ownZone))
      return err(`${key}: ${given} has a zone of its own, which differs from the setting zone; remove one of them`);
    request[key] = time.value;
  }
  return ok(request);
}

const asText = (value: unknown): unknown => (['number', 'boolean'].includes(typeof value) ? String(value) : value);

function matchOf(match: Fields): Fields {
  const mapped = (all: unknown, convert: (one: unknown) => unknown): unknown =>
    isObject(all) ? Object.fromEntries(Object.entries(all).map(([name, one]) => [name, convert(one)])) : all;
  const asList = (value: unknown): unknown => [value].flat().map(asText);
  const [tags, among] = [match['tags'] ?? {}, match['tags-in'] ?? {}];
  if (!isObject(tags) || !isObject(among)) return match;
  const isList = ([name, value]: [string, unknown]): boolean => Array.isArray(value) && !Object.hasOwn(among, name);
  return {
    ...match,
    tags: mapped(Object.fromEntries(Object.entries(tags).filter((one) => !isList(one))), asText),
    'tags-in': mapped({ ...among, ...Object.fromEntries(Object.entries(tags).filter(isList)) }, asList),
    'tags-not-in': mapped(match['tags-not-in'], asList),
  };
}

const dayNames = ['mondays', 'tuesdays', 'wednesdays', 'thursdays', 'fridays', 'saturdays', 'sundays'];

/** Reads `Sunday`, `Mon - Fri` and `sat, sun`. */
function daysOf(typed: unknown): readonly unknown[] {
  if (typeof typed !== 'string') return [typed];
  return typed
    .toLowerCase()
    .replace(/(?:(?<!\s)\s+)?[-\u2013]\s*|(?<!\s)\s+to\s+/g, '-')
    .replace(/[a-z]{3,}/g, (word) => (dayNames.some((name) => name.startsWith(word)) ? word.slice(0, 3) : word))
    .trim()
    .split(/[\s,]+/);
}

const clockForm = /^(\d{4}-\d\d-\d\d)[T ]+(\d\d?):(\d\d)(:\d\d(?:\.\d+)?)?/;

/** Reads `2027-01-09 20:00`, followed by an offset or a zone's name, or else in `usualZone`. */
function timeOf(typed: string, usualZone: unknown): Result<string, string> {
  const [whole, day, hour = '', minute, second = ':00'] = clockForm.exec(typed) ?? [];
  const clock = `${day}T${hour.padStart(2, '0')}:${minute}${second}`;
  if (whole === undefined || parseRfc3339(typed) !== undefined || parseRfc3339(`${clock}Z`) === undefined)
    return ok(typed);
  const zone = typed.slice(whole.length).trim().replace(/^Z$/, 'UTC') || usualZone;
  if (typeof zone !== 'string') return err(`${typed} needs a time zone; add a line such as zone: Europe/Berlin`);
  const [, hours, minutes = '00'] = /^([+-]\d\d):?(\d\d)?$/.exec(zone) ?? [];
  if (hours !== undefined) return ok(`${clock}${hours}:${minutes}`);
  const problem = isZone(zone) ? zoneProblem(zone) : `expected a time zone such as Europe/Berlin, not ${zone}`;
  return problem === undefined ? ok(new Date(instantOf(zone, Date.parse(`${clock}Z`))).toISOString()) : err(problem);
}

function isSameInZone(typed: string, time: string, zone: unknown): boolean {
  const [clock] = clockForm.exec(typed) ?? [];
  if (clock === undefined) return true;
  const inZone = timeOf(clock, zone);
  return inZone.ok && Object.is(Date.parse(inZone.value), Date.parse(time));
}
