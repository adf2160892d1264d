/** Words the question that the app asks before it stops labs or loses work. */
import { listed } from '../../member/base/text/few-names.ts';

/** What would end or be lost. */
export interface Stakes {
  readonly labs: readonly string[];
  /** The connections that have an unfinished rollout. */
  readonly rollouts: readonly string[];
  /** How many drafts exist only in the page. */
  readonly unsaved: number;
}

export interface Question {
  readonly message: string;
  readonly detail: string;
  /** The label of the button that goes ahead. */
  readonly yes: string;
}

/** Null if nothing is at stake. */
export function leaveQuestion(act: 'quit' | 'close', { labs, rollouts, unsaved }: Stakes): Question | null {
  const lines = [
    labs.length > 0 && `This stops ${listed(labs)}. A stopped lab keeps its tasks and data.`,
    rollouts.length > 0 && `The unfinished rollout to ${listed(rollouts)} is rolled back.`,
    unsaved > 0 && `${unsaved} edited ${unsaved === 1 ? 'text has' : 'texts have'} not been applied, and will be lost.`,
  ].filter((line) => line !== false);
  if (lines.length === 0) return null;
  const detail = lines.join('\n');
  return act === 'quit'
    ? { message: 'Quit Kapacitor Lab?', detail, yes: 'Quit' }
    : { message: 'Close the window?', detail, yes: 'Close' };
}

export function stopQuestion(lab: string): Question {
  return { message: `Stop ${lab}?`, detail: 'A stopped lab keeps its tasks and data.', yes: 'Stop lab' };
}
