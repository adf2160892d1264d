/** Judges a changed task by its own past. This module has no side effects. */
import type { TaskCounts } from '../../contract/task-counts.ts';

/** A task's state and counters at one moment. */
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
  /** True if a node may have skipped all its points, because they lack a value that is rare. */
  readonly skipsAll?: boolean;
  /** The fields and tags that it fails on, and that no point has had. */
  readonly neverFound?: readonly string[];
}

/** How a task usually did before its change. */
export interface TaskPast {
  readonly hadError: boolean;
  readonly errorShare: number;
  readonly inputPerMs: number;
  readonly alertsPerMs: number;
  readonly neverFound?: readonly string[];
}

/** A new or disabled task has no past. */
export const noPast: TaskPast = { hadError: false, errorShare: 0, inputPerMs: 0, alertsPerMs: 0 };

/** Works out a task's usual rates. `earlier` was read when the lab was compared, and `last` just before the change. */
export function summarizePast(earlier: TaskReading | undefined, last: TaskReading): TaskPast {
  const { counts, at, enabledAt, error, neverFound = [] } = last;
  if (counts === null) return { ...noPast, hadError: error !== '' };

  // The average since the task was enabled is too low if the member has restarted since, or if a flood began recently.
  const rate = (key: 'input' | 'alerts'): number => {
    const average = counts[key] / Math.max(1_000, at - enabledAt);
    if (!earlier?.counts || at - earlier.at < 1_000) return average;

    const recent = (counts[key] - earlier.counts[key]) / (at - earlier.at);
    return Math.max(recent, average);
  };

  const errorShare = counts.errors / Math.max(1, counts.input);
  return { hadError: error !== '', errorShare, inputPerMs: rate('input'), alertsPerMs: rate('alerts'), neverFound };
}

/** What a task's databases have received while the changed task was running, and in how much time. */
export interface Traffic {
  readonly ms: number;
  readonly points: number;
}

interface Watch {
  /** How long the changed task has been running. */
  readonly ms: number;
  /** Until the watch is over, the point that has a missing field may still come. */
  readonly isOver?: boolean;
  /** Null until the watch is over, or if it is unknown. Without it, a lack of input proves nothing. */
  readonly traffic: Traffic | null;
}

/** What has gone wrong with the task, as the end of a sentence that starts with the member's name. Null if nothing. */
export function findRegression(id: string, past: TaskPast, now: TaskReading, watch: Watch): string | null {
  const { ms, traffic, isOver = false } = watch;
  if (now.error !== '') return past.hadError ? null : `reports an error in the task ${id}: ${now.error}`;
  if (now.counts === null) return null;

  const { input, errors, alerts, worstNode } = now.counts;
  if (hasMoreErrors(past, now.counts)) {
    const cause = now.lastError === null ? '' : `: ${now.lastError}`;
    return `reports more errors in the task ${id} than before (${errors} for ${input} points, in ${worstNode})${cause}`;
  }

  const misspelt = now.neverFound?.find((name) => past.neverFound?.includes(name) !== true);
  if (isOver && misspelt !== undefined)
    return `reports errors in the task ${id}, because no point has had the field or tag "${misspelt}" (${rareAdvice})`;

  const usualAlerts = past.alertsPerMs * Math.max(ms, 60_000);
  const allowedAlerts = 20 * Math.max(1, ms / 60_000) + 3 * usualAlerts;
  if (alerts > allowedAlerts) {
    const usualPerMinute = Math.round(past.alertsPerMs * 60_000);
    return `has raised ${alerts} alerts in the task ${id}, which raised about ${usualPerMinute} a minute before`;
  }

  // Time alone proves nothing, because a busy machine holds up the writers too.
  const usualInput = traffic === null ? 0 : Math.min(Math.round(past.inputPerMs * traffic.ms), traffic.points);
  if (input === 0 && usualInput >= fewestMissedPoints)
    return `passes no points to the task ${id}, which would normally have got about ${usualInput}`;

  return null;
}

const rareAdvice = 'if it is rare, test it with isPresent() first, or let the trial find it with --influx';

/** A task without input counts as broken once it has missed this many points. */
const fewestMissedPoints = 5;

function hasMoreErrors({ errorShare }: TaskPast, { input, errors, alwaysFails }: TaskCounts): boolean {
  if (errorShare === 0 && alwaysFails === true) return true;

  // A task that has always failed on some points is judged only once there are enough errors to tell.
  const fewestErrors = errorShare === 0 ? 1 : 10;
  if (errors < fewestErrors) return false;

  const doubled = 2 * errorShare;
  const halfwayToAll = (1 + errorShare) / 2;
  const allowedShare = errorShare < 1 ? Math.min(doubled, halfwayToAll) : doubled;
  return errors / Math.max(1, input) > allowedShare + 0.01;
}

/** Whether a task has lacked input for so long that only its databases' traffic can tell if the change is to blame. */
export function mayBeStarved(past: TaskPast, { counts }: TaskReading, ms: number): boolean {
  return counts?.input === 0 && past.inputPerMs * ms >= fewestMissedPoints;
}

/** Whether a running task has had no work by which it could be judged. */
export function isUnproven({ counts, skipsAll = false }: TaskReading): boolean {
  return counts !== null && (counts.input === 0 || counts.hasOpenWindow === true || skipsAll);
}
