/** Turns the results of a trial into the lines of a review, and decides which of them block. This module has no side effects. */
import type { AlertEvidence, SkippedTrial, TaskTrial, TrialResult } from './jobs/trial.ts';
import { ignoredRules } from './check-ignore.ts';
import { settingsFile } from '../../member/base/files/project-files.ts';
import { hasInOrder } from '../../member/base/text/text-search.ts';
import type { RolloutCheck } from './connections.ts';

export interface TrialPolicy {
  /** Whether a trial that is skipped blocks its change. */
  readonly isRequired?: boolean;
}

/** The tasks that are tried for one change: a task itself, or a sample of a template's tasks. */
export interface TrialSample {
  readonly trials: readonly TaskTrial[];
  /** How many tasks the change affects. */
  readonly total: number;
}

export const noResult: SkippedTrial = { cause: 'it has no result', remedy: 'Plan again.' };

/** `results` has one for each of the sample's trials. */
export function sampleChecks(
  { trials, total }: TrialSample,
  results: readonly TrialResult[],
  policy: TrialPolicy,
): readonly RolloutCheck[] {
  const checks: RolloutCheck[] = [];
  let untried = total;

  for (const [index, trial] of trials.entries()) {
    const result = results[index] ?? noResult;
    if ('cause' in result && result.isOverBudget === true) continue;

    untried--;
    checks.push(...taskChecks(trial, result, policy));
  }

  if (untried === 0) return checks;
  return [
    ...checks,
    { of: 'data', result: 'note', text: `Outside the sample, and so not tried: ${untried} of its ${total} tasks.` },
  ];
}

export function matchCheck(result: TrialResult, { isRequired = false }: TrialPolicy): RolloutCheck {
  if (!('cause' in result))
    return { of: 'data', result: result.result, text: result.text, isWarning: result.isWarning };

  const check = skippedCheck('Its match', result);
  if (!isRequired || result.lacksData === true) return check;
  return { ...check, result: 'error', text: `${check.text} ${settingsFile} requires a trial.` };
}

/** The same finding, but it blocks nothing. */
export function asNote(check: RolloutCheck): RolloutCheck {
  const { isWarning, ...finding } = check;
  return isWarning === true || check.result === 'error' ? { ...finding, result: 'note' } : check;
}

function taskChecks({ draft, template }: TaskTrial, result: TrialResult, policy: TrialPolicy): readonly RolloutCheck[] {
  const isOfTemplate = template !== undefined;
  const ignored = ignoredRules({ text: draft.script });

  if ('cause' in result) {
    const check = skippedCheck(isOfTemplate ? `The task ${draft.task}` : 'It', result);
    const isIgnored = draft.script.split('\n').some((line) => hasInOrder(line, /\/\/\s*check-ignore:/, /\buntried\b/));
    if (policy.isRequired !== true || isIgnored) return [check];

    const text = `${check.text} ${settingsFile} requires a trial, unless the script has // check-ignore: untried.`;
    return [{ ...check, result: 'error', text }];
  }

  const { alerts = [], history, ...finding } = result;
  const text = isOfTemplate ? `Task ${draft.task}: ${finding.text}` : finding.text;
  const check: RolloutCheck = { of: 'data', ...finding, text };
  const mayBlock = !isOfTemplate || history !== 'inherited';

  const evidence = alerts.map((alert) => {
    const names = [...(alerts.length > 1 ? [alert.node] : []), ...(isOfTemplate ? [`task ${draft.task}`] : [])];
    const warns = alert.fault !== undefined && !ignored.includes(alert.fault);
    return evidenceCheck(alert, names.join(' of '), warns);
  });
  return [mayBlock ? check : asNote(check), ...evidence];
}

/** `subject` is empty for the only alert of the changed task. */
function evidenceCheck({ grade, text, fault }: AlertEvidence, subject: string, warns: boolean): RolloutCheck {
  if (warns) {
    const warning = `${subject || 'It'} ${text} If you mean that, add // check-ignore: ${fault}.`;
    return { of: 'data', result: 'unknown', text: warning, isWarning: true, isShown: false };
  }

  const isShown = grade !== 'not-shown';
  const label = isShown ? 'Shown' : 'Not shown';
  return {
    of: 'data',
    result: grade === 'shown' ? 'good' : 'note',
    text: `${label}: ${subject || 'it'} ${text}`,
    isShown,
  };
}

function skippedCheck(subject: string, skipped: SkippedTrial): RolloutCheck {
  const text = `${subject} was not tried on the cluster's data, because ${skipped.cause}.`;
  return { of: 'data', result: 'unknown', text, skipped };
}
