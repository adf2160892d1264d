/** Words what the judge has found about a task, and adds remarks on its definition. This module has no side effects. */
import type { TaskFindings } from '../../../../member/api/task-health.ts';
import { grouped } from '../../../../member/base/grouped.ts';
import { ownOf } from '../../../../member/base/own-members.ts';
import { sharingOption } from '../../../../member/base/script-topic.ts';
import { causes, taskStates, type Cause } from '../../../../member/health/tasks/causes.ts';
import { isTroubled } from '../../../../member/health/tasks/task-report.ts';
import type { TaskFacts } from '../../../shared/tasks/task-facts.ts';
import { counted, dayAndTime, listed } from '../../../state/selectors/words.ts';
import type { TaskRow } from '../task-rows.ts';

type Shown = NonNullable<(typeof causes)[Cause]['shown']>[0];

/** What *Tasks* finds by itself, beside the judge's causes. */
const ownLabels = {
  other: 'Not working',
  differs: 'Differs between members',
  inline: 'Handlers in the script',
  outdated: 'May run an older script',
  loaded: 'From the [load] folder',
} as const;

export type Problem = Exclude<Shown, 'unknown'> | keyof typeof ownLabels;

const ofCauses = (isWanted: (row: { readonly state: string; readonly cause: string }) => boolean) =>
  Object.entries(causes)
    .filter(([cause, { state }]) => isWanted({ state, cause }))
    .sort(([, a], [, b]) => taskStates.indexOf(a.state) - taskStates.indexOf(b.state))
    .flatMap(([, { shown }]) => (shown === null || shown[0] === 'unknown' ? [] : [shown]));

/** The label of each, worst first. Those before `differs` count in the verdict, and those from `untold` on are only notes. */
export const problems = Object.fromEntries<string>([
  ...ofCauses(isTroubled),
  ...Object.entries(ownLabels),
  ...ofCauses((row) => !isTroubled(row)),
  // The cast is safe because the keys are those kinds.
]) as Readonly<Record<Problem, string>>;

export interface Diagnosis {
  readonly kind: Problem | 'unknown' | 'well' | 'disabled';
  readonly text: string;
  /** A topic that needs a handler. */
  readonly topic?: string | undefined;
}

const order: readonly Diagnosis['kind'][] = [...(Object.keys(problems) as Problem[]), 'unknown', 'well', 'disabled'];

export const rankOf = ({ kind }: Pick<Diagnosis, 'kind'>): number => order.indexOf(kind);
export const isProblem = (kind: Diagnosis['kind']): kind is Problem => kind in problems;
export const isSevere = (diagnosis: Diagnosis): boolean => rankOf(diagnosis) < rankOf({ kind: 'differs' });
export const needsAttention = (diagnosis: Diagnosis): boolean => rankOf(diagnosis) < rankOf({ kind: 'untold' });
/** Beside a script, a pause in the data is left out, because the notice would come and go while somebody types. */
export const isWorthNotice = ({ kind }: Diagnosis): boolean =>
  isProblem(kind) && kind !== 'waiting' && kind !== 'quiet';

export interface Evidence {
  readonly row: TaskRow;
  readonly facts: TaskFacts;
  /** The members whose tasks have been read, and on which the task is meant to run. */
  readonly members: readonly string[];
  /** The members that are not responding, while others do. */
  readonly away: readonly string[];
  /** By member. One that lacks the task, or has not said, is missing. */
  readonly findings: ReadonlyMap<string, TaskFindings>;
  /** See `SurveyedTask`. */
  readonly isInputUnseen: boolean;
  /** For InfluxData's servers, the verdict has one note about all handlers in scripts. */
  readonly areOriginals: boolean;
  readonly sharesHandlers?: boolean;
  readonly isEditedSinceLoad: boolean;
  readonly now: number;
}

/** Everything that applies, worst first. There is always at least one. */
export function diagnose(evidence: Evidence): readonly [Diagnosis, ...Diagnosis[]] {
  const isEnabled = evidence.row.enabledOn.length > 0;
  const ofEnabled = isEnabled ? [...ofAbsence(evidence), ...ofOwnHandlers(evidence)] : [];
  const [worst, ...others] = [...ofFindings(evidence), ...ofEnabled, ...ofDefinition(evidence)].sort(
    (a, b) => rankOf(a) - rankOf(b),
  );
  if (worst !== undefined) return [worst, ...others];
  if (isEnabled && evidence.isInputUnseen)
    return [{ kind: 'unknown', text: 'Health is unknown, because the app has not seen it get data yet.' }];
  return [isEnabled ? { kind: 'well', text: 'No problem found.' } : { kind: 'disabled', text: 'Disabled.' }];
}

function* ofFindings({ findings, facts }: Evidence): Iterable<Diagnosis> {
  const all = [...findings].flatMap(([member, own]) => own.map((one) => ({ ...one, member })));
  for (const [cause, alike] of grouped(all, (one) => one.cause)) {
    const [first] = alike;
    const kind = first && (ownOf(causes, cause)?.shown?.[0] ?? (isTroubled(first) ? 'other' : null));
    if (first === undefined || !kind) continue;
    const where = alike.length < findings.size ? `on ${listed(alike.map(({ member }) => member))}, ` : '';
    const { text, error } = first;
    const said =
      error === undefined ? `${text}.` : ['stopped', 'failing'].includes(cause) ? error : `${text}: ${error}`;
    const isOnly = facts.topics.length === 1 && ['unheard', 'receiver-lost'].includes(cause);
    const topic = first.topic ?? (isOnly ? facts.topics[0] : undefined);
    yield { kind, topic, text: `${kind === 'unknown' ? 'Health is unknown, because ' : ''}${where}${said}` };
  }
}

function* ofAbsence({ row: { enabledOn }, away, findings }: Evidence): Iterable<Diagnosis> {
  if (enabledOn.every((name) => away.includes(name)))
    yield {
      kind: 'other',
      text: `it runs only on ${listed(enabledOn)}, which ${enabledOn.length === 1 ? 'is' : 'are'} not responding.`,
    };
  else if (findings.size === 0)
    yield { kind: 'unknown', text: 'Health is unknown, because no member has reported it.' };
}

function* ofOwnHandlers({ facts, members, row, areOriginals, sharesHandlers }: Evidence): Iterable<Diagnosis> {
  const { enabledOn, model } = row;
  // A list of members says that somebody has chosen where it runs.
  if (areOriginals || !facts.hasHandlers || members.length < 2 || (model.members ?? []).length > 0) return;
  const advice = sharesHandlers === true ? '' : ` To page only once, set ${sharingOption}, or use a topic.`;
  if (enabledOn.length === 1)
    yield {
      kind: 'inline',
      text: `nobody is notified while ${listed(enabledOn)} is down. Run it on every member.${advice}`,
    };
  else if (sharesHandlers !== true)
    yield {
      kind: 'inline',
      text: `each alert is sent ${enabledOn.length} times, once by each member that runs it.${advice}`,
    };
}

function* ofDefinition({
  row: { model, holders, differing: unlike },
  facts,
  members,
  areOriginals,
  isEditedSinceLoad,
  now,
}: Evidence): Iterable<Diagnosis> {
  const differing = unlike.filter((member) => members.includes(member));
  const missing = members.filter((member) => !holders.includes(member));
  if (differing.length > 0)
    yield { kind: 'differs', text: `${listed(differing)} ${differing.length === 1 ? 'has' : 'have'} another version.` };
  // Another copy of such a task would send every alert again.
  const isMeantAlone =
    !areOriginals && facts.hasHandlers && model.status === 'enabled' && (model.members ?? []).length === 0;
  if (missing.length > 0 && !isMeantAlone)
    yield {
      kind: 'differs',
      text: `it is missing on ${missing.length > 3 ? counted(missing.length, 'member') : listed(missing)}.`,
    };
  const [modifiedAt, enabledAt] = [Date.parse(model.modified ?? ''), Date.parse(model['last-enabled'] ?? '')];
  if (model.executing && modifiedAt > enabledAt + 1_000)
    yield {
      kind: 'outdated',
      text: `it was redefined at ${dayAndTime(modifiedAt, now)}. That takes a reload or a restart${areOriginals ? ', unless it was only renamed' : ''}.`,
    };
  if (isEditedSinceLoad) yield { kind: 'loaded', text: 'the next reload will undo its last edit.' };
}
