/**
 * The screen's task actions, applied on every member that has the task, or once if it is shared. Disabling and deleting
 * can be undone for ten seconds.
 */
import { Pause, Play, RotateCw, Trash2 } from 'lucide-react';
import { templateKey } from '../../../shared/app/session.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { showNote } from '../../../ui/toasts.tsx';
import type { TaskRow, TemplateRow } from '../task-rows.ts';
import { deleteRule, endEffect, showInstead } from './delete-rule.ts';
import { askAboutAlerts } from './questions.tsx';
import { alertsToEnd, clearWords, endAlerts, fetchRuleAlerts } from './rule-alerts.ts';
import {
  findTargets,
  onEachMember,
  switchTask,
  targetsText,
  useRuleCluster,
  type RuleCluster,
} from './rule-cluster.ts';

export interface TaskActions {
  readonly enable: (row: TaskRow) => Promise<void>;
  readonly disable: (row: TaskRow) => Promise<void>;
  readonly reload: (row: TaskRow) => Promise<void>;
  readonly remove: (row: TaskRow) => Promise<void>;
  readonly removeTemplate: (row: TemplateRow) => Promise<void>;
}

const shortNoteMs = 4_000;

export function useTaskActions(): TaskActions {
  const cluster = useRuleCluster();
  return {
    enable: (row) => enable(cluster, row),
    disable: (row) => disable(cluster, row),
    reload: (row) => reload(cluster, row),
    remove: (row) => deleteRule(cluster, row),
    removeTemplate: (row) => removeTemplate(cluster, row),
  };
}

async function enable(cluster: RuleCluster, row: TaskRow): Promise<void> {
  const targets = findTargets(cluster, row, row.holders);
  const { done } = await switchTask(cluster, targets.members, row.id, 'enabled');
  if (done.length === 0) return;

  showNote({
    title: `${row.id} is running on ${targetsText({ ...targets, members: done })}.`,
    icon: Play,
    durationMs: shortNoteMs,
  });
}

async function disable(cluster: RuleCluster, row: TaskRow): Promise<void> {
  const { id } = row;
  const open = await fetchRuleAlerts(cluster, [row.model], true);
  const isQuiet = open.alerts.length === 0 && open.unknown === null;
  const choice = isQuiet
    ? 'none'
    : await askAboutAlerts(cluster.name, {
        ...open,
        title: `Disable ${factsOf(row.model).name}?`,
        text: 'A disabled task can’t end its open alerts. Its handlers stay.',
        action: 'Disable',
        effects: {
          end: endEffect,
          keep: 'No OK is sent until the task runs again and recovers, or you press Clear in Alerts.',
        },
        usual: 'keep',
      });
  if (choice === null) return;

  const targets = findTargets(cluster, row, row.holders);
  const ended = alertsToEnd(open.alerts, choice);
  const confirmed = await cluster.confirm(targets.members, [['disable', id], ...ended.map(clearWords)], isQuiet);
  if (confirmed === null) return;

  const { outcome, done } = await switchTask(confirmed, targets.members, id, 'disabled');
  if (done.length === 0) return;
  if (outcome === 'done') await endAlerts(confirmed, ended, [], { state: `${id} is disabled.` });

  const wereEnabled = done.filter((member) => targets.sharedOn !== null || row.enabledOn.includes(member));
  showNote({
    title: `${id} is disabled on ${targetsText({ ...targets, members: done })}.`,
    icon: Pause,
    actions: [{ label: 'Undo', run: () => void switchTask(cluster, wereEnabled, id, 'enabled') }],
  });
}

async function reload(cluster: RuleCluster, row: TaskRow): Promise<void> {
  const targets = findTargets(cluster, row, row.enabledOn);
  const question = { title: `Could not reload ${row.id}`, state: 'It may be disabled there now.' };
  const { done } = await onEachMember(cluster, targets.members, question, (member) =>
    cluster.tasks.reload(member, row.id),
  );
  if (done.length === 0) return;

  showNote({
    title: `${row.id} was reloaded on ${targetsText({ ...targets, members: done })}.`,
    icon: RotateCw,
    durationMs: shortNoteMs,
  });
}

async function removeTemplate(cluster: RuleCluster, row: TemplateRow): Promise<void> {
  const { id, model } = row;
  const targets = findTargets(cluster, row, row.holders, true);
  const question = { title: `Could not delete ${id}`, state: 'The template stays there.' };
  const { done } = await onEachMember(cluster, targets.members, question, (member) =>
    cluster.tasks.removeTemplate(member, id),
  );
  if (done.length === 0) return;

  const content = { id, isTemplate: true, script: model.script, templateId: '', dbrps: [], vars: {} };
  const restore = () =>
    onEachMember(
      cluster,
      done,
      { title: `Could not restore ${id}`, state: 'The template is missing there.' },
      (member) => cluster.tasks.define(member, content, 'disabled'),
    );

  showInstead(cluster, templateKey(id), null);
  showNote({
    title: `The template ${id} was deleted from ${targetsText({ ...targets, members: done })}.`,
    text: 'Tasks based on it keep running, but can no longer be edited.',
    icon: Trash2,
    actions: [{ label: 'Undo', run: () => void restore() }],
  });
}
