/** Renames a rule. The new one runs everywhere before the old one stops, so no alert is missed in between. */
import { Check } from 'lucide-react';
import { strandedBy } from '../../../../electron/contract/stranded.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { createSilence, listSilences } from '../../../../member/api/routes/alerts.ts';
import type { SilenceRequest, SilenceView } from '../../../../member/api/silences.ts';
import { ok } from '../../../../member/base/result.ts';
import { taskOfTopic } from '../../../../member/base/script-topic.ts';
import { anyAlert, MatchOutcome } from '../../../../member/handlers/check/match-outcome.ts';
import { fedTopics } from '../../../../member/handlers/check/routes.ts';
import { outlineOfTask } from '../../../../member/tasks/outline-task.ts';
import { commandWords } from '../../../shared/alerts/silence-command.ts';
import { contentOf, defineWords } from '../../../shared/tasks/task-changes.ts';
import { kapacitorCommand } from '../../../state/selectors/commands.ts';
import { showNote } from '../../../ui/toasts.tsx';
import { handlerIdOf, renamedHandler } from '../form/destination.ts';
import type { TaskRow } from '../task-rows.ts';
import {
  defineVersions,
  endEffect,
  fetchRule,
  handlerNames,
  keepEffect,
  removalSteps,
  removeRule,
  showInstead,
  type SavedRule,
} from './delete-rule.ts';
import { askAboutAlerts, type AlertsChoice } from './questions.tsx';
import type { RuleAlert } from './rule-alerts.ts';
import { onEachMember, type RuleCluster } from './rule-cluster.ts';
import { deleteHandlers, fetchHandlers, saveHandlers, saveHandlerWords } from './rule-handlers.ts';

export async function renameRule(cluster: RuleCluster, row: TaskRow, name: string): Promise<void> {
  const saved = await fetchRule(cluster, row, {});
  if (saved === null) return;

  const silences = await fetchSilences(cluster, row.id, name);
  if (silences === null) return;

  const before = { id: row.id, outline: outlineOfTask(row.model) };
  const after = { id: name, outline: outlineOfTask({ ...row.model, id: name }) };
  const isTakenOver = (alert: RuleAlert): boolean => strandedBy(alert, [before], [after]) === undefined;
  const rule = { ...saved, alerts: saved.alerts.filter((alert) => !isTakenOver(alert)) };

  const handlers = rule.handlers
    .filter(({ id }) => id === handlerIdOf(row.id))
    .map((handler) => ({ ...renamedHandler(handler, row.id, name), member: handler.member }));
  const onTheWay = await fetchOnTheWay(cluster, [...handlers, ...rule.otherHandlers]);
  if (onTheWay === null) return;

  const choice = await askAboutRename(cluster, rule, name, onTheWay);
  if (choice === null) return;

  const { members } = rule.targets;
  const confirmed = await cluster.confirm(members, [
    ...handlers.map(saveHandlerWords),
    ...silences.map(commandWords),
    ...Array.from(rule.versions.values(), (version) => defineWords({ ...contentOf(version), id: name })),
    ...removalSteps(rule, choice),
  ]);
  if (confirmed === null) return;

  // Both must be there before the new task can fire.
  if (!(await saveHandlers(confirmed, handlers))) return;
  if (!(await createSilences(confirmed, silences))) {
    await deleteHandlers(confirmed, handlers);
    return;
  }

  const state = `${row.id} is unchanged. If you stop here, ${name} stays on the members that have taken it.`;
  const created = await defineVersions(confirmed, rule, members, name, { title: `Could not create ${name}`, state });
  if (created.done.length === 0) await deleteHandlers(confirmed, handlers);
  if (created.outcome !== 'done') return;

  showInstead(cluster, row.id, name);
  const removal = await removeRule(confirmed, rule, choice, isTakenOver);
  if (removal?.members.length === members.length)
    showNote({ title: `${row.id} is now ${name}.`, ...removal.remark, icon: Check });
  else
    showNote({ title: `${name} is saved, but ${row.id} is still there.`, text: 'Delete it to finish.', tone: 'bad' });
  await cluster.endPlaying(row.model, name);
}

/** These handlers, and those of all topics to which they pass alerts on. Null if the user gives up. */
async function fetchOnTheWay(
  cluster: RuleCluster,
  first: readonly HandlerSpec[],
): Promise<readonly HandlerSpec[] | null> {
  const handlers = [...first];
  const topics = new Set(first.flatMap(fedTopics));

  // The loop also visits the topics that it adds.
  for (const topic of topics) {
    const inTopic = await fetchHandlers(cluster, [topic]);
    if (inTopic === null) return null;

    handlers.push(...inTopic);
    for (const next of inTopic.flatMap(fedTopics)) topics.add(next);
  }
  return handlers;
}

async function askAboutRename(
  cluster: RuleCluster,
  rule: SavedRule,
  name: string,
  onTheWay: readonly HandlerSpec[],
): Promise<AlertsChoice | null> {
  const { row, alerts, unknown } = rule;

  // A match may name the task, or have a pattern that only one of the names fits.
  const selects = ({ match }: HandlerSpec, task: string): boolean =>
    anyAlert.levels.some((level) => new MatchOutcome(match).maySelect({ ...anyAlert, task }, level));
  const lost = onTheWay.filter((handler) => selects(handler, row.id) && !selects(handler, name));
  if (alerts.length === 0 && unknown === null && lost.length === 0) return 'none';

  const sentences = [
    alerts.length > 0 &&
      `If the problem still exists, ${name} raises a new, unacknowledged alert. It can’t end the old ones.`,
    lost.length > 0 &&
      `The handler ${handlerNames(lost)} matches only the old name, and will get no alerts from ${name}.`,
  ];
  return askAboutAlerts(cluster.name, {
    title: `Rename ${row.id} to ${name}?`,
    text: sentences.filter(Boolean).join(' '),
    action: 'Rename',
    effects: { end: endEffect, keep: keepEffect(rule.handlers) },
    usual: 'end',
    alerts,
    unknown,
  });
}

/** A copy of each silence that names the old task, or one of its alerts. */
function renamedSilences(silences: readonly SilenceView[], from: string, to: string): readonly SilenceRequest[] {
  const current = silences.filter(({ status }) => status !== 'ended');
  const keyOf = ({ match, end, weekly }: SilenceView): string => JSON.stringify([match, end, weekly]);
  const existing = new Set(current.map(keyOf));
  const rename = (text: string): string =>
    text
      .split(':')
      .map((part) => (part === from ? to : part))
      .join(':');

  return current.flatMap((silence) => {
    const { task, id, topic } = silence.match;
    const match = {
      ...silence.match,
      task: rename(task),
      id: rename(id),
      topic: taskOfTopic(topic) === from ? rename(topic) : topic,
    };
    if (existing.has(keyOf({ ...silence, match }))) return [];

    const { start, end, weekly, reason, author, status } = silence;
    return {
      match,
      reason,
      author,
      start: status === 'active' ? undefined : start,
      end: end ?? undefined,
      weekly: weekly ?? undefined,
    };
  });
}

/** The silences to create. Null if the user gives up. */
async function fetchSilences(
  cluster: RuleCluster,
  from: string,
  to: string,
): Promise<readonly SilenceRequest[] | null> {
  let silences: readonly SilenceView[] = [];
  const question = { title: 'Could not read the silences', state: 'The rule has not been changed.' };

  const { outcome } = await onEachMember(cluster, cluster.answering().slice(0, 1), question, async (member) => {
    const list = await cluster.api.read(member, listSilences);
    if (list.ok) silences = list.value.silences;
    // An original has no silences.
    return !list.ok && list.error.code === 'not-found' ? ok(null) : list;
  });
  return outcome === 'done' ? renamedSilences(silences, from, to) : null;
}

async function createSilences(cluster: RuleCluster, silences: readonly SilenceRequest[]): Promise<boolean> {
  const question = {
    title: 'Could not copy a silence',
    state: 'The task still has its old name.',
    skip: 'Rename anyway',
  };

  for (const silence of silences) {
    const { outcome } = await onEachMember(cluster, cluster.answering().slice(0, 1), question, (member) => {
      const command = kapacitorCommand(cluster.address(member), ...commandWords(silence));
      return cluster.api.change(member, { ...createSilence(silence), command });
    });
    if (outcome === 'stopped') return false;
  }
  return true;
}
