/**
 * A point that lacks a value which other points have is skipped with an error. Telegraf writes many such points, so
 * neither a plan's trial nor the watch after a write counts that as a fault. This module has no side effects.
 */
import type { TaskBody } from '../../../member/api/routes/tasks.ts';
import { isErrorOf } from '../../../member/base/error-words.ts';
import { alertsIn, type Outline } from '../../../member/health/routes/outline.ts';

interface Skips {
  /** The nodes whose errors are only skipped points. */
  readonly nodes: readonly string[];
  /** True if one of them may not have had a single point with its values yet. */
  readonly isAll: boolean;
}

/** `isTried` is true if the plan's trial has found every value that the script reads. */
export function findSkips(
  task: Pick<TaskBody, 'stats' | 'last-errors'>,
  outline: Outline | undefined,
  isTried: boolean,
): Skips {
  const nodes: string[] = [];
  let isAll = false;

  for (const [name, { errors = 0, collected = 0 }] of Object.entries(task.stats?.['node-stats'] ?? {})) {
    if (errors === 0) continue;

    // An alert node has one error for each of its conditions.
    const failsAlways = errors >= collected * conditionCount(name, outline);
    const hasWholePoints = errors < collected;

    // An original doesn't say what has failed, so only the trial can vouch for it.
    const cause = task['last-errors']?.[name]?.error;
    const isSkip =
      cause === undefined ? isTried && !failsAlways : isErrorOf('missing-value', cause) && (isTried || hasWholePoints);
    if (!isSkip) continue;

    nodes.push(name);
    isAll ||= failsAlways;
  }

  return { nodes, isAll };
}

function conditionCount(node: string, outline: Outline | undefined): number {
  const alert = outline && alertsIn(outline).find((candidate) => candidate.node === node);
  const raised = alert?.levels.filter((level) => level !== 'OK') ?? [];
  return Math.max(1, raised.length);
}
