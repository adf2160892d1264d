/** What the program that tries a plan's changes on recent data is given, and what it answers (plan-and-apply.md#trial-run). */
import { z } from 'zod';
import { backtestJob, scriptVersion, type BacktestJob, type ScriptVersion } from './backtest.ts';
import type { ProjectSilence } from '../../../member/api/project.ts';

const taskTrial = z.object({
  draft: scriptVersion,
  /** Null for a new task. `hidden` if the login may not read all of the old version. */
  deployed: z.union([scriptVersion, z.literal('hidden')]).nullable(),
  /** The ID of its template, if only that changes. The tasks of one template share a limit on queries. */
  template: z.string().optional(),
});

/** Asks for the trial of one edit, before the app saves it. */
export const editTrialJob = backtestJob
  .pick({ influx: true, skipVerify: true, toMs: true })
  .extend({ tasks: z.array(taskTrial) });

export interface TrialJob extends Pick<BacktestJob, 'influx' | 'skipVerify' | 'toMs' | 'project'> {
  readonly tasks: readonly TaskTrial[];
  readonly matches: readonly (readonly [before: string, after: string])[];
  /** The databases whose series the matches are tried on. */
  readonly places: ScriptVersion['dbrps'];
}

/** Why a change was not tried. `cause` continues "because", and `remedy` is a sentence. */
export const skippedTrial = z.object({
  cause: z.string(),
  remedy: z.string(),
  /** True if InfluxDB was read, and has nothing to try it on. */
  lacksData: z.boolean().optional(),
  /** True if the earlier tasks of its template have used up their queries. */
  isOverBudget: z.boolean().optional(),
});

/** What one alert node does (plan-and-apply.md#shown-and-not-shown). */
const alertEvidence = z.object({
  node: z.string(),
  /** `changed` is shown to work, but watches fewer groups than before, misses the old version's incident, or needs several series. */
  grade: z.enum(['shown', 'changed', 'not-shown']),
  /** It continues the alert's name, as in "watches 3 groups, …". */
  text: z.string(),
  /** Set if real points show that the edit has broken it. This is the name for `check-ignore`. */
  fault: z.enum(['empty-group', 'empty-join']).optional(),
});

const trialFinding = z.object({
  result: z.enum(['good', 'error', 'unknown', 'note']),
  text: z.string(),
  isWarning: z.boolean().optional(),
  /** `regression` if it fails with errors where the deployed version works, and `inherited` if that has the fault too. */
  history: z.enum(['regression', 'inherited']).optional(),
  /** Whether the recent points have every value that the script reads, so that it can only skip those that lack one. */
  hasItsValues: z.boolean().optional(),
  /** The fields and tags that only the new version fails on, and that no recent point has. */
  neverFound: z.array(z.string()).optional(),
  /** The script's fields that InfluxDB lists, although no recent point has them. They are rare, and not misspelt. */
  rareFields: z.array(z.string()).optional(),
  alerts: z.array(alertEvidence).optional(),
});

const trialResult = z.union([trialFinding, skippedTrial]);

/** One result for each task, and then one for each match. */
export const trialResults = z.array(trialResult);

export type TaskTrial = z.infer<typeof taskTrial>;
export type AlertEvidence = z.infer<typeof alertEvidence>;
export type TrialFinding = z.infer<typeof trialFinding>;
export type SkippedTrial = z.infer<typeof skippedTrial>;
export type TrialResult = z.infer<typeof trialResult>;

/** Asks which alerts a project's maintenance windows select. Without `influx`, only the scripts can tell. */
export interface ReachJob extends Pick<BacktestJob, 'skipVerify' | 'toMs'> {
  readonly influx: string | undefined;
  readonly windows: readonly ProjectSilence['match'][];
  readonly rules: readonly ScriptVersion[];
  /** The handlers that pass alerts on to another topic. */
  readonly routes: readonly {
    readonly topic: string;
    readonly id: string;
    readonly kind: string;
    readonly options: unknown;
  }[];
  /** The IDs of the cluster's other tasks. */
  readonly foreignTasks: readonly string[];
}

const windowFinding = z.object({
  text: z.string(),
  /** The name for `check-ignore`. A note has none. */
  rule: z.enum(['selects-nothing', 'selects-everything', 'missing-tag', 'long-window', 'far-ahead']).optional(),
  /** True if the window may well be right, so that the warning stops nothing. */
  isUnproven: z.boolean().optional(),
});

/** One list for each window. */
export const reachResults = z.array(z.array(windowFinding));

export type WindowFinding = z.infer<typeof windowFinding>;
