/** Says in words how long a maintenance window lasts, and whether it selects everything. Has no side effects. */
import type { ProjectSilence } from '../../../member/api/project.ts';

/** Such as `for 2 days`, or `for 23 hours each week`. */
export function lastingText({ start, end, weekly }: Pick<ProjectSilence, 'start' | 'end' | 'weekly'>): string {
  if (weekly === null) return `for ${inWords((Date.parse(end ?? '') - Date.parse(start ?? '')) / 1_000)}`;
  const seconds = secondOfDay(weekly.to) - secondOfDay(weekly.from);
  return `for ${inWords(new Set(weekly.days).size * (seconds > 0 ? seconds : seconds + daySeconds))} each week`;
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
