/** Asks before a rule is renamed, if that leaves alerts behind or cuts a handler off. */
import { Check } from 'lucide-react';
import type { IntentOf, RuleOutcome } from '../../../../electron/contract/rule-change.ts';
import { nothingChosen } from '../../../shared/tasks/task-changes.ts';
import { listed } from '../../../state/selectors/words.ts';
import { showNote } from '../../../ui/toasts.tsx';
import type { TaskRow } from '../task-rows.ts';
import { changeRule, type Dialogue } from '../../../shared/change-rule/change-rule.ts';
import { chooseAboutAlerts, endEffect, hasNoOpenAlerts, keepEffect } from '../../../shared/change-rule/open-alerts.ts';
import { showInstead } from './delete-rule.ts';
import { alertTopics, findTargets, missedMembersText, type RuleCluster } from './rule-cluster.ts';

export async function renameRule(cluster: RuleCluster, row: TaskRow, newName: string): Promise<void> {
  const { id, model } = row;
  const intent = {
    ...findTargets(cluster, row, row.holders),
    kind: 'rename',
    newName,
    topics: alertTopics([model]),
  } as const;

  const onOutcome = ({ members }: RuleOutcome): void => {
    if (members.length > 0 && members.every(({ result }) => result === 'done')) showInstead(cluster, id, newName);
  };
  const changed = await changeRule(cluster, intent, { ...renameDialogue(cluster, intent), onOutcome });
  if (!changed.isEverywhere) return;

  const text = [changed.remark, missedMembersText(cluster, intent)].filter(Boolean).join(' ') || undefined;
  showNote({ title: `${id} is now ${newName}.`, text, icon: Check });
  await cluster.stopSimulatedData(model, newName);
}

export function renameDialogue(
  cluster: Pick<RuleCluster, 'name' | 'changes'>,
  { id, newName }: IntentOf<'rename'>,
): Dialogue {
  const ask: Dialogue['ask'] = async (plan, { isRetry }) => {
    // The handlers that match only the old name. A retry doesn't mention them again.
    const cutOff = isRetry === true ? [] : plan.cutOff;
    if (hasNoOpenAlerts(plan) && cutOff.length === 0) return nothingChosen;

    const sentences = [
      plan.alerts.length > 0 &&
        `If the problem still exists, ${newName} raises a new, unacknowledged alert. It can’t end the old ones.`,
      cutOff.length > 0 &&
        `The handler ${listed(cutOff)} matches only the old name, and will get no alerts from ${newName}.`,
    ];

    return chooseAboutAlerts(cluster, plan, {
      title: `Rename ${id} to ${newName}?`,
      text: sentences.filter(Boolean).join(' '),
      action: 'Rename',
      effects: { end: endEffect, keep: keepEffect(plan.leaving) },
      usual: 'end',
    });
  };
  return { ask };
}
