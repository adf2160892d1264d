/** What the program that tries a plan's changes on recent data is given, and what it answers (deploy.md#the-trial). */
import { z } from 'zod';
import type { BacktestJob, ScriptVersion } from './backtest.ts';
import type { ProjectSilence } from './project.ts';

export interface TaskTrial {
  readonly draft: ScriptVersion;
  /** Null for a new task. `hidden` if the login may not read all of the old version. */
  readonly deployed: ScriptVersion | 'hidden' | null;
}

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
});

const trialResult = z.union([
  z.object({
    result: z.enum(['good', 'error', 'unknown', 'note']),
    text: z.string(),
    isWarning: z.boolean().optional(),
  }),
  skippedTrial,
]);

/** One result for each task, and then one for each match. */
export const trialResults = z.array(trialResult);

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
