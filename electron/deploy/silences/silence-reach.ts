/** Says in words how long a maintenance window lasts, and whether it selects everything. Has no side effects. */
import type { ProjectSilence } from '../../../member/api/project.ts';
import type { WindowFinding } from '../../contract/jobs/trial.ts';

type Schedule = Pick<ProjectSilence, 'start' | 'end' | 'weekly'>;

/** Says how long a window is open, such as `for 2 days`, or `for 23 hours each week`. */
export function lastingText(schedule: Schedule): string {
  const seconds = secondsOpen(schedule);
  if (schedule.weekly === null) return `for ${inWords(seconds)}`;

  return `for ${inWords(seconds * schedule.weekly.days.length)} each week`;
}

/** The length of one occurrence. */
function secondsOpen({ start, end, weekly }: Schedule): number {
  if (weekly === null) return (Date.parse(end ?? '') - Date.parse(start ?? '')) / 1_000;

  const seconds = secondOfDay(weekly.to) - secondOfDay(weekly.from);
  return seconds > 0 ? seconds : seconds + daySeconds;
}

/** Finds a wrong unit, month or year, and swapped times. Every night, or a whole weekend, is not very long. */
export function scheduleFindings(schedule: Schedule, nowMs: number): readonly WindowFinding[] {
  const { start, weekly } = schedule;
  const hours = secondsOpen(schedule) / 3_600;
  const findings: WindowFinding[] = [];

  const isWholeDay = weekly?.from === '00:00' && hours > 23.9;
  const seemsSwapped = weekly !== null && hours > 15 && !isWholeDay;
  const isVeryLong = weekly === null ? hours > 7 * 24 : hours * weekly.days.length > 100;
  if (seemsSwapped) {
    const text = `It lasts ${inWords(secondsOpen(schedule))} each time. Are from and to swapped?`;
    findings.push({ rule: 'long-window', text });
  } else if (isVeryLong) {
    findings.push({ rule: 'long-window', text: `It is very long: it is open ${lastingText(schedule)}.` });
  }

  const daysAhead = Math.floor((Date.parse(start ?? '') - nowMs) / 1_000 / daySeconds);
  if (daysAhead > 90)
    findings.push({ rule: 'far-ahead', text: `It begins only in ${daysAhead} days.`, isUnproven: true });

  return findings;
}

/** Says in words what a match selects if it has nothing but `*`. Undefined if it is narrower. */
export function everythingIn({ topic, id, task, tags, ...lists }: ProjectSilence['match']): string | undefined {
  const isAny = (pattern: string): boolean => /^\**$/.test(pattern);
  const excludesSome = Object.keys(lists['tags-not-in'] ?? {}).length > 0;
  if (excludesSome || ![topic, id, task].every(isAny)) return undefined;

  const singlePatterns = Object.entries(tags).map(([name, pattern]) => [name, [pattern]] as const);
  const patternsByTag = { ...lists['tags-in'], ...Object.fromEntries(singlePatterns) };
  if (!Object.values(patternsByTag).every((patterns) => patterns.some(isAny))) return undefined;

  const names = Object.keys(patternsByTag);
  return names.length === 0 ? 'every alert' : `the alerts of every ${names.join(' and ')}`;
}

const daySeconds = 86_400;

function secondOfDay(time: string): number {
  const [hours = 0, minutes = 0] = time.split(':').map(Number);
  return hours * 3_600 + minutes * 60;
}

function inWords(seconds: number): string {
  const counts = {
    day: seconds / daySeconds,
    hour: (seconds / 3_600) % 24,
    minute: (seconds / 60) % 60,
    second: seconds % 60,
  };

  const parts = Object.entries(counts)
    .filter(([, count]) => count >= 1)
    .map(([unit, count]) => `${Math.floor(count)} ${unit}${count < 2 ? '' : 's'}`);
  return parts.join(' ') || 'less than a second';
}
