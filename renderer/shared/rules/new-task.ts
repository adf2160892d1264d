/**
 * The draft of the task that the user is creating. The Tasks screen shows the draft instead of the task list until the
 * user defines the task or discards it. The draft survives switching screens, and each cluster has its own.
 */
import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { ruleId, type RuleId } from '../../../electron/contract/shipped-rules.ts';
import type { HandlerSpec } from '../../../member/alerts/model/event.ts';
import { showNote } from '../../ui/toasts.tsx';
import type { ListedTask } from '../api/tasks.ts';
import { openScripts, session, useSession } from '../app/session.ts';
import { freshRule, type Rule } from './rule.ts';
import { ruleOf } from './rule-script.ts';
import { textOf } from './template-vars.ts';
import { isObject } from '../../../member/base/shape.ts';
import type { DraftStore } from '../app/persist-drafts.ts';

/** Where a rule sends its alerts, beside the other handlers of its topic. */
export interface Destination {
  /** A kind of handler, `inbox` for a lab's inbox, or empty if the rule has no handler of its own. */
  readonly kind: string;
  readonly options: NonNullable<HandlerSpec['options']>;
}

export interface NewTask {
  /** Whether the draft is on screen. *Back to Tasks* sets this to false but keeps the draft. */
  readonly isShown: boolean;
  /** `shipped` is one of the app's ready-made rules, and `rule` the form for a rule of one's own. */
  readonly from: 'shipped' | 'rule' | 'template' | 'script';
  /** Empty until the user types a name. Until then, the name is derived from the rule. */
  readonly name: string;
  /** The existing task that is being changed. Null for a new one. */
  readonly changes: string | null;
  /** True while the members have all that the draft holds, so that nothing is lost with it. */
  readonly isSaved: boolean;
  /** The topic of the rule as it was last saved. Its own handler is there. */
  readonly savedTopic: string | null;
  /** Null until the user has chosen one. */
  readonly destination: Destination | null;
  /** The members that should not get the rule. */
  readonly leftOut: readonly string[];
  readonly shipped: RuleId;
  /** The values that the user has typed for the shipped rule's vars. */
  readonly shippedValues: Readonly<Record<string, string>>;
  readonly rule: Rule;
  /**
   * The script's text. Null until the user's first change; until then, the script is generated from `rule`. The form
   * can represent the script only while the script matches `rule`.
   */
  readonly script: string | null;
  /**
   * The script that the user had edited by hand before a change in the form overwrote it. It is kept so that the user
   * can restore it.
   */
  readonly replaced: string | null;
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

const drafts = createStore<Readonly<Record<string, NewTask>>>(() => ({}));

const freshTask: NewTask = {
  isShown: true,
  from: 'shipped',
  name: '',
  changes: null,
  isSaved: false,
  savedTopic: null,
  destination: null,
  leftOut: [],
  shipped: 'disk_full',
  shippedValues: {},
  rule: freshRule,
  script: null,
  replaced: null,
  own: '',
  isTemplate: false,
  template: '',
  values: {},
  dbrps: null,
};

export const newTaskDrafts: DraftStore<NewTask> = {
  prefix: 'new task\n',
  store: drafts,
  read: (stored) =>
    isObject(stored) && isObject(stored['rule'])
      ? {
          ...freshTask,
          ...stored,
          shipped: ruleId.catch(freshTask.shipped).parse(stored['shipped']),
          rule: { ...freshRule, ...stored['rule'] },
        }
      : undefined,
  isKept: ({ isSaved }) => !isSaved,
};

/** Null if the user is not creating a task. */
export function useNewTask(): NewTask | null {
  const cluster = useSession((state) => state.cluster);
  return useStore(drafts, (all) => all[cluster] ?? null);
}

/** Opens this cluster's draft, or starts a new one. */
export function openNewTask(part: Partial<NewTask> = {}): void {
  if (drafts.getState()[session.getState().cluster]?.isSaved === true) discardNewTask();
  changeNewTask({ isShown: true, ...part });
  openScripts();
}

/** Whether a script can be shown as a form. */
export function isRule(script: string): boolean {
  return ruleOf(script, freshRule) !== null;
}

/** Opens an existing task in the rule form. Does nothing if the form can't represent the task's script. */
export function openAsForm({ id, script }: { readonly id: string; readonly script: string }): void {
  const rule = ruleOf(script, freshRule);
  if (rule === null) return;
  replaceDraft({ from: 'rule', name: id, changes: id, rule, script, isSaved: true, savedTopic: rule.topic });
}

/** Opens the form for a new rule about this measurement. */
export function openRuleFor({ db, rp, measurement }: Pick<Rule, 'db' | 'rp' | 'measurement'>): void {
  replaceDraft({ from: 'rule', rule: { ...freshRule, db, rp, measurement } });
}

/** Opens the form for editing the variables of a task that was created from a template. */
export function openVariables({ id, vars, dbrps }: ListedTask, template: string): void {
  const values = Object.entries(vars ?? {}).map(([name, variable]) => [name, textOf(variable)] as const);
  replaceDraft({ from: 'template', name: id, changes: id, template, values: Object.fromEntries(values), dbrps });
}

/** Each cluster has only one draft, so this replaces any existing one. A toast offers Undo. */
function replaceDraft(part: Partial<NewTask>): void {
  const { cluster } = session.getState();
  const before = drafts.getState()[cluster];
  openNewTask({ ...freshTask, ...part });
  if (before === undefined || before.isSaved) return;
  const undo = (): void => drafts.setState({ [cluster]: { ...before, isShown: true } });
  showNote({ title: 'This task replaced your unfinished draft.', actions: [{ label: 'Undo', run: undo }] });
}

export function changeNewTask(part: Partial<NewTask>, cluster = session.getState().cluster): void {
  drafts.setState((all) => ({ ...all, [cluster]: { ...(all[cluster] ?? freshTask), isSaved: false, ...part } }));
}

/** A rule's page stays open after it is saved. It must not hide the task list from a user who has gone elsewhere. */
session.subscribe((now, before) => {
  const hasLeft = now.cluster === before.cluster && (now.screen !== before.screen || now.task !== before.task);
  if (hasLeft && before.screen === 'tasks' && drafts.getState()[now.cluster]?.isSaved === true) discardNewTask();
});

export function discardNewTask(cluster = session.getState().cluster): void {
  const { [cluster]: _, ...others } = drafts.getState();
  drafts.setState(others, true);
}
