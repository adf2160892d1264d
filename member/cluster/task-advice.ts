/** Says how to end a difference in tasks. The latest change is most likely the one that was meant (rule D41). */
import { fewNames } from '../base/text/few-names.ts';
import { changingRules } from '../base/rules/loaded-rule.ts';

export interface TaskChange {
  readonly api: string;
  readonly kind: 'saved' | 'disabled' | 'deleted';
  /** 0 if the member doesn't say. */
  readonly atMs: number;
}

/** Whether the tasks are live in the cluster's table, or else whether any others are (rule D46). */
export type TaskSharingState = 'shared' | 'beside-shared' | 'none-shared';

/** A longer command could not be read. `align` shows its changes before it makes them. */
const mostListed = 3;

/** Null if a change has no time, and so may be the latest. */
export function latestChange(changes: readonly TaskChange[]): TaskChange | null {
  if (changes.some(({ atMs }) => atMs === 0)) return null;
  return changes.toSorted((a, b) => b.atMs - a.atMs)[0] ?? null;
}

export function adviceForVersions(tasks: readonly string[], latest: TaskChange | null): string {
  const advice =
    latest === null ? `run the same version everywhere with ${alignCommand('MEMBER', tasks)}` : repeat(latest, tasks);
  return `${advice}, or give each version a list of members`;
}

/** For tasks that come from `[load]` files. Aligning them would not reach a new member, nor last on an earlier release. */
export function adviceForFiles(files: readonly string[]): string {
  const distinct = [...new Set(files)].sort();
  const [cause, them] = distinct.length === 1 ? ['file', 'that file'] : ['files', 'those files'];
  return `each member has its own copy of the [load] ${cause} ${fewNames(distinct)}, so change or remove ${them} on every member; see ${changingRules}`;
}

export function adviceForMissing(
  tasks: readonly string[],
  latest: TaskChange | null,
  sharing: TaskSharingState,
): string {
  if (sharing === 'shared') {
    return 'the cluster still shares each task, so save it on a member that has the right version, or correct what keeps it from running';
  }

  // `--prune` would also delete, on all members, every shared task that the named member lacks.
  const mayPrune = sharing === 'none-shared';
  const deletion = 'delete it with kapacitor delete tasks, or remove its [load] file';
  if (latest?.kind === 'deleted' && !mayPrune) {
    return `the latest change is that each task was deleted on ${latest.api}; to do the same on the other members, ${deletion}`;
  }
  if (latest !== null && latest.kind !== 'saved') return repeat(latest, tasks);

  const ifDeleted = mayPrune ? 'align like a member that lacks it, with --prune' : deletion;
  // A member forgets its deletions when it restarts, so a save may only seem to be the latest change.
  return (
    `copy each task there with ${alignCommand(latest?.api ?? 'MEMBER', tasks)}, or give it a list of members; ` +
    `if it was deleted on purpose, ${ifDeleted}`
  );
}

function repeat({ api, kind }: TaskChange, tasks: readonly string[]): string {
  const command = alignCommand(api, tasks) + (kind === 'deleted' ? ' --prune' : '');
  const subject = tasks.length === 1 ? 'the task was' : 'the tasks were';
  return `the latest change is that ${subject} ${kind} on ${api}; do the same everywhere with ${command}`;
}

function alignCommand(like: string, tasks: readonly string[]): string {
  const only = tasks.length > mostListed ? [] : tasks.map((id) => ` --only task/${id}`);
  return `kapacitor-lab align --like ${like} --to CLUSTER${only.join('')}`;
}
