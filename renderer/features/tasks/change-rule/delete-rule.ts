/** Asks before a rule is deleted, and offers to undo that. */
import { Trash2 } from 'lucide-react';
import type { IntentOf, RuleHandler, RulePlan } from '../../../../electron/contract/rule-change.ts';
import { session } from '../../../shared/app/session.ts';
import { discardTaskForm } from '../../../shared/rules/new-task.ts';
import { nothingChosen } from '../../../shared/tasks/task-changes.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { listed } from '../../../state/selectors/words.ts';
import { showNote } from '../../../ui/toasts.tsx';
import type { TaskRow } from '../task-rows.ts';
import { changeRule, undoActions, type Dialogue } from '../../../shared/change-rule/change-rule.ts';
import {
  chooseAboutAlerts,
  endEffect,
  handlerNames,
  hasNoOpenAlerts,
  keepEffectOfDeletion,
} from '../../../shared/change-rule/open-alerts.ts';
import { alertTopics, findTargets, missedMembersText, placeText, type RuleCluster } from './rule-cluster.ts';

export async function deleteRule(cluster: RuleCluster, row: TaskRow): Promise<void> {
  const { id, model } = row;
  const intent = { ...findTargets(cluster, row, row.holders), kind: 'delete', topics: alertTopics([model]) } as const;
  const warning = missedMembersText(cluster, intent);

  const changed = await changeRule(cluster, intent, deletionDialogue(cluster, intent, factsOf(model).name, warning));
  if (changed.members.length === 0) return;

  showInstead(cluster, id, null);

  showNote({
    title: `${id} was deleted from ${placeText(cluster, intent, changed.members)}.`,
    text: [changed.remark, warning].filter(Boolean).join(' ') || undefined,
    icon: Trash2,
    actions: undoActions(cluster, changed),
  });

  if (changed.isEverywhere) await cluster.stopSimulatedData(model);
}

export function deletionDialogue(
  cluster: Pick<RuleCluster, 'name' | 'changes'>,
  { id }: IntentOf<'delete'>,
  name = id,
  warning = '',
): Dialogue {
  // No alert is open, and none of the rule's handlers goes with it. A plain confirmation is then enough.
  const isOnlyTask = (plan: RulePlan): boolean => hasNoOpenAlerts(plan) && plan.leaving.length === 0;

  const ask: Dialogue['ask'] = async (plan, { isRetry }) => {
    // On a retry, the user has already agreed to delete the handlers.
    const hasNothingToAsk = isRetry === true ? hasNoOpenAlerts(plan) : isOnlyTask(plan);
    if (hasNothingToAsk) return nothingChosen;

    const withHandler = plan.leaving.length === 0 ? '' : ` and its handler ${handlerNames(plan.leaving)}`;
    const deletion = `This deletes the task ${id}${withHandler}.${describeKeptAddresses(plan.leaving)}`;

    return chooseAboutAlerts(cluster, plan, {
      title: `Delete ${name}?`,
      text: [deletion, warning, introduceAlerts(plan)].filter(Boolean).join(' '),
      action: 'Delete',
      effects: { end: endEffect, keep: keepEffectOfDeletion(plan) },
      usual: 'end',
    });
  };

  return { ask, isDestructive: isOnlyTask };
}

/** The other alerts have sentences of their own in the question. */
function introduceAlerts({ alerts }: RulePlan): string {
  const count = alerts.filter(({ canClear }) => canClear).length;
  if (count === 0) return '';
  return count === 1 ? 'This alert is still open:' : 'These alerts are still open:';
}

/** A workspace is a member's setting, which other rules may use, and whose secret *Undo* could not restore. */
function describeKeptAddresses(handlers: readonly RuleHandler[]): string {
  const workspaces = handlers.map(({ options }) => options?.['workspace']);
  const names = new Set(workspaces.filter((name): name is string => typeof name === 'string' && name !== ''));
  return names.size === 0 ? '' : ` The webhook address ${listed([...names])} stays saved, for other rules.`;
}

/** Forgets the form of a task that is gone. If its page is open, shows another task, or with null the list. */
export function showInstead({ name }: RuleCluster, gone: string, task: string | null): void {
  discardTaskForm({ cluster: name, task: gone });

  const shown = session.getState();
  if (shown.cluster === name && shown.task === gone) session.setState({ task });
}
