/**
 * What the user has entered on a task's page. Each cluster has one such draft for a new task, and one for each saved
 * task. The script of a saved task is a text draft instead, because tests and backtests run it too.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { ruleId, type RuleId } from '../../../electron/contract/shipped-rules.ts';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { isObject } from '../../../member/base/values/shape.ts';
import { showNote } from '../../ui/toasts.tsx';
import type { Dbrp, ListedTask } from '../api/tasks.ts';
import type { DraftStore } from '../app/persist-drafts.ts';
import { goTo, openScripts, session, useSession } from '../app/session.ts';
import { discardServiceDrafts } from '../services/service-drafts.ts';
import { freshRule, topicFor, type Rule } from './rule.ts';

/** Where a rule sends its alerts, beside the other handlers of its topic. */
export interface Destination {
  /** A kind of handler, `inbox` for a lab's inbox, or empty if the rule has no handler of its own. */
  readonly kind: string;
  readonly options: NonNullable<HandlerSpec['options']>;
  /** The origin to which the user has chosen to send the saved handler's credentials too. */
  readonly credentialsFor?: string | undefined;
  /** True if it was stored without the options that may hold a secret. */
  readonly isPartial?: true;
}

const plainOptions: readonly string[] = ['channel', 'workspace', 'chat-id', 'to'];

/** Whether a handler's option may be written to disk. Any other one may hold an address, a header or a key. */
export const isStorableOption = (name: string, value: unknown): boolean => value === '' || plainOptions.includes(name);

function storedDestination({ kind, options, isPartial }: Destination): Destination {
  const entries = Object.entries(options);
  const storable = entries.filter(([name, value]) => isStorableOption(name, value));
  const lacksSome = isPartial === true || storable.length < entries.length;
  return { kind, options: Object.fromEntries(storable), ...(lacksSome && { isPartial: true }) };
}

/** One draft of a task's form. It is stored under these names. */
export interface NewTask {
  /** Whether the draft is on screen. *Back to Tasks* sets this to false but keeps the draft. */
  readonly isShown: boolean;
  /** `shipped` is one of the app's ready-made rules, and `rule` the form for a rule of one's own. */
  readonly from: 'shipped' | 'rule' | 'template' | 'script';
  /** Empty until the user types a name. Until then, the name is derived from the rule. */
  readonly name: string;
  /** The name under which some members already have this draft, after a save that has failed on others. Else null. */
  readonly changes: string | null;
  /** True once all chosen members have the new task. The draft ends when they list it. */
  readonly isSaved: boolean;
  /** Null until the user has chosen one. */
  readonly destination: Destination | null;
  /** The members that should not get the rule. */
  readonly leftOut: readonly string[];
  readonly shipped: RuleId;
  /** What was typed into the form of a script's vars, and the script that came of it. */
  readonly typed?: { readonly script: string; readonly texts: Readonly<Record<string, string>> };
  /** The values that the user has typed for the shipped rule's vars. */
  readonly shippedValues: Readonly<Record<string, string>>;
  /** Where the shipped rule's measurement arrives. */
  readonly shippedPlace: Dbrp | null;
  readonly rule: Rule;
  /**
   * The script's text. Null until the user's first change; until then, the script is generated from `rule`. The form
   * can represent the script only while the script matches `rule`.
   */
  readonly script: string | null;
  /** The script for a task written from scratch, without a rule or template. */
  readonly own: string;
  /** True if `own` is a template instead of a task. */
  readonly isTemplate: boolean;
  readonly template: string;
  /** The values that the user has typed for the template's variables. The remaining variables use their defaults. */
  readonly values: Readonly<Record<string, string>>;
  /** The databases of an existing task that uses a template. Null for a new task. */
  readonly dbrps: ListedTask['dbrps'] | null;
}

/** By `formKey`. The key of a cluster's new task is just the cluster's name. */
const drafts = createStore<Readonly<Record<string, NewTask>>>(() => ({}));

const freshTask: NewTask = {
  isShown: true,
  from: 'shipped',
  name: '',
  changes: null,
  isSaved: false,
  destination: null,
  leftOut: [],
  shipped: 'disk_full',
  shippedValues: {},
  shippedPlace: null,
  rule: freshRule,
  script: null,
  own: '',
  isTemplate: false,
  template: '',
  values: {},
  dbrps: null,
};

/** Says how the drafts are kept on disk between sessions. */
export const newTaskDrafts: DraftStore<NewTask> = {
  prefix: 'new task\n',
  store: drafts,
  read: readStoredDraft,
  isKept: ({ isSaved }) => !isSaved,
  toStored: (draft) => ({ ...draft, destination: draft.destination && storedDestination(draft.destination) }),
};

/** A field that an earlier release didn't store gets its default. */
function readStoredDraft(stored: unknown): NewTask | undefined {
  if (!isObject(stored) || !isObject(stored['rule'])) return undefined;

  const shipped = ruleId.catch(freshTask.shipped).parse(stored['shipped']);
  return { ...freshTask, ...stored, shipped, rule: { ...freshRule, ...stored['rule'] } };
}

/** How many drafts have an address that is lost with the page. */
export function countTypedAddresses(): number {
  const isTyped = ({ isSaved, destination }: NewTask): boolean => !isSaved && destination?.options['url'] !== undefined;
  return Object.values(drafts.getState()).filter(isTyped).length;
}

/** Null if the user is not creating a task. */
export function useNewTask(): NewTask | null {
  const cluster = useSession((state) => state.cluster);
  return useStore(drafts, (byKey) => byKey[cluster] ?? null);
}

/** The cluster for which the dialog *New rule* is open. */
const asking = createStore<string | null>(() => null);

export function useIsNewRuleOpen(): boolean {
  const cluster = useSession((state) => state.cluster);
  return useStore(asking, (open) => open === cluster);
}

/** Asks what a new rule starts from. */
export function openNewRule(): void {
  openTaskList();
  asking.setState(session.getState().cluster, true);
}

export function closeNewRule(): void {
  asking.setState(null, true);
}

/** Opens this cluster's draft, or starts a new one. */
export function openNewTask(part: Partial<NewTask> = {}): void {
  closeNewRule();
  if (drafts.getState()[session.getState().cluster]?.isSaved === true) discardNewTask();
  session.setState({ task: null });
  changeNewTask({ isShown: true, ...part });
  openScripts();
}

/** Opens the form for a new rule about this measurement, or for one that the user has yet to name. */
export function openRuleFor({ db, rp, measurement }: Pick<Rule, 'db' | 'rp' | 'measurement'> = freshRule): void {
  // A known measurement brings its own tags. Most others have this one.
  const each = measurement === '' ? ['host'] : [];
  startNewTask({ from: 'rule', rule: { ...freshRule, db, rp, measurement, each, topic: topicFor(measurement) } });
}

/** Each cluster has only one new task, so this replaces any existing one. A toast offers Undo. */
export function startNewTask(part: Partial<NewTask>): void {
  const { cluster } = session.getState();
  const before = drafts.getState()[cluster];
  discardNewTask();
  openNewTask(part);
  if (before === undefined || before.isSaved) return;

  const undo = (): void => drafts.setState({ [cluster]: { ...before, isShown: true } });
  showNote({ title: 'This task replaced your unfinished draft.', actions: [{ label: 'Undo', run: undo }] });
}

/** Names one draft. `task` is null for the new task. */
export interface FormPlace {
  readonly cluster: string;
  readonly task: string | null;
}

const formKey = ({ cluster, task }: FormPlace): string => (task === null ? cluster : `${cluster}\n${task}`);

/** The name under which a draft's typed secrets are kept. */
export const serviceFormName = (task: string | null): string => `rule:${task ?? ''}`;

export function useTaskForm(place: FormPlace): NewTask {
  return useStore(drafts, (byKey) => byKey[formKey(place)] ?? freshTask);
}

export function changeTaskForm(place: FormPlace, part: Partial<NewTask>): void {
  const key = formKey(place);
  drafts.setState((byKey) => ({ [key]: { ...(byKey[key] ?? freshTask), ...part } }));
}

export function discardTaskForm(place: FormPlace): void {
  const { [formKey(place)]: _, ...others } = drafts.getState();
  drafts.setState(others, true);
  discardServiceDrafts(place.cluster, serviceFormName(place.task));
}

export function changeNewTask(part: Partial<NewTask>): void {
  changeTaskForm({ cluster: session.getState().cluster, task: null }, part);
}

export function discardNewTask(): void {
  discardTaskForm({ cluster: session.getState().cluster, task: null });
}

function hideNewTask(): void {
  if (drafts.getState()[session.getState().cluster]?.isShown === true) changeNewTask({ isShown: false });
}

/** Leaves a task's page. Its draft is kept. */
export function openTaskList(): void {
  hideNewTask();
  session.setState({ task: null });
  goTo('tasks', 'scripts');
}

// The new task must not hide one that the user opens from elsewhere.
session.subscribe((now, before) => {
  if (now.cluster === before.cluster && now.task !== before.task && now.task !== null) hideNewTask();
});
