/** Works out which alerts a save leaves behind, and asks what becomes of them. Only the page can run a script's filters. */
import type {
  IntentOf,
  RuleAlert,
  RuleChoice,
  RuleHandler,
  RulePlan,
} from '../../../../electron/contract/rule-change.ts';
import { nothingChosen } from '../../../shared/tasks/task-changes.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { chooseAboutAlerts, endEffect, isQuiet, keepEffect } from './change-rule.ts';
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

interface JudgedEdit {
  /** What the host must know of the edit, beside the task. */
  readonly rule: Pick<IntentOf<'save'>, 'affected' | 'oldHandler' | 'newHandler'>;
  /** Asks what needs asking. Null if the user cancels. */
  readonly ask: (plan: RulePlan) => Promise<RuleChoice | null>;
  readonly isLeftBehind: (alert: RuleAlert) => boolean;
}

/** Prepares a save's part in the dialogue: what the host must look at, and the question about the alerts that it leaves behind. */
export function judgeRuleEdit(cluster: RuleCluster, edit: RuleEdit): JudgedEdit {
  const { id, versions, oldHandler, newHandler } = edit;

  // One judge for each task whose edit can leave an alert behind at all.
  const judges = versions.flatMap(({ before, after }) => judgeEdit(before, after) ?? []);

  /** Undefined if the edited tasks can still end this alert. */
  const whyLeftBehind = (alert: RuleAlert) =>
    judges.map((judgeVersion) => judgeVersion(alert)).find((reason) => reason !== null);

  const tasks = versions.map(({ before }) => before);
  const affected =
    judges.length === 0 ? undefined : { tasks: tasks.map((task) => task.id), topics: alertTopics(tasks) };

  // The rule stays in its topic, and only its handler there changes.
  const isRedirected = versions.some(({ after }) => oldHandler && factsOf(after).topics.includes(oldHandler.topic));

  const ask: JudgedEdit['ask'] = async (plan) => {
    // An alert whose receiver leaves the script can't be cleared, because the OK would not reach it.
    const stranded = plan.alerts
      .filter((alert) => whyLeftBehind(alert) !== undefined)
      .map((alert) => (whyLeftBehind(alert)?.losesReceiver === true ? { ...alert, canClear: false } : alert));

    // Our members hand their alerts to the new destination, and keep the old one for the OKs. An original can't.
    const isStuck = (alert: RuleAlert): boolean => isRedirected && !alert.canClear && alert.topic === oldHandler?.topic;
    const stuck = plan.alerts.filter((alert) => isStuck(alert) && whyLeftBehind(alert) === undefined);

    const shown = { alerts: [...stranded, ...stuck], unknown: plan.unknown };
    if (isQuiet(shown)) return nothingChosen;

    const reasons = stranded.flatMap((alert) => whyLeftBehind(alert) ?? []);

    return chooseAboutAlerts(cluster, shown, {
      title: `Save ${id}?`,
      text: reasons.length === 0 && stuck.length > 0 ? redirectionText : strandingText(reasons),
      action: 'Save',
      effects: { end: endEffect, keep: keepEffect(oldHandler === undefined || isRedirected ? [] : [oldHandler]) },
      usual: reasons.every(({ isCertain }) => isCertain) ? 'end' : 'keep',
    });
  };

  return {
    rule: { affected, oldHandler, newHandler },
    ask,
    isLeftBehind: (alert) => whyLeftBehind(alert)?.isCertain === true,
  };
}

const redirectionText = 'The destination changes, and the old one still has open alerts.';

function strandingText(reasons: readonly LeftBehind[]): string {
  const [first] = reasons;
  if (first === undefined) return 'This change may leave open alerts behind.';

  const verb = reasons.every(({ isCertain }) => isCertain) ? 'can’t' : 'may never';
  return `After this change, ${first.why}. It ${verb} end ${reasons.length === 1 ? 'this alert' : 'these alerts'}.`;
}
