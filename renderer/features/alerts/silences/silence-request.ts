/** Turns the form of a silence into a request and a command line. This module has no side effects. */
import type { Match } from '../../../../member/alerts/matchers/matching.ts';
import { isZone } from '../../../../member/base/time/time-zone.ts';
import { readTagTerms, tagTermsOf } from '../../../../member/alerts/matchers/tag-terms.ts';
import type { SilenceRequest, SilenceView } from '../../../../member/api/silences.ts';
import { parseGoDuration } from '../../../../member/base/time/duration.ts';
import { err, ok, type Result } from '../../../../member/base/errors/result.ts';

export interface SilenceForm {
  readonly topic: string;
  readonly task: string;
  readonly id: string;
  /** Such as `dc=fra1, dc=ams2, role!=db`. */
  readonly tags: string;
  readonly isWeekly: boolean;
  /** An instant as in RFC 3339, or empty for now. */
  readonly start: string;
  /** A duration such as `2h`, or empty if `end` has an instant. */
  readonly length: string;
  readonly end: string;
  readonly weekly: NonNullable<SilenceView['weekly']>;
  readonly reason: string;
}

export type FormErrors = Partial<Record<'match' | 'tags' | 'end' | 'days' | 'zone' | 'reason', string>>;

/** A silence that has ended starts anew, for the default time. */
export function formOf(
  { match, status = 'ended', start = '', end, weekly, reason = '' }: Partial<SilenceView>,
  zone: string,
): SilenceForm {
  const keepsTimes = status !== 'ended';
  return {
    topic: match?.topic ?? '',
    task: match?.task ?? '',
    id: match?.id ?? '',
    tags: tagTermsOf(match ?? {})
      .map((term) => term.join(''))
      .join(', '),
    isWeekly: weekly !== undefined && weekly !== null,
    start: status === 'upcoming' ? start : '',
    length: keepsTimes && typeof end === 'string' ? '' : '2h',
    end: keepsTimes ? (end ?? '') : '',
    weekly: weekly ?? { days: ['sun'], from: '02:00', to: '06:00', zone },
    reason,
  };
}

export function matchOf({ topic, task, id, tags }: SilenceForm): Result<Match, FormErrors> {
  const terms = tags.split(',').filter((term) => term.trim() !== '');
  const read = readTagTerms(terms);
  if (!read.ok) return err({ tags: 'Write tags as name=value or name!=value, separated by commas.' });
  if (terms.length === 0 && `${topic}${task}${id}`.trim() === '')
    return err({ match: 'Fill in at least one of these fields.' });
  return ok({ topic: topic.trim(), task: task.trim(), id: id.trim(), ...read.value });
}

export function requestOf(form: SilenceForm, author: string): Result<SilenceRequest, FormErrors> {
  const { isWeekly, weekly, start, length, end, reason } = form;
  const match = matchOf(form);
  const errors: FormErrors = {
    ...(match.ok ? {} : match.error),
    ...(!isWeekly && length === '' && end === '' ? { end: 'Choose when the silence ends.' } : {}),
    ...(isWeekly && weekly.days.length === 0 ? { days: 'Choose at least one day.' } : {}),
    ...(isWeekly && !isZone(weekly.zone) ? { zone: 'Use a name such as Europe/Berlin.' } : {}),
    ...(reason.trim() === '' ? { reason: 'Say why, for the next person on call.' } : {}),
  };
  if (!match.ok || Object.keys(errors).length > 0) return err(errors);
  const until = length === '' && end !== '' ? { end } : {};
  const when = isWeekly ? { weekly, ...until } : length === '' ? until : { for: length };
  return ok({ match: match.value, ...(start === '' ? {} : { start }), ...when, reason: reason.trim(), author });
}

/** When a silence that is not weekly would end. NaN if that has not been chosen. */
export function endOf({ start, length, end }: SilenceForm, now: number): number {
  const ns = parseGoDuration(length);
  return length === '' || ns === undefined
    ? Date.parse(end)
    : (start === '' ? now : Date.parse(start)) + Number(ns / 1_000_000n);
}
