/** Asks what becomes of the open alerts that a saved edit leaves behind. */
import type { IntentOf, RuleAlert } from '../../../../electron/contract/rule-change.ts';
import type { Dialogue } from '../../../shared/change-rule/change-rule.ts';
import { chooseAboutAlerts, endEffect, hasNoOpenAlerts, keepEffect } from '../../../shared/change-rule/open-alerts.ts';
import { nothingChosen } from '../../../shared/tasks/task-changes.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import type { RuleCluster } from './rule-cluster.ts';

export function editQuestion(
  cluster: RuleCluster,
  { content, oldHandler }: Pick<IntentOf<'save'>, 'content' | 'oldHandler'>,
): NonNullable<Dialogue['ask']> {
  const leavesTopic = oldHandler !== undefined && !factsOf(content).topics.includes(oldHandler.topic);

  return async (plan) => {
    if (hasNoOpenAlerts(plan)) return nothingChosen;

    return chooseAboutAlerts(cluster, plan, {
      title: `Save ${content.id}?`,
      text: leftBehindText(plan.alerts),
      action: 'Save',
      effects: { end: endEffect, keep: keepEffect(leavesTopic ? [oldHandler] : []) },
      usual: plan.alerts.every(({ reason }) => reason?.isCertain !== false) ? 'end' : 'keep',
    });
  };
}

/** An alert without a reason is on an original, which can't hand it to a new destination. */
function leftBehindText(alerts: readonly RuleAlert[]): string {
  if (alerts.length === 0) return 'This change may leave open alerts behind.';

  const reasons = alerts.flatMap(({ reason }) => reason ?? []);
  const [first] = reasons;
  if (first === undefined) return 'The destination changes, and the old one still has open alerts.';

  const verb = reasons.every(({ isCertain }) => isCertain) ? 'can’t' : 'may never';
  return `After this change, ${first.why}. It ${verb} end ${reasons.length === 1 ? 'this alert' : 'these alerts'}.`;
}
