/** The results that all kinds of trials have. */
import type { SkippedTrial, TrialFinding, TrialResult } from '../../../contract/jobs/trial.ts';
import type { ScriptRun } from '../../backtest/script-run.ts';
import type { ObservedRun } from '../../alert-drill/alert-facts.ts';

/** A task's result on real points, and the runs that its drills start from. */
export interface TriedTask {
  readonly result: TrialResult;
  readonly runs?: ObservedRuns;
  /** Takes the place of `runs` if the drills need queries of their own. */
  readonly fetchRuns?: () => Promise<ObservedRuns>;
}

export interface ObservedRuns {
  readonly draft: ObservedRun;
  readonly deployed: ObservedRun | null;
}

export const doubt = (text: string): TrialFinding => ({ result: 'unknown', text, isWarning: true });

export const noRecentData = (cause: string): SkippedTrial => ({
  cause,
  remedy: 'Plan again once there is data, and give it a test until then.',
  lacksData: true,
});

export const note = (text: string): TrialFinding => ({ result: 'note', text });

export const hasAlerts = ({ definition }: ScriptRun): boolean => definition.nodes.some(({ kind }) => kind === 'alert');

/** Ends a sentence. A script with alerts gets their evidence in place of the remark. */
export function withRemark(run: ScriptRun, sentence: string, remark: string): string {
  return hasAlerts(run) ? `${sentence}.` : `${sentence}, ${remark}.`;
}
