/** The kinds of diagnoses that a task can get, their labels, and how bad each is. This module has no side effects. */
import { causes, taskStates, type Cause } from '../../../../member/health/tasks/causes.ts';
import { isTroubled } from '../../../../member/health/tasks/task-report.ts';

/** A member reports one of the `causes`. Each has `shown`: its kind and its label in *Tasks*, or null if it has none. */
type ReportedKind = NonNullable<(typeof causes)[Cause]['shown']>[0];

/** What *Tasks* finds by itself, beside the causes that members report. */
const ownLabels = {
  nowhere: 'Running nowhere',
  other: 'Not working',
  differs: 'Differs between members',
  inline: 'Handlers in the script',
  outdated: 'May run an older script',
  loaded: 'From the [load] folder',
} as const;

export type Problem = Exclude<ReportedKind, 'unknown'> | keyof typeof ownLabels;

/** The kinds and labels of the reported causes, worst first. The troubled ones count in the cluster's verdict. */
function causeLabels({ areTroubled }: { readonly areTroubled: boolean }) {
  return Object.entries(causes)
    .filter(([cause, { state }]) => isTroubled({ state, cause }) === areTroubled)
    .sort(([, a], [, b]) => taskStates.indexOf(a.state) - taskStates.indexOf(b.state))
    .map(([, { shown }]) => shown)
    .filter((shown) => shown !== null)
    .filter(([kind]) => kind !== 'unknown');
}

/** The label of each problem, worst first. */
export const problems = Object.fromEntries<string>([
  ...causeLabels({ areTroubled: true }),
  ...Object.entries(ownLabels),
  ...causeLabels({ areTroubled: false }),
  // The cast is safe because the keys are those kinds.
]) as Readonly<Record<Problem, string>>;

export interface Diagnosis {
  readonly kind: Problem | 'unknown' | 'well' | 'disabled';
  readonly text: string;
  /** A topic that needs a handler. */
  readonly topic?: string | undefined;
}

const order: readonly Diagnosis['kind'][] = [...(Object.keys(problems) as Problem[]), 'unknown', 'well', 'disabled'];

/** Lower is worse. */
export const rankOf = ({ kind }: Pick<Diagnosis, 'kind'>): number => order.indexOf(kind);
export const isProblem = (kind: Diagnosis['kind']): kind is Problem => kind in problems;

// In `order`, the severe problems come first, then the warnings, and then mere notes.
const firstWarningRank = rankOf({ kind: 'differs' });
const firstNoteRank = rankOf({ kind: 'untold' });

export const isSevere = (diagnosis: Diagnosis): boolean => rankOf(diagnosis) < firstWarningRank;
export const needsAttention = (diagnosis: Diagnosis): boolean => rankOf(diagnosis) < firstNoteRank;

/** Whether a task's page shows a notice for it. One for a pause in the data would come and go while somebody types. */
export const isWorthNotice = ({ kind }: Diagnosis): boolean =>
  isProblem(kind) && kind !== 'waiting' && kind !== 'quiet';

/** Marks a diagnosis that was made before the connection was lost. An old "no problem" is no proof of health. */
export function asKnownAt(diagnosis: Diagnosis, time: string): Diagnosis {
  if (diagnosis.kind === 'well')
    return { kind: 'unknown', text: `Health is unknown. At ${time}, no problem was found.` };
  return { ...diagnosis, text: `${diagnosis.text} (As of ${time}.)` };
}
