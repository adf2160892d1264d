/** Says which tasks lack earlier data, and until when (rule D32). */
import type { Warning } from '../warnings/warning.ts';
import { warningAboutTasks } from './task-report.ts';

export interface WarmingTask {
  readonly id: string;
  /** When it will be warm at the latest, in milliseconds since 1970. */
  readonly warmAtMs: number;
}

const wording = {
  code: 'task-warming-up',
  says: ['is warming up', 'are warming up'],
  advice:
    "until they have enough data, this member can't end their alerts, and may miss those that compare with the past",
} as const;

export function warmingUpWarnings(tasks: readonly WarmingTask[]): readonly Warning[] {
  if (tasks.length === 0) return [];

  const named = tasks.map((task) => ({ id: task.id, name: withWarmTime(task), error: '' }));
  return [warningAboutTasks(wording, named)];
}

/** Such as `load (until 2027-01-15 09:01 UTC)`. */
export function withWarmTime({ id, warmAtMs }: WarmingTask): string {
  const nextMinute = new Date(Math.ceil(warmAtMs / 60_000) * 60_000);
  return `${id} (until ${nextMinute.toISOString().slice(0, 16).replace('T', ' ')} UTC)`;
}
