/** The results that all kinds of trials have. */
import type { SkippedTrial, TrialResult } from '../../../api/trial.ts';

export const doubt = (text: string): TrialResult => ({ result: 'unknown', text, isWarning: true });

export const noRecentData = (cause: string): SkippedTrial => ({
  cause,
  remedy: 'Plan again once there is data, and give it a test until then.',
  lacksData: true,
});

export const note = (text: string): TrialResult => ({ result: 'note', text });
