/** Says in words how long a maintenance window lasts, and whether it selects everything. Has no side effects. */
import type { ProjectSilence } from '../../../member/api/project.ts';
import type { WindowFinding } from '../../../member/api/trial.ts';

type Schedule = Pick<ProjectSilence, 'start' | 'end' | 'weekly'>;

/** Such as `for 2 days`, or `for 23 hours each week`. */
export function lastingText(schedule: Schedule): string {
  const { weekly } = schedule;
  return `for ${inWords(secondsOpen(schedule) * (weekly?.days.length ?? 1))}${weekly === null ? '' : ' each week'}`;
}

/** For one occurrence. */
function secondsOpen({ start, end, weekly }: Schedule): number {
  if (weekly === null) return (Date.parse(end ?? '') - Date.parse(start ?? '')) / 1_000;
  const seconds = secondOfDay(weekly.to) - secondOfDay(weekly.from);
  return seconds > 0 ? seconds : seconds + daySeconds;
}

/** Finds a wrong unit, month or year, and swapped times. Every night, or a whole weekend, is not very long. */
export function scheduleFindings(schedule: Schedule, nowMs: number): readonly WindowFinding[] {
  const { start, weekly } = schedule;
  const hours = secondsOpen(schedule) / 3_600;
  const found: WindowFinding[] = [];
  const isWholeDay = weekly?.from === '00:00' && hours > 23.9;
  if (weekly !== null && hours > 15 && !isWholeDay)
    found.push({
      rule: 'long-window',
      text: `It lasts ${inWords(secondsOpen(schedule))} each time. Are from and to swapped?`,
    });
  else if (weekly === null ? hours > 7 * 24 : hours * weekly.days.length > 100)
    found.push({ rule: 'long-window', text: `It is very long: it is open ${lastingText(schedule)}.` });
  const daysAhead = Math.floor((Date.parse(start ?? '') - nowMs) / 1_000 / daySeconds);
  if (daysAhead > 90) found.push({ rule: 'far-ahead', text: `It begins only in ${daysAhead} days.`, isUnproven: true });
  return found;
}

/** What a match selects if it has nothing but `*`. Undefined if it is narrower. */
export function everythingIn({ topic, id, task, tags, ...lists }: ProjectSilence['match']): string | undefined {
  const isAny = (pattern: string): boolean => /^\**$/.test(pattern);
  const among = {
    ...lists['tags-in'],
    ...Object.fromEntries(Object.entries(tags).map(([name, one]) => [name, [one]])),
  };
  const isWide = [topic, id, task].every(isAny) && Object.values(among).every((patterns) => patterns.some(isAny));
  if (!isWide || Object.keys(lists['tags-not-in'] ?? {}).length > 0) return undefined;
  const names = Object.keys(among);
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
