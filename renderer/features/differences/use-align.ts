/** Runs the steps that make the members equal, in order, and records each result. */
import { CircleX, Equal } from 'lucide-react';
import { useState } from 'react';
import { changedSinceReview, itemName, type Reviewed } from '../../../electron/contract/alignment.ts';
import type { Answer } from '../../../electron/contract/bridge.ts';
import type { RequestOutput } from '../../../electron/contract/requests.ts';
import { inList } from '../../../electron/contract/verdict/problem.ts';
import { confirmation } from '../../shared/api/confirm-change.ts';
import { useLab } from '../../shared/app/lab-context.tsx';
import { memberOf } from '../../state/selectors/names.ts';
import { counted } from '../../state/selectors/words.ts';
import { showNote } from '../../ui/toasts.tsx';
import { itemCommand, reviewedIn, type Step } from './rows.ts';

interface StepResult {
  readonly state: 'running' | 'done' | 'failed';
  readonly text: string;
}

export interface Align {
  readonly isRunning: boolean;
  /** By the item's name. */
  readonly results: ReadonlyMap<string, StepResult>;
  /** Stops at the first failure. */
  readonly run: (steps: readonly Step[]) => Promise<void>;
}

export function useAlign(compareAgain: () => Promise<void>): Align {
  const { bridge, feed } = useLab();
  const [isRunning, setRunning] = useState(false);
  const [results, setResults] = useState<Align['results']>(new Map());

  /** Resolves with whether the step has worked. */
  const runStep = async (
    { member, like, items }: Step,
    more: { readonly confirmed?: string; readonly reviewed: Reviewed },
  ): Promise<boolean> => {
    const only = items.map(itemName);
    const show = (result: StepResult): void =>
      setResults((known) => new Map([...known, ...only.map((name) => [name, result] as const)]));

    show({ state: 'running', text: `Changing ${member}` });
    const answer = await bridge.request('align.run', { member, like, only, ...more });
    const error = errorOf(answer);
    if (error === changedSinceReview(member) || error === changedSinceReview(like)) {
      show({ state: 'failed', text: 'Changed since your review. Review it again' });
      showNote({ title: `Did not sync ${member}: ${error}. Review the new difference.`, icon: CircleX, tone: 'bad' });
      return false;
    }

    show(
      error === null
        ? { state: 'done', text: `Changed on ${member}` }
        : { state: 'failed', text: `Failed on ${member}: ${error}` },
    );

    if (error !== null) showNote({ title: `Could not sync ${member}.`, original: error, icon: CircleX, tone: 'bad' });

    const text = answer.ok ? answer.value.items.flatMap(({ warning }) => warning ?? []).join(' ') : '';
    if (text !== '')
      showNote({ title: `Syncing ${member} affects open alerts.`, text, tone: 'bad', durationMs: 20_000 });
    return error === null;
  };

  const run = async (steps: readonly Step[]): Promise<void> => {
    const { host } = feed.store.getState();
    const asked = steps.flatMap(({ member, items }) =>
      items.map((item) => ({ member, command: itemCommand(memberOf(host?.members ?? [], member), item) })),
    );
    const confirmed = await confirmation(host, asked);
    if (confirmed === null) return;

    setRunning(true);
    setResults(new Map());
    let hasWorked = true;
    for (const step of steps) hasWorked &&= await runStep(step, { ...confirmed, reviewed: reviewedIn(step, steps) });

    if (hasWorked) showNote({ title: `Made ${changesText(steps)}.`, icon: Equal, durationMs: 4_000 });
    await compareAgain();
    setResults((known) => new Map([...known].filter(([, { state }]) => state === 'failed')));
    setRunning(false);
  };

  return { isRunning, results, run };
}

export const changedMembers = (steps: readonly Step[]): readonly string[] =>
  [...new Set(steps.map(({ member }) => member))].sort();

/** Such as `3 changes on kapacitor-3`. */
export function changesText(steps: readonly Step[]): string {
  const items = new Set(steps.flatMap((step) => step.items));
  return `${counted(items.size, 'change')} on ${inList(changedMembers(steps))}`;
}

function errorOf(answer: Answer<RequestOutput<'align.run'>>): string | null {
  return answer.ok ? (answer.value.items.find(({ error }) => error !== null)?.error ?? null) : answer.error.message;
}
