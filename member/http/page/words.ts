/** Times and silences in words. Without scripts the page can't know the reader's zone, so clock times are in UTC. */
import type { Match } from '../../alerts/matchers/matching.ts';
import { tagTermsOf } from '../../alerts/matchers/tag-terms.ts';
import type { SilenceView } from '../../api/silences.ts';
import { ageText } from '../../base/time/duration.ts';

export function agoText(time: string | number, nowMs: number): string {
  return `${ageText(nowMs - new Date(time).getTime())} ago`;
}

/** Like `03:12 UTC`, with the date unless it is today. */
export function clockText(time: string | number, nowMs: number): string {
  const partsOf = (one: string | number): readonly string[] => new Date(one).toUTCString().split(' ');
  const [[, day, month, year, clock = ''], today] = [partsOf(time), partsOf(nowMs)];
  const date = `${Number(day)} ${month}${year === today[3] ? '' : ` ${year}`}, `;
  return `${[day, month, year].join() === today.slice(1, 4).join() ? '' : date}${clock.slice(0, 5)}\u00A0UTC`;
}

export function untilText(time: string, nowMs: number): string {
  return `${ageText(Math.ceil((Date.parse(time) - nowMs) / 60_000) * 60_000)} left, until ${clockText(time, nowMs)}`;
}

export function whenText({ status, window, weekly }: SilenceView, nowMs: number): string {
  if (window === null) return 'Ended';
  const [start, end] = [clockText(window.start, nowMs), clockText(window.end, nowMs)];
  const now = status === 'active' ? untilText(window.end, nowMs) : `From ${start} until ${end}`;
  return weekly === null ? now : `${now}. Repeats ${weekly.days.join(', ')} ${weekly.from}-${weekly.to} ${weekly.zone}`;
}

export function matchText(match: Match): string {
  const fields = (['topic', 'id', 'task'] as const).flatMap((name) =>
    match[name] === '' ? [] : [`${name}:${match[name]}`],
  );
  return [...fields, ...tagTermsOf(match).map((term) => term.join(''))].join(' ');
}

export function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? '' : 's'}`;
}
