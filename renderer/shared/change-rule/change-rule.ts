/** Takes the user through the change of a rule: the questions before it, and afterwards what is left. */
import { Hourglass } from 'lucide-react';
import type {
  RuleAlert,
  RuleChoice,
  RuleFailure,
  RuleIntent,
  RuleOutcome,
  RulePlan,
} from '../../../electron/contract/rule-change.ts';
import type { SavedEdit } from '../api/confirm-change.ts';
import { failureSentence, nothingChosen, showNotes, type RuleChanges } from '../tasks/task-changes.ts';
import { listed } from '../../state/selectors/words.ts';
import { showNote } from '../../ui/toasts.tsx';
import { askToRetry } from './questions.tsx';

interface Cluster {
  /** The name of its tab. */
  readonly name: string;
  readonly changes: RuleChanges;
}

/** What one kind of change asks and says. Each part is optional. */
export interface Dialogue {
  /** Asks what the plan gives reason to ask. Null if the user cancels. */
  readonly ask?: (plan: RulePlan, intent: RuleIntent) => Promise<RuleChoice | null>;
  /** Whether a lab asks for a confirmation too. */
  readonly isDestructive?: (plan: RulePlan) => boolean;
  /** What a production cluster's confirmation shows the diff of. */
  readonly saves?: SavedEdit;
  /** Runs before the first attempt, once the user has confirmed it. If it returns false, nothing is sent. */
  readonly prepare?: () => Promise<boolean>;
  /** Called after each attempt. */
  readonly onOutcome?: (outcome: RuleOutcome, remark: string | undefined) => void;
  /** Replaces the question about what an attempt has left undone. Returns the next intent, or null to stop. */
  readonly askAboutRest?: (outcome: RuleOutcome) => Promise<RuleIntent | null>;
  /** Replaces the note that says that somebody else has changed the rule. */
  readonly onOutdated?: (failure: RuleFailure) => void;
}

/** What all attempts have achieved. */
export interface Changed {
  /** The members that have taken the task's change. */
  readonly members: readonly string[];
  /** True if no member has failed or was left out. */
  readonly isEverywhere: boolean;
  /** The intents that take it back. */
  readonly undo: readonly RuleIntent[];
  /** What else the user should know, such as that a handler stays. */
  readonly remark: string | undefined;
}

/**
 * Makes a change, and offers to retry until nothing is left or the user stops. An intent says what the user wants.
 * The host makes a plan from it, runs that, and answers with an outcome, which has the intent for what is left.
 */
export async function changeRule(cluster: Cluster, first: RuleIntent, dialogue: Dialogue = {}): Promise<Changed> {
  const done = new Set<string>();
  const undo: RuleIntent[] = [];
  let remark: string | undefined;
  let isUnfinished = false;

  for (let intent: RuleIntent | null = first; intent !== null;) {
    const outcome = await attempt(cluster, intent, dialogue);
    if (outcome === null) break;

    isUnfinished = outcome.left.length > 0;
    for (const { member, result } of outcome.members) if (result === 'done') done.add(member);
    if (outcome.undo !== null && outcome.undo.members.length > 0) undo.push(outcome.undo);
    remark = showNotes(outcome.notes);
    dialogue.onOutcome?.(outcome, remark);
    showOpened(outcome.opened);

    const outdated = outcome.failures.find(({ isOutdated }) => isOutdated === true);
    if (outdated !== undefined) sayOutdated(dialogue, outdated, outcome.left);

    intent = await (dialogue.askAboutRest?.(outcome) ?? askAboutRest(cluster, outcome));
  }

  // The host keeps an unfinished change, in case the app quits. The user has now chosen to stop, so it can be forgotten.
  if (isUnfinished) await cluster.changes.dismiss(first.id);
  return { members: [...done], isEverywhere: first.members.every((member) => done.has(member)), undo, remark };
}

function sayOutdated({ onOutdated }: Dialogue, failure: RuleFailure, left: readonly string[] = []): void {
  if (onOutdated !== undefined) return onOutdated(failure);

  const text = ['The app has left that version alone.', ...left].join(' ');
  showNote({ title: failureSentence(failure), text, tone: 'bad', durationMs: 20_000 });
}

/** Names the alerts that have opened during the change, so that the user was not asked about them. */
function showOpened(alerts: readonly RuleAlert[]): void {
  if (alerts.length === 0) return;

  const ids = [...new Set(alerts.map(({ id }) => id))];
  const names = listed(ids, { most: 3 });

  showNote({
    title: `${names} opened during the change, and no rule will send the OK.`,
    text: 'Use Clear in Alerts. If Alerts doesn’t offer that, end it at the receiver.',
    tone: 'bad',
    durationMs: 20_000,
  });
}

/** Says what is left, if anything is. Returns the intent with which the user wants to go on, or null. */
export async function askAboutRest(cluster: Cluster, outcome: RuleOutcome): Promise<RuleIntent | null> {
  const { title, failures, left, retry, force } = outcome;
  if (retry === null) return null;

  // `force` is the intent that goes on in spite of the failures.
  const skipLabel = force === null ? undefined : forceLabel(force);

  const question = {
    title: `${title} is not finished`,
    failures: failures.map(failureSentence),
    left: [...left, ...describeChoices(outcome, skipLabel)],
    skip: skipLabel,
  };

  const answer = await askToRetry(cluster.name, question);
  if (answer === 'stop') return null;
  return answer === 'retry' ? retry : force;
}

const forceLabels: Partial<Record<RuleIntent['kind'], string>> = {
  delete: 'Delete anyway',
  rename: 'Rename anyway',
  save: 'Delete the handler anyway',
};

function forceLabel({ kind, givesUpAlerts }: RuleIntent): string | undefined {
  if (givesUpAlerts !== true) return forceLabels[kind];
  return `${kind === 'rename' ? 'Rename' : 'Delete'}, and lose the waiting alerts`;
}

function describeChoices({ failures, force }: RuleOutcome, skipLabel: string | undefined): readonly string[] {
  if (force?.givesUpAlerts === true)
    return ['The handlers in a script go with their task. If you go on, their waiting alerts are never sent.'];
  if (skipLabel !== undefined) return ['If you go on anyway, a receiver may show an alert as open for good.'];

  const isWaiting = failures.some((failure) => failure.isWaiting === true);
  return isWaiting ? ['If you stop here, the handlers stay, and go on trying.'] : [];
}

/** A change that has not ended by then is probably waiting for a receiver. */
const patienceMs = 2_000;

/** Plans, asks, confirms and sends once. Null if the user has cancelled, or if nothing could be sent. */
async function attempt(cluster: Cluster, wanted: RuleIntent, dialogue: Dialogue): Promise<RuleOutcome | null> {
  const planned = await planWithRetries(cluster, wanted, dialogue);
  if (planned === null) return null;

  const { intent, plan } = planned;

  // A forced attempt clears no alerts, so there is nothing to ask.
  const choice =
    intent.isForced === true || dialogue.ask === undefined ? nothingChosen : await dialogue.ask(plan, intent);
  if (choice === null) return null;

  const isFirstAttempt = intent.isRetry !== true;
  const isDestructive = isFirstAttempt && dialogue.isDestructive?.(plan) === true;

  // `run` sends the plan. It is null if the user has not confirmed it.
  const run = await cluster.changes.confirm(plan, choice, { isDestructive, saves: dialogue.saves });
  if (run === null) return null;

  const isUnprepared = isFirstAttempt && (await dialogue.prepare?.()) === false;
  if (isUnprepared) return null;

  // The host waits for the receivers if it ends alerts, or before it deletes the rule's handlers (`leaving`).
  const mayWait = choice.alerts === 'end' || plan.leaving.length > 0;
  const outcome = await (mayWait ? withWaitingNote(run) : run());
  if (outcome.ok) return outcome.value;

  // The host may have sent some requests before its answer was lost.
  const title = `It is unknown whether ${intent.id} was changed.`;
  showNote({ title, original: outcome.error.message, tone: 'bad', durationMs: 20_000 });
  return null;
}

function withWaitingNote<T>(run: () => Promise<T>): Promise<T> {
  const sayWaiting = () =>
    showNote({ title: 'Waiting until the alerts are delivered.', icon: Hourglass, durationMs: 5_000 });
  const timer = setTimeout(sayWaiting, patienceMs);
  return run().finally(() => clearTimeout(timer));
}

/** Plans a change, and offers to retry if a read fails that it needs. Null if the user gives up, or the rule is outdated. */
async function planWithRetries(
  cluster: Cluster,
  wanted: RuleIntent,
  dialogue: Dialogue,
): Promise<{ readonly intent: RuleIntent; readonly plan: RulePlan } | null> {
  for (let intent = wanted; ;) {
    const plan = await cluster.changes.plan(intent);
    if (!plan.ok && plan.error.isOutdated === true) {
      sayOutdated(dialogue, plan.error);
      return null;
    }

    const failures = plan.ok ? plan.value.unread : [plan.error];
    const needsAllMembers = intent.kind === 'delete' || intent.kind === 'rename';
    if (plan.ok && (failures.length === 0 || !needsAllMembers)) return { intent, plan: plan.value };

    const next = await askAboutUnread(cluster, intent, failures, { hasPlan: plan.ok });
    if (next === null) return null;
    intent = next;
  }
}

/** Returns the intent to plan next: the same one, or one without the unread members. Null if the user gives up. */
async function askAboutUnread(
  cluster: Cluster,
  intent: RuleIntent,
  failures: readonly RuleFailure[],
  { hasPlan }: { readonly hasPlan: boolean },
): Promise<RuleIntent | null> {
  const unread = intent.members.filter((name) => failures.some(({ member }) => member === name));
  const others = intent.members.filter((name) => !unread.includes(name));
  const canSkipUnread = hasPlan && intent.kind === 'delete' && others.length > 0;

  const answer = await askToRetry(cluster.name, {
    title: `Could not read ${intent.id}`,
    failures: failures.map(failureSentence),
    left: [intent.isRetry === true ? 'Nothing more has been changed.' : 'The rule has not been changed.'],
    skip: canSkipUnread ? 'Delete on the others' : undefined,
  });

  if (answer === 'stop') return null;
  if (answer === 'retry') return intent;
  return { ...intent, members: others, staying: [...(intent.staying ?? []), ...unread] };
}

/** The button of a note that takes a change back. */
export function undoActions(cluster: Cluster, { undo }: Changed) {
  const run = async (): Promise<void> => {
    for (const intent of undo) await changeRule(cluster, intent);
  };
  return undo.length === 0 ? [] : [{ label: 'Undo', run: () => void run() }];
}
