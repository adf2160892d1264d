/** Judges a changed task by its own past. This module has no side effects. */
import type { TaskCounts } from '../../contract/task-counts.ts';

export interface TaskReading {
  readonly at: number;
  /** The error that has stopped the task, or an empty string. */
  readonly error: string;
  /** When the task was last enabled, by the member's clock. */
  readonly enabledAt: number;
  readonly counts: TaskCounts | null;
  /** What the worst node has last reported. Kapacitor 1.5.4 doesn't say. */
  readonly lastError: string | null;
  /** What it reads, written like `telegraf.autogen`. */
  readonly places: readonly string[];
}

export interface TaskPast {
  readonly hadError: boolean;
  readonly errorShare: number;
  readonly inputPerMs: number;
  readonly alertsPerMs: number;
}

/** A new or disabled task has no past. */
export const noPast: TaskPast = { hadError: false, errorShare: 0, inputPerMs: 0, alertsPerMs: 0 };

/** `earlier` was read when the lab was compared, and `last` just before the change. */
export function summarizePast(earlier: TaskReading | undefined, last: TaskReading): TaskPast {
  const { counts, at, enabledAt, error } = last;
  if (counts === null) return { ...noPast, hadError: error !== '' };
  // The average since the task was enabled is too low if the member has restarted since, or if a flood began recently.
  const rate = (key: 'input' | 'alerts'): number => {
    const recentMs = at - (earlier?.at ?? at);
    const recent = recentMs < 1_000 ? 0 : (counts[key] - (earlier?.counts?.[key] ?? counts[key])) / recentMs;
    return Math.max(recent, counts[key] / Math.max(1_000, at - enabledAt));
  };
  const errorShare = counts.errors / Math.max(1, counts.input);
  return { hadError: error !== '', errorShare, inputPerMs: rate('input'), alertsPerMs: rate('alerts') };
}

/** What a task's databases have received while the changed task was running, and in how much time. */
export interface Traffic {
  readonly ms: number;
  readonly points: number;
}

interface Watch {
  /** How long the changed task has been running. */
  readonly ms: number;
  /** Null until the watch is over, or if it is unknown. Without it, a lack of input proves nothing. */
  readonly traffic: Traffic | null;
}

/** What has gone wrong with the task, as the end of a sentence that starts with the member's name. Null if nothing. */
export function judgeTask(id: string, past: TaskPast, now: TaskReading, { ms, traffic }: Watch): string | null {
  if (now.error !== '') return past.hadError ? null : `reports an error in the task ${id}: ${now.error}`;
  if (now.counts === null) return null;
  const { input, errors, alerts, worstNode, alwaysFails } = now.counts;
  // A task that has always failed on some points is judged only once there are enough errors to tell.
  const isClear = errors >= (past.errorShare === 0 ? 1 : 10);
  const allowedShare =
    0.01 + (past.errorShare < 1 ? Math.min(2 * past.errorShare, (1 + past.errorShare) / 2) : 2 * past.errorShare);
  const isBroken = alwaysFails === true && past.errorShare === 0;
  if (isBroken || (isClear && errors / Math.max(1, input) > allowedShare)) {
    const cause = now.lastError === null ? '' : `: ${now.lastError}`;
    return `reports more errors in the task ${id} than before (${errors} for ${input} points, in ${worstNode})${cause}`;
  }
  const usualAlerts = past.alertsPerMs * Math.max(ms, 60_000);
  if (alerts > 20 * Math.max(1, ms / 60_000) + 3 * usualAlerts)
    return `has raised ${alerts} alerts in the task ${id}, which raised about ${Math.round(past.alertsPerMs * 60_000)} a minute before`;
  // Time alone proves nothing, because a busy machine holds up the writers too.
  const usualInput = traffic === null ? 0 : Math.min(Math.round(past.inputPerMs * traffic.ms), traffic.points);
  return input === 0 && usualInput >= 5
    ? `passes no points to the task ${id}, which would normally have got about ${usualInput}`
    : null;
}

/** Whether a running task has had no work by which it could be judged. */
export function isUnproven({ counts }: TaskReading): boolean {
  return counts !== null && (counts.input === 0 || counts.hasOpenWindow === true);
}
