/** Works out which open alerts a saved edit would leave without a rule to end them, and asks what becomes of them. */
import type {
  IntentOf,
  RuleAlert,
  RuleChoice,
  RuleHandler,
  RulePlan,
} from '../../../../electron/contract/rule-change.ts';
import { nothingChosen } from '../../../shared/tasks/task-changes.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { chooseAboutAlerts, endEffect, hasNoOpenAlerts, keepEffect } from './open-alerts.ts';
import { judgeEdit, type LeftBehind, type TaskVersion } from './left-behind.ts';
import { alertTopics, type RuleCluster } from './rule-cluster.ts';

export interface RuleEdit {
  readonly id: string;
  /** The saved tasks that change. A template changes all that use it. */
  readonly versions: readonly { readonly before: TaskVersion; readonly after: TaskVersion }[];
  /** The rule's handler before and after. Both are undefined if it stays as it is. */
  readonly oldHandler: RuleHandler | undefined;
  readonly newHandler: RuleHandler | undefined;
}

/** Why the edit leaves this alert behind. Undefined if the edited tasks can still end it. */
type WhyLeftBehind = (alert: RuleAlert) => LeftBehind | undefined;

interface JudgedEdit {
  /** What the host must know of the edit, beside the task. */
  readonly rule: Pick<IntentOf<'save'>, 'affected' | 'oldHandler' | 'newHandler'>;
  /** Asks what needs asking. Null if the user cancels. */
  readonly ask: (plan: RulePlan) => Promise<RuleChoice | null>;
  readonly isLeftBehind: (alert: RuleAlert) => boolean;
}

/** Prepares a save's part in the dialogue: what the host must look at, and the question about the alerts that it leaves behind. */
export function judgeRuleEdit(cluster: RuleCluster, edit: RuleEdit): JudgedEdit {
  const { versions, oldHandler, newHandler } = edit;

  // One judge for each task whose edit can leave an alert behind at all.
  const judges = versions.flatMap(({ before, after }) => judgeEdit(before, after) ?? []);
  const whyLeftBehind: WhyLeftBehind = (alert) => judges.map((judge) => judge(alert)).find((reason) => reason !== null);

  const tasks = versions.map(({ before }) => before);
  const affected =
    judges.length === 0 ? undefined : { tasks: tasks.map((task) => task.id), topics: alertTopics(tasks) };

  return {
    rule: { affected, oldHandler, newHandler },
    ask: (plan) => askAboutOpenAlerts(cluster, edit, plan, whyLeftBehind),
    isLeftBehind: (alert) => whyLeftBehind(alert)?.isCertain === true,
  };
}

async function askAboutOpenAlerts(
  cluster: RuleCluster,
  edit: RuleEdit,
  plan: RulePlan,
  whyLeftBehind: WhyLeftBehind,
): Promise<RuleChoice | null> {
  const leftBehind: RuleAlert[] = [];
  const reasons: LeftBehind[] = [];
  const atOldDestination: RuleAlert[] = [];

  for (const alert of plan.alerts) {
    const reason = whyLeftBehind(alert);
    if (reason !== undefined) {
      // An alert whose receiver leaves the script can't be cleared, because the OK would not reach it.
      leftBehind.push(reason.losesReceiver === true ? { ...alert, canClear: false } : alert);
      reasons.push(reason);
    } else if (staysAtOldDestination(alert, edit)) atOldDestination.push(alert);
  }

  const shown = { alerts: [...leftBehind, ...atOldDestination], unknown: plan.unknown };
  if (hasNoOpenAlerts(shown)) return nothingChosen;

  const isOnlyRedirection = reasons.length === 0 && atOldDestination.length > 0;
  const leavingHandlers = edit.oldHandler === undefined || isRedirected(edit) ? [] : [edit.oldHandler];

  return chooseAboutAlerts(cluster, shown, {
    title: `Save ${edit.id}?`,
    text: isOnlyRedirection ? redirectionText : leftBehindText(reasons),
    action: 'Save',
    effects: { end: endEffect, keep: keepEffect(leavingHandlers) },
    usual: reasons.every(({ isCertain }) => isCertain) ? 'end' : 'keep',
  });
}

/** Whether the rule stays in its topic, and only its handler there changes. */
function isRedirected({ versions, oldHandler }: RuleEdit): boolean {
  return oldHandler !== undefined && versions.some(({ after }) => factsOf(after).topics.includes(oldHandler.topic));
}

/** Our members hand their alerts to the new destination. An original, whose alerts can't be cleared either, doesn't. */
function staysAtOldDestination({ canClear, topic }: RuleAlert, edit: RuleEdit): boolean {
  return isRedirected(edit) && !canClear && topic === edit.oldHandler?.topic;
}

const redirectionText = 'The destination changes, and the old one still has open alerts.';

function leftBehindText(reasons: readonly LeftBehind[]): string {
  const [first] = reasons;
  if (first === undefined) return 'This change may leave open alerts behind.';

  const verb = reasons.every(({ isCertain }) => isCertain) ? 'can’t' : 'may never';
  return `After this change, ${first.why}. It ${verb} end ${reasons.length === 1 ? 'this alert' : 'these alerts'}.`;
}
