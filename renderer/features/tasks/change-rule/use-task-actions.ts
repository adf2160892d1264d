/**
 * The screen's task actions, applied on every member that has the task, or once if it is shared. Disabling and deleting
 * can be undone for ten seconds.
 */
import { Pause, Play, RotateCw, Trash2 } from 'lucide-react';
import { templateKey } from '../../../shared/app/session.ts';
import { nothingChosen } from '../../../shared/tasks/task-changes.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { showNote } from '../../../ui/toasts.tsx';
import type { TaskRow, TemplateRow } from '../task-rows.ts';
import { changeRule, undoActions, type Dialogue } from '../../../shared/change-rule/change-rule.ts';
import { chooseAboutAlerts, endEffect, hasNoOpenAlerts } from '../../../shared/change-rule/open-alerts.ts';
import { deleteRule, showInstead } from './delete-rule.ts';
import { alertTopics, findTargets, placeText, useRuleCluster, type RuleCluster } from './rule-cluster.ts';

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
  const { members } = await changeRule(cluster, { ...targets, kind: 'enable' });
  if (members.length === 0) return;

  const title = `${row.id} is running on ${placeText(cluster, targets, members)}.`;
  showNote({ title, icon: Play, durationMs: shortNoteMs });
}

async function disable(cluster: RuleCluster, row: TaskRow): Promise<void> {
  const { id, model, enabledOn } = row;
  const intent = {
    ...findTargets(cluster, row, row.holders),
    kind: 'disable',
    topics: alertTopics([model]),
    enabledOn,
  } as const;

  const changed = await changeRule(cluster, intent, disablingDialogue(cluster, factsOf(model).name));
  if (changed.members.length === 0) return;

  const title = `${id} is disabled on ${placeText(cluster, intent, changed.members)}.`;
  showNote({ title, icon: Pause, actions: undoActions(cluster, changed) });
}

export function disablingDialogue(cluster: Pick<RuleCluster, 'name' | 'changes'>, name: string): Dialogue {
  const ask: Dialogue['ask'] = async (plan) => {
    if (hasNoOpenAlerts(plan)) return nothingChosen;

    return chooseAboutAlerts(cluster, plan, {
      title: `Disable ${name}?`,
      text: 'A disabled task can’t end its open alerts. Its handlers stay.',
      action: 'Disable',
      effects: {
        end: endEffect,
        keep: 'No OK is sent until the task runs again and recovers, or you press Clear in Alerts.',
      },
      usual: 'keep',
    });
  };

  // With open alerts, the question above is the confirmation. Without any, a plain one is needed.
  return { ask, isDestructive: hasNoOpenAlerts };
}

async function reload(cluster: RuleCluster, row: TaskRow): Promise<void> {
  const targets = findTargets(cluster, row, row.enabledOn);
  const { members } = await changeRule(cluster, { ...targets, kind: 'reload' });
  if (members.length === 0) return;

  const title = `${row.id} was reloaded on ${placeText(cluster, targets, members)}.`;
  showNote({ title, icon: RotateCw, durationMs: shortNoteMs });
}

async function removeTemplate(cluster: RuleCluster, row: TemplateRow): Promise<void> {
  const targets = findTargets(cluster, row, row.holders, { isTemplate: true });
  const changed = await changeRule(cluster, { ...targets, kind: 'delete-template' }, { isDestructive: () => true });
  if (changed.members.length === 0) return;

  showInstead(cluster, templateKey(row.id), null);

  showNote({
    title: `The template ${row.id} was deleted from ${placeText(cluster, targets, changed.members)}.`,
    text: 'Tasks based on it keep running, but can no longer be edited.',
    icon: Trash2,
    actions: undoActions(cluster, changed),
  });
}
