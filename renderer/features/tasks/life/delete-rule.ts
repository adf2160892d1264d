/** Deletes a rule: stops its task, ends its alerts if the user wants that, and then removes task and handler. */
import { Trash2 } from 'lucide-react';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { firingKey } from '../../../../member/api/firing-account.ts';
import { present } from '../../../../member/base/assert.ts';
import { getTaskDetail, type TaskDetail } from '../../../shared/api/tasks.ts';
import { session } from '../../../shared/app/session.ts';
import { discardTaskForm } from '../../../shared/rules/new-task.ts';
import { contentOf, defineWords } from '../../../shared/tasks/task-changes.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { listed } from '../../../state/selectors/words.ts';
import { showNote } from '../../../ui/toasts.tsx';
import { handlerIdOf, isFormerHandler } from '../form/destination.ts';
import type { TaskRow } from '../task-rows.ts';
import { askAboutAlerts, type AlertsChoice, type RetryQuestion } from './questions.tsx';
import {
  alertsToEnd,
  clearWords,
  endAlerts,
  fetchRuleAlerts,
  mayHaveBacklog,
  type RuleAlert,
  type RuleAlerts,
} from './rule-alerts.ts';
import { findTargets, onEachMember, switchTask, targetsText, type RuleCluster, type Targets } from './rule-cluster.ts';
import {
  deleteHandlers,
  deleteHandlerWords,
  fetchHandlers,
  saveHandlers,
  saveHandlerWords,
  type MemberHandler,
} from './rule-handlers.ts';

/** A rule as the members have it before it is deleted or renamed. */
export interface SavedRule extends RuleAlerts {
  readonly row: TaskRow;
  readonly targets: Targets;
  /** Each member's own version. One that the user has skipped is missing. */
  readonly versions: ReadonlyMap<string, TaskDetail>;
  readonly handlers: readonly MemberHandler[];
  /** The other handlers of its topics, which are never changed. */
  readonly otherHandlers: readonly MemberHandler[];
}

/** Null if the user gives up. `skip` names the button that goes on without the members that can't be read. */
export async function fetchRule(
  cluster: RuleCluster,
  row: TaskRow,
  skip: Pick<RetryQuestion, 'skip'>,
): Promise<SavedRule | null> {
  const targets = findTargets(cluster, row, row.holders);
  const versions = new Map<string, TaskDetail>();

  const question = { title: `Could not read ${row.id}`, state: 'The rule has not been changed.', ...skip };
  const { outcome } = await onEachMember(cluster, targets.members, question, async (member) => {
    const version = await cluster.api.read(member, getTaskDetail(row.id));
    if (version.ok) versions.set(member, version.value);
    return version;
  });
  if (outcome === 'stopped' || versions.size === 0) return null;

  const tasks = [...versions.values()];
  const open = await fetchRuleAlerts(cluster, tasks, true);
  // Alerts that were kept when the rule left a topic still have their handler there.
  const topics = [
    ...tasks.flatMap((task) => factsOf(task).topics),
    ...open.alerts.flatMap(({ canClear, topic }) => (canClear ? topic : [])),
  ];
  const inTopics = await fetchHandlers(cluster, topics);
  if (inTopics === null) return null;

  const isOfRule = (handler: HandlerSpec): boolean =>
    handler.id === handlerIdOf(row.id) || isFormerHandler(handler, row.id);
  return {
    ...open,
    row,
    targets,
    versions,
    handlers: inTopics.filter(isOfRule),
    otherHandlers: inTopics.filter((handler) => !isOfRule(handler)),
  };
}

export const handlerNames = (handlers: readonly HandlerSpec[]): string =>
  listed([...new Set(handlers.map(({ id }) => id))]);

export function keepEffect(handlers: readonly HandlerSpec[]): string {
  const stays =
    handlers.length === 0 ? '' : ` The handler ${handlerNames(handlers)} stays, so that its receiver gets that OK.`;
  return `No OK is sent until you press Clear in Alerts.${stays}`;
}

export const endEffect = 'The receivers get OK now, even if the problem still exists.';

/** A workspace is a member's setting, which other rules may use, and whose secret *Undo* could not restore. */
function describeKeptAddresses(handlers: readonly HandlerSpec[]): string {
  const workspaces = handlers.map(({ options }) => options?.['workspace']);
  const names = new Set(workspaces.filter((name): name is string => typeof name === 'string' && name !== ''));
  return names.size === 0 ? '' : ` The webhook address ${listed([...names])} stays saved, for other rules.`;
}

export async function deleteRule(cluster: RuleCluster, row: TaskRow): Promise<void> {
  const rule = await fetchRule(cluster, row, { skip: 'Delete on the others' });
  if (rule === null) return;

  const { alerts, unknown, handlers, targets } = rule;
  const isOnlyTask = alerts.length === 0 && unknown === null && handlers.length === 0;
  const withHandler = handlers.length === 0 ? '' : ` and its handler ${handlerNames(handlers)}`;
  const choice = isOnlyTask
    ? 'none'
    : await askAboutAlerts(cluster.name, {
        title: `Delete ${factsOf(row.model).name}?`,
        text: `This deletes the task ${row.id}${withHandler}.${describeKeptAddresses(handlers)}`,
        action: 'Delete',
        effects: { end: endEffect, keep: keepEffect(handlers) },
        usual: 'end',
        alerts,
        unknown,
      });
  if (choice === null) return;

  const confirmed = await cluster.confirm(targets.members, removalSteps(rule, choice), isOnlyTask);
  const removal = confirmed && (await removeRule(confirmed, rule, choice));
  if (removal === null) return;

  showInstead(cluster, row.id, null);
  showNote({
    title: `${row.id} was deleted from ${targetsText({ ...targets, members: removal.members })}.`,
    ...removal.remark,
    icon: Trash2,
    actions: [{ label: 'Undo', run: () => void restoreRule(cluster, rule, removal.members) }],
  });
  if (removal.members.length === targets.members.length) await cluster.endPlaying(row.model);
}

/** Forgets the form of a task that is gone. If its page is open, shows another task, or with null the list. */
export function showInstead({ name }: RuleCluster, gone: string, task: string | null): void {
  discardTaskForm({ cluster: name, task: gone });

  const shown = session.getState();
  if (shown.cluster === name && shown.task === gone) session.setState({ task });
}

/** The commands of `removeRule`, for the user to confirm. */
export function removalSteps(
  { row, alerts, handlers }: SavedRule,
  choice: AlertsChoice,
): readonly (readonly string[])[] {
  return [
    ...(choice === 'end' ? [['disable', row.id]] : []),
    ...alertsToEnd(alerts, choice).map(clearWords),
    ['delete', 'tasks', row.id],
    ...(choice === 'keep' ? [] : handlers.map(deleteHandlerWords)),
  ];
}

interface Removal {
  readonly members: readonly string[];
  /** Says what is left of the rule. */
  readonly remark: { readonly text?: string };
}

/** Null if no member has deleted the task. `isTakenOver` is true for the alerts that a renamed task goes on with. */
export async function removeRule(
  cluster: RuleCluster,
  rule: SavedRule,
  choice: AlertsChoice,
  isTakenOver: (alert: RuleAlert) => boolean = () => false,
): Promise<Removal | null> {
  const {
    row: { id, model },
    handlers,
    targets,
  } = rule;
  const members = targets.members.filter((member) => rule.versions.has(member));
  const ended = alertsToEnd(rule.alerts, choice);
  let givenUp: readonly RuleAlert[] = [];

  if (ended.length > 0) {
    const stopped = await switchTask(cluster, members, id, 'disabled');
    if (stopped.outcome !== 'done') return null;

    const state = `${id} is disabled. Once its handler is deleted, the receiver may show the alert as open for good.`;
    const outcome = await endAlerts(cluster, ended, handlers, { state, skip: 'Delete anyway' });
    if (outcome === 'stopped') return null;
    if (outcome === 'skipped') givenUp = ended;
  }

  const question = { title: `Could not delete ${id}`, state: 'The task stays there, and so does its handler.' };
  const { done } = await onEachMember(cluster, members, question, (member) => cluster.tasks.remove(member, id));
  if (done.length === 0) return null;
  if (handlers.length === 0) return { members: done, remark: {} };

  const staying = (why: string): Removal => ({
    members: done,
    remark: { text: `The handler ${handlerNames(handlers)} stays, because ${why}.` },
  });
  if (done.length < targets.members.length) return staying('a member still has the task');

  // An alert may have opened while the user was being asked. A member that hears late of a shared task's stop
  // may also have raised an ended one again.
  const { alerts, unknown } = await fetchRuleAlerts(cluster, [model], true);
  const givenUpKeys = new Set(givenUp.map(firingKey));
  const isOpen = alerts.some((alert) => alert.canClear && !givenUpKeys.has(firingKey(alert)) && !isTakenOver(alert));
  if (choice === 'keep' || isOpen) return staying('an alert is still open');
  if (unknown !== null) return staying('it is unknown whether an alert is open');

  // `endAlerts` has asked about a backlog already.
  const isSending = ended.length === 0 && (await mayHaveBacklog(cluster, handlers));
  if (isSending) return staying('it may still have alerts to deliver');

  const isDeleted = await deleteHandlers(cluster, handlers);
  return isDeleted ? { members: done, remark: {} } : staying('it could not be deleted');
}

/** Defines each member's own version of the rule's task under this ID. */
export function defineVersions(
  cluster: RuleCluster,
  { versions }: SavedRule,
  members: readonly string[],
  id: string,
  question: RetryQuestion,
) {
  return onEachMember(cluster, members, question, (member) => {
    const version = present(versions.get(member), `the task of ${member}`);
    return cluster.tasks.define(member, { ...contentOf(version), id }, version.status);
  });
}

/** The handler comes first, or it would miss an alert that fires at once. */
async function restoreRule(cluster: RuleCluster, rule: SavedRule, members: readonly string[]): Promise<void> {
  const { id } = rule.row;
  const defines = Array.from(rule.versions.values(), (version) => defineWords(contentOf(version)));

  const confirmed = await cluster.confirm(members, [...rule.handlers.map(saveHandlerWords), ...defines]);
  if (confirmed === null || !(await saveHandlers(confirmed, rule.handlers))) return;

  await defineVersions(confirmed, rule, members, id, {
    title: `Could not restore ${id}`,
    state: 'The task is missing there.',
  });
}
