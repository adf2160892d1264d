/** The data that a rule's view replays. Pasted lines are kept for other rules too, but each starts with the recent data. */
import { useEffect } from 'react';
import { create } from 'zustand';
import { session } from '../../../shared/app/session.ts';

export const ranges = [
  { name: 'Last 5 minutes', lengthMs: 300_000 },
  { name: 'Last hour', lengthMs: 3_600_000 },
  { name: 'Last 6 hours', lengthMs: 6 * 3_600_000 },
  { name: 'Last 24 hours', lengthMs: 24 * 3_600_000 },
] as const;

export interface DataChoice {
  readonly kind: 'recent' | 'lines' | 'recording' | 'test';
  /** The rule whose view was shown last. */
  readonly lastRuleKey: string | null;
  readonly lengthMs: number;
  readonly text: string;
  readonly recording: { readonly member: string; readonly id: string } | null;
  /** The test that the user has asked to see, and the task that it tests. */
  readonly test: { readonly task: string; readonly path: string } | null;
}

export const useDataChoice = create<DataChoice>(() => ({
  kind: 'recent',
  lastRuleKey: null,
  lengthMs: 3_600_000,
  text: '',
  recording: null,
  test: null,
}));

// A recording and a test belong to one cluster.
session.subscribe((now, before) => {
  if (now.cluster === before.cluster) return;
  useDataChoice.setState(({ kind }) => ({ kind: kind === 'lines' ? kind : 'recent', recording: null, test: null }));
});

/** The choice as it applies to one rule. Unlike `task`, `ruleKey` stays the same while a new rule's name is typed. */
export function useChoiceFor(task: string, ruleKey: string): DataChoice {
  const choice = useDataChoice();
  useEffect(() => {
    useDataChoice.setState((before) => ({ lastRuleKey: ruleKey, kind: kindFor(before, ruleKey) }));
  }, [ruleKey]);

  const isOtherTasksTest = choice.kind === 'test' && choice.test?.task !== task;
  return { ...choice, kind: isOtherTasksTest ? 'recent' : kindFor(choice, ruleKey) };
}

/** Another rule starts with the recent data again, unless the user has asked to see a test. */
function kindFor({ kind, lastRuleKey }: DataChoice, ruleKey: string): DataChoice['kind'] {
  const isAnotherRule = lastRuleKey !== null && lastRuleKey !== ruleKey;
  return isAnotherRule && kind !== 'test' ? 'recent' : kind;
}
