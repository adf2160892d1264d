/** Checks the request for a new silence. A misspelled field is refused, because ignoring it would silence too much. */
import type { Silence } from '../../../alerts/silences/records.ts';
import { isZone, minutesOf, weekDays, windowAt, type Schedule } from '../../../alerts/silences/schedule.ts';
import type { SilenceRequest } from '../../../api/silences.ts';
import { parseGoDuration } from '../../../base/duration.ts';
import { err, ok, type Result } from '../../../base/result.ts';
import { parseRfc3339 } from '../../../base/rfc3339.ts';
import { isObject, list, matching, record, shape, text, words, type Check } from '../../../base/shape.ts';

const mostCharacters = 4_000;
/** The end of the year 2199. Later times don't fit into 64 bits as nanoseconds for long. */
const latestMs = 7_258_118_400_000;

function optional(check: Check): Check {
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
const timeOfDay = matching((value) => /^([01]?\d|2[0-3]):[0-5]\d$/.test(value), 'a time of day such as 01:30');

const request = exactly({
  match: exactly({ topic: optional(text), id: optional(text), task: optional(text), tags: optional(record(text)) }),
  start: optional(time),
  end: optional(time),
  for: optional(matching((value) => (parseGoDuration(value) ?? 0n) > 0n, 'a duration such as 2h')),
  weekly: optional(
    exactly({
      days: list(words(...weekDays), 7),
      from: timeOfDay,
      to: timeOfDay,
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

export function readSilence(body: unknown, wallMs: number): Result<NewSilence, string> {
  const problem = request(body, 'silence');
  if (problem !== null) return err(problem);
  if (JSON.stringify(body).length > mostCharacters) return err(`silence: longer than ${mostCharacters} characters`);
  // The check above guarantees the type.
  const given = body as SilenceRequest;
  const { topic, id, task, tags } = given.match;
  const match = { topic: topic ?? '', id: id ?? '', task: task ?? '', tags: tags ?? {} };
  if (match.topic + match.id + match.task === '' && Object.keys(match.tags).length === 0)
    return err('silence.match: give a topic, an id, a task or tags; the id "*" matches every alert');
  const schedule = scheduleOf(given, wallMs);
  if (!schedule.ok) return err(`silence: ${schedule.error}`);
  const silence = { ...schedule.value, match, reason: given.reason };
  return ok({ silence, author: given.author, replaces: given.replaces ?? undefined });
}

function scheduleOf(given: SilenceRequest, wallMs: number): Result<Schedule, string> {
  const msOf = (ns: bigint | undefined): number | null => (ns === undefined ? null : Number(ns / 1_000_000n));
  const startMs = msOf(parseRfc3339(given.start ?? '')) ?? wallMs;
  const [untilMs, forMs] = [msOf(parseRfc3339(given.end ?? '')), msOf(parseGoDuration(given.for ?? ''))];
  if (untilMs !== null && forMs !== null) return err('give either end or for');
  const endMs = forMs === null ? untilMs : startMs + forMs;
  const week = given.weekly ?? null;
  if (endMs === null && week === null) return err('give end, for or weekly');
  if (startMs < 0 || Math.max(startMs, endMs ?? 0) > latestMs) return err('its times must be between 1970 and 2199');
  const weekly = week && {
    days: weekDays.flatMap((day, index) => (week.days.includes(day) ? [index] : [])),
    from: minutesOf(week.from),
    to: minutesOf(week.to),
    zone: week.zone,
  };
  const schedule = { startMs, endMs, weekly };
  return windowAt(schedule, wallMs) === null ? err('it would never apply; check its days and its end') : ok(schedule);
}
