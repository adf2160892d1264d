/** The data that the views of all rules replay. They share it, so another script can be tried on the same lines. */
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
  readonly lengthMs: number;
  readonly text: string;
  readonly recording: { readonly member: string; readonly id: string } | null;
  /** The test that the user has asked to see, and the task that it tests. */
  readonly test: { readonly task: string; readonly path: string } | null;
}

export const useDataChoice = create<DataChoice>(() => ({
  kind: 'recent',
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

/** A test's data is offered only to the task that it tests. */
export function useChoiceFor(task: string): DataChoice {
  const choice = useDataChoice();
  return choice.kind === 'test' && choice.test?.task !== task ? { ...choice, kind: 'recent' } : choice;
}
