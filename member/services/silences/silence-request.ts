/** Checks the request for a new silence. A misspelled field is refused, because ignoring it would silence too much. */
import type { Matched } from '../../alerts/matchers/matching.ts';
import { packMatch } from '../../alerts/matchers/packed-match.ts';
import type { Silence } from '../../alerts/model/silence.ts';
import { minutesOf, weekDays, windowAt, type Schedule, type Weekly } from '../../alerts/model/schedule.ts';
import type { SilenceRequest } from '../../api/silences.ts';
import { parseGoDuration } from '../../base/time/duration.ts';
import { err, ok, type Result } from '../../base/errors/result.ts';
import { parseRfc3339 } from '../../base/time/rfc3339.ts';
import { resolveTaskName, type NamedTask } from '../../base/rules/rule-name.ts';
import { isObject, list, matching, record, shape, text, type Check } from '../../base/values/shape.ts';
import { isZone } from '../../base/time/time-zone.ts';
import { matchProblem } from './silence-match.ts';

const mostCharacters = 4_000;
/** The end of the year 2199. Later times don't fit into 64 bits as nanoseconds for long. */
const latestMs = 7_258_118_400_000;

export function optional(check: Check): Check {
  return (value, at) => (value === undefined || value === null ? null : check(value, at));
}

export function exactly(checks: Readonly<Record<string, Check>>): Check {
  return (value, at) => {
    const other = isObject(value) ? Object.keys(value).find((name) => !Object.hasOwn(checks, name)) : undefined;
    return other === undefined ? shape(checks)(value, at) : `${at}: unknown field ${JSON.stringify(other)}`;
  };
}

export const authorCheck = matching((value) => value.trim() !== '' && value.length <= 200, 'a name');
const time = matching((value) => parseRfc3339(value) !== undefined, 'a time such as 2027-01-31T22:00:00Z');
const isTimeOfDay = (value: string): boolean => /^([01]?\d|2[0-3]):[0-5]\d$/.test(value);
const tagLists = optional(record(list(text)));

const request = exactly({
  match: exactly({
    topic: optional(text),
    id: optional(text),
    task: optional(text),
    tags: optional(record(text)),
    'tags-in': tagLists,
    'tags-not-in': tagLists,
  }),
  start: optional(time),
  end: optional(time),
  for: optional(matching((value) => (lengthOf(value) ?? 0n) > 0n, 'a duration such as 30m, 2h, 2d or 1w')),
  weekly: optional(
    exactly({
      days: list(
        matching((value) => daysOf(value).length > 0, 'a day such as mon, or a range such as mon-fri'),
        7,
      ),
      from: matching(isTimeOfDay, 'a time of day from 00:00 to 23:59'),
      to: matching((value) => value === '24:00' || isTimeOfDay(value), 'a time of day from 00:00 to 24:00'),
      zone: matching(isZone, 'a time zone such as Europe/Berlin'),
    }),
  ),
  reason: matching((value) => value.trim() !== '', 'a reason'),
  author: authorCheck,
  replaces: optional(text),
});

export interface NewSilence {
  readonly silence: Silence;
  readonly author: string;
  readonly replaces: string | undefined;
}

/** The name of one of the `tasks` becomes its ID here, so that a later rename doesn't change what the silence means. */
export function readSilence(
  body: unknown,
  wallMs: number,
  firing: () => readonly Matched[],
  tasks: readonly NamedTask[] = [],
): Result<NewSilence, string> {
  const problem = request(body, 'silence');
  if (problem !== null) return err(problem);
  if (JSON.stringify(body).length > mostCharacters) return err(`silence: longer than ${mostCharacters} characters`);
  // The check above guarantees the type.
  const given = body as SilenceRequest;
  const { topic, id, task, tags, 'tags-in': among, 'tags-not-in': except } = given.match;
  const taskId = resolveTaskName(task ?? '', tasks);
  if (!taskId.ok) return err(`silence.match: ${taskId.error}`);
  const lists = { 'tags-in': among ?? {}, 'tags-not-in': except ?? {} };
  const match = { topic: topic ?? '', id: id ?? '', task: taskId.value, tags: tags ?? {}, ...lists };
  const unclear = matchProblem(match, firing);
  if (unclear !== undefined) return err(`silence.match: ${unclear}`);
  const schedule = scheduleOf(given, wallMs);
  if (!schedule.ok) return err(`silence: ${schedule.error}`);
  const silence = { ...schedule.value, match: packMatch(match), reason: given.reason };
  return ok({ silence, author: given.author, replaces: given.replaces ?? undefined });
}

function scheduleOf(given: SilenceRequest, wallMs: number): Result<Schedule, string> {
  const msOf = (ns: bigint | undefined): number | null => (ns === undefined ? null : Number(ns / 1_000_000n));
  const startMs = msOf(parseRfc3339(given.start ?? '')) ?? wallMs;
  const [untilMs, forMs] = [msOf(parseRfc3339(given.end ?? '')), msOf(lengthOf(given.for ?? ''))];
  if (untilMs !== null && forMs !== null) return err('give either end or for');
  const endMs = forMs === null ? untilMs : startMs + forMs;
  const week = given.weekly ?? null;
  if (endMs === null && week === null) return err('give end, for or weekly');
  if (startMs < 0 || Math.max(startMs, endMs ?? 0) > latestMs) return err('its times must be between 1970 and 2199');
  const weekly = week && {
    days: [...new Set(week.days.flatMap(daysOf))].sort((a, b) => a - b),
    from: minutesOf(week.from),
    to: minutesOf(week.to) % minutesOf('24:00'),
    zone: week.zone,
  };
  const unclear = weekly === null ? undefined : weeklyProblem(weekly, forMs);
  if (unclear !== undefined) return err(unclear);
  const schedule = { startMs, endMs, weekly };
  return windowAt(schedule, wallMs) === null ? err('it would never apply; check its days and its end') : ok(schedule);
}

function weeklyProblem({ from, to, zone }: Weekly, forMs: number | null): string | undefined {
  if (from === to && from !== 0)
    return 'the window ends when it starts, which could mean no time or 24 hours; a whole day is 00:00-24:00';
  if (forMs !== null && forMs <= 86_400_000)
    return 'with weekly, for says when the repetition stops, not how long a window lasts; leave it out, or give end';
  return zoneProblem(zone);
}

export function zoneProblem(zone: string): string | undefined {
  if (/^(?!utc|gmt)[a-z]{3}$/i.test(zone))
    return `the zone ${zone} is an abbreviation, which may stand for another place or ignore summer time; use a name such as Europe/Berlin`;
  if (/^etc\/gmt[+-][1-9]/i.test(zone))
    return `the sign in ${zone} means the opposite of the usual one; use a name such as Europe/Berlin`;
  return undefined;
}

/** Reads `mon`, `mon-fri` or `fri-mon`. Empty for anything else, such as `mon-mon`, which could be a day or a week. */
function daysOf(word: string): readonly number[] {
  const [first = -1, last, ...more] = word.split('-').map((day) => weekDays.indexOf(day));
  if (first < 0 || last === -1 || last === first || more.length > 0) return [];
  return Array.from({ length: (((last ?? first) - first + 7) % 7) + 1 }, (_, offset) => (first + offset) % 7);
}

/** A Go duration that may start with weeks and days, in nanoseconds. A day has 24 hours. */
export function lengthOf(duration: string): bigint | undefined {
  const [, weeks = '0', days = '0', rest = ''] = /^(?:([\d.]+)w)?(?:([\d.]+)d)?([\d.].*)?$/.exec(duration) ?? [];
  const hours = Number(weeks) * 168 + Number(days) * 24;
  return hours === 0 ? parseGoDuration(duration) : parseGoDuration(`${hours}h${rest}`);
}
