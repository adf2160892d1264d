/**
 * A point that lacks a value which other points have is skipped with an error. Telegraf writes many such points, so
 * neither a plan's trial nor the watch after a write counts that as a fault. This module has no side effects.
 */
import type { TaskBody } from '../../../member/api/routes/tasks.ts';
import { isErrorOf } from '../../../member/base/errors/error-words.ts';
import { alertsIn, type Outline } from '../../../member/health/routes/outline.ts';

/** What the plan's trial has found out about one task. */
export interface TrialFindings {
  /** True if it has found every value that the script reads. */
  readonly hasItsValues: boolean;
  /** The fields and tags that no recent point has. */
  readonly neverFound: readonly string[];
  /** The fields that only older points have. */
  readonly rareFields?: readonly string[];
}

export const noTrial: TrialFindings = { hasItsValues: false, neverFound: [] };

interface Skips {
  /** The nodes whose errors are only skipped points. */
  readonly nodes: readonly string[];
  /** True if one of them may not have had a single point with its values yet. */
  readonly isAll: boolean;
  /** The names that an alert depends on, and that the member or the trial has found in no point. */
  readonly neverFound: readonly string[];
}

export function findSkips(
  task: Pick<TaskBody, 'stats' | 'last-errors'>,
  outline: Outline | undefined,
  { hasItsValues, neverFound: unknownToTrial, rareFields = [] }: TrialFindings,
): Skips {
  const nodes: string[] = [];
  const neverFound: string[] = [];
  let isAll = false;

  for (const [name, { errors = 0, collected = 0 }] of Object.entries(task.stats?.['node-stats'] ?? {})) {
    if (errors === 0) continue;

    // An alert node has one error for each of its conditions.
    const failsAlways = errors >= collected * conditionCount(name, outline);
    const { error: cause, 'never-found': unknownToMember } = task['last-errors']?.[name] ?? {};

    // An original doesn't say what has failed, so only the trial can vouch for it.
    if (cause === undefined) {
      if (hasItsValues && !failsAlways) nodes.push(name);
      continue;
    }
    if (!isErrorOf('missing-value', cause)) continue;

    // Counters can't tell a misspelt name from a rare one, because `AND` spares some points.
    const isFound = unknownToMember?.length === 0;
    const unknown = unknownToMember ?? unknownToTrial.filter((field) => cause.includes(`"${field}"`));
    const misspelt = unknown.filter((field) => !rareFields.includes(field));
    if (!hasItsValues && feedsAlert(name, outline)) neverFound.push(...misspelt);

    const isSkip = hasItsValues || errors < collected || (isFound && !failsAlways);
    if (!isSkip) continue;

    nodes.push(name);
    isAll ||= failsAlways || (!isFound && !hasItsValues);
  }

  return { nodes, isAll, neverFound };
}

/** A script without alerts exists for its other nodes. */
function feedsAlert(node: string, outline: Outline | undefined): boolean {
  if (outline === undefined || outline.known === 'nothing' || outline.alerts.length === 0) return true;
  return outline.nodes.some(({ name, feedsAlert: feeds }) => name === node && feeds);
}

function conditionCount(node: string, outline: Outline | undefined): number {
  const alert = outline && alertsIn(outline).find((candidate) => candidate.node === node);
  const raised = alert?.levels.filter((level) => level !== 'OK') ?? [];
  return Math.max(1, raised.length);
}
