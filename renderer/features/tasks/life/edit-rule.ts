/** What a save does beside defining the task: it writes the rule's handler, and settles the alerts that are left behind. */
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import { firingKey } from '../../../../member/api/firing-account.ts';
import { taskOfTopic } from '../../../../member/base/script-topic.ts';
import { factsOf } from '../../../shared/tasks/task-facts.ts';
import { listed } from '../../../state/selectors/words.ts';
import { showNote } from '../../../ui/toasts.tsx';
import { asFormerHandler, isFormerHandler, isSameReceiver } from '../form/destination.ts';
import type { TaskRow } from '../task-rows.ts';
import { endEffect, keepEffect } from './delete-rule.ts';
import { judgeEdit, type LeftBehind, type TaskVersion } from './left-behind.ts';
import { askAboutAlerts, type AlertsChoice, type AlertsQuestion } from './questions.tsx';
import {
  alertsToEnd,
  clearWords,
  endAlerts,
  fetchRuleAlerts,
  sendOpenAlerts,
  type RuleAlert,
  type RuleAlerts,
} from './rule-alerts.ts';
import { findTargets, switchTask, type RuleCluster } from './rule-cluster.ts';
import {
  deleteHandlers,
  deleteHandlerWords,
  fetchHandlers,
  onAllMembers,
  saveHandlers,
  saveHandlerWords,
} from './rule-handlers.ts';

export interface RuleEdit {
  readonly id: string;
  /** Undefined for a new task, and for a template. */
  readonly row: TaskRow | undefined;
  /** The saved tasks that change. A template changes all that use it. */
  readonly versions: readonly { readonly before: TaskVersion; readonly after: TaskVersion }[];
  /** The rule's handler before and after. Both are null if it stays as it is. */
  readonly oldHandler: HandlerSpec | null;
  readonly newHandler: HandlerSpec | null;
}

/** An edit to which the user has agreed. */
export interface AgreedEdit extends RuleEdit {
  readonly cluster: RuleCluster;
  readonly choice: AlertsChoice;
  /** The alerts that the new script may never end. */
  readonly stranded: readonly RuleAlert[];
  /** The alerts whose OK would go to another receiver than the one that has them. */
  readonly redirected: readonly RuleAlert[];
}

/** Whether the rule stays in its topic, and only its receiver changes. */
function isRedirected({ oldHandler, versions }: RuleEdit): boolean {
  return oldHandler !== null && versions.some(({ after }) => factsOf(after).topics.includes(oldHandler.topic));
}

/** Asks what needs asking, and changes nothing. Null if the user cancels. */
export async function agreeOnEdit(cluster: RuleCluster, edit: RuleEdit): Promise<AgreedEdit | null> {
  const { id, versions, oldHandler, newHandler } = edit;
  const judges = versions.flatMap(({ before, after }) => judgeEdit(before, after) ?? []);
  const judge = (alert: RuleAlert) => judges.map((one) => one(alert)).find((found) => found !== null);

  const mayLeaveAlerts = judges.length > 0 || isRedirected(edit);
  const { alerts, unknown } = mayLeaveAlerts
    ? await fetchRuleAlerts(
        cluster,
        versions.map(({ before }) => before),
      )
    : { alerts: [], unknown: null };
  const stranded = alerts
    .filter((alert) => judge(alert) !== undefined)
    .map((alert) => (judge(alert)?.losesReceiver === true ? { ...alert, canClear: false } : alert));
  const redirected = isRedirected(edit) ? alerts.filter(({ topic }) => topic === oldHandler?.topic) : [];
  const affected = [...new Set([...stranded, ...redirected])];

  const reasons = stranded.flatMap((alert) => judge(alert) ?? []);
  const words = redirected.length > 0 ? redirectionWords(edit) : strandingWords(edit, reasons);
  const usual = reasons.every(({ isCertain }) => isCertain) ? 'end' : 'keep';
  const question = { title: `Save ${id}?`, action: 'Save', alerts: affected, unknown, usual, ...words } as const;
  const choice = affected.length === 0 && unknown === null ? 'none' : await askAboutAlerts(cluster.name, question);
  if (choice === null) return null;

  const isPaused = alertsToEnd(redirected, choice).length > 0;
  const steps = [
    isPaused && ['disable', id],
    ...alertsToEnd(affected, choice).map(clearWords),
    oldHandler && choice === 'keep' && redirected.length > 0 && saveHandlerWords(asFormerHandler(oldHandler, id, [])),
    newHandler && saveHandlerWords(newHandler),
    oldHandler && oldHandler.topic !== newHandler?.topic && deleteHandlerWords(oldHandler),
    isPaused && ['enable', id],
  ];
  const confirmed = await cluster.confirm(
    cluster.answering(),
    steps.filter((step) => step !== false && step !== null),
  );
  return confirmed && { ...edit, cluster: confirmed, choice, stranded, redirected };
}

type Words = Pick<AlertsQuestion, 'text' | 'effects'>;

function strandingWords({ oldHandler }: RuleEdit, reasons: readonly LeftBehind[]): Words {
  const [first] = reasons;
  const verb = reasons.every(({ isCertain }) => isCertain) ? 'can’t' : 'may never';
  const what = reasons.length === 1 ? 'this alert' : 'these alerts';

  return {
    text:
      first === undefined
        ? 'This change may leave open alerts behind.'
        : `After this change, ${first.why}. It ${verb} end ${what}.`,
    effects: { end: endEffect, keep: keepEffect(oldHandler === null ? [] : [oldHandler]) },
  };
}

function redirectionWords({ newHandler }: RuleEdit): Words {
  const handover = newHandler === null ? '' : 'The new destination gets what is open. ';
  return {
    text: 'The destination changes, and the old one still has open alerts.',
    effects: {
      end: 'The old destination and the topic’s other receivers get OK now. If the problem still exists, the rule fires again.',
      keep: `${handover}The old destination gets only this rule’s OKs, until you remove it.`,
    },
  };
}

/** Runs before the task is defined, or the handler would miss an alert that fires at once. False if the user gives up. */
export async function writeDestination(edit: AgreedEdit): Promise<boolean> {
  const { cluster, id, row, choice, redirected, oldHandler } = edit;
  if (row === undefined || oldHandler === null || alertsToEnd(redirected, choice).length === 0)
    return replaceAndHandOver(edit);

  // The task pauses, or it would raise the alert again at the old destination.
  const running = row.enabledOn.filter((member) => cluster.answering().includes(member));
  const paused = await switchTask(cluster, findTargets(cluster, row, running).members, id, 'disabled');
  try {
    if (paused.outcome !== 'done') return false;

    const state = `${id} is paused until you answer. If you save anyway, the old destination may show the alert as open for good.`;
    const ended = await endAlerts(cluster, alertsToEnd(redirected, choice), [oldHandler], {
      state,
      skip: 'Save anyway',
    });
    return ended !== 'stopped' && (await replaceAndHandOver(edit));
  } finally {
    await switchTask(cluster, paused.done, id, 'enabled');
  }
}

/** Keeps the old destination for the OKs that it may still need. False if the user gives up. */
async function keepOldDestination(edit: AgreedEdit, { alerts, unknown }: RuleAlerts): Promise<boolean> {
  const { cluster, id, choice, redirected, oldHandler } = edit;
  if (oldHandler === null || !isRedirected(edit)) return true;

  // An alert may have opened while the user was being asked.
  const endedKeys = new Set(alertsToEnd(redirected, choice).map(firingKey));
  const isOpen = alerts.some(
    (alert) => alert.canClear && alert.topic === oldHandler.topic && !endedKeys.has(firingKey(alert)),
  );
  if (!isOpen && unknown === null) return true;

  const inTopic = await fetchHandlers(cluster, [oldHandler.topic]);
  if (inTopic === null) return false;

  const copy = inTopic.find((handler) => isFormerHandler(handler, id) && isSameReceiver(handler, oldHandler));
  const takenIds = inTopic.map((handler) => handler.id);
  const former = copy ?? asFormerHandler(oldHandler, id, takenIds);
  const isSaved = await saveHandlers(cluster, onAllMembers(cluster, former));

  if (isSaved && choice !== 'keep')
    showNote({ title: `The old destination stays as ${former.id}, for the alerts that may still be open there.` });
  return isSaved;
}

async function replaceAndHandOver(edit: AgreedEdit): Promise<boolean> {
  const { cluster, id, row, oldHandler, newHandler } = edit;
  if (newHandler === null && !isRedirected(edit)) return true;
  if (row === undefined) return newHandler === null || saveHandlers(cluster, onAllMembers(cluster, newHandler));

  const open = await fetchRuleAlerts(cluster, [row.model]);
  if (!(await keepOldDestination(edit, open))) return false;
  if (newHandler === null) return oldHandler === null || deleteHandlers(cluster, onAllMembers(cluster, oldHandler));

  const inTopic = await fetchHandlers(cluster, [newHandler.topic]);
  if (inTopic === null || !(await saveHandlers(cluster, onAllMembers(cluster, newHandler)))) return false;

  // A destination that is chosen again would otherwise get each OK twice.
  await deleteHandlers(
    cluster,
    inTopic.filter((handler) => isFormerHandler(handler, id) && isSameReceiver(handler, newHandler)),
  );

  const strandedKeys = new Set(edit.stranded.map(firingKey));
  await sendOpenAlerts(
    cluster,
    open.alerts.filter((alert) => !strandedKeys.has(firingKey(alert))),
    newHandler,
  );
  if (open.unknown !== null)
    showNote({
      title: 'The new destination may lack alerts that are open.',
      text: `${open.unknown} Alerts offers Send again.`,
      tone: 'bad',
    });
  return true;
}

/** Runs once every member has the new script, so that none raises the ended alerts again. */
export async function settleEdit(edit: AgreedEdit): Promise<void> {
  const { cluster, id, choice, oldHandler, versions } = edit;
  const leaving = oldHandler === null || isRedirected(edit) ? [] : [oldHandler];
  const chosen = alertsToEnd(edit.stranded, choice);
  if (chosen.length === 0 && leaving.length === 0) return;

  const { alerts, unknown } = await fetchRuleAlerts(
    cluster,
    versions.map(({ before }) => before),
  );
  const openKeys = new Set(alerts.map(firingKey));
  const vanished = chosen.filter((alert) => taskOfTopic(alert.topic) !== undefined && !openKeys.has(firingKey(alert)));
  if (vanished.length > 0)
    showNote({
      title: `No OK could be sent for ${listed(vanished.map((alert) => alert.id))}.`,
      text: 'Its handler has gone with the old script. End it at its receiver.',
      tone: 'bad',
    });

  const question = { state: `${id} is saved. Its old handler stays.`, skip: 'Delete the handler anyway' };
  const ended = await endAlerts(cluster, chosen, leaving, leaving.length > 0 ? question : { state: `${id} is saved.` });

  const chosenKeys = new Set(chosen.map(firingKey));
  for (const handler of ended === 'stopped' ? [] : leaving) {
    const isNeeded = alerts.some(
      (alert) => alert.canClear && alert.topic === handler.topic && !chosenKeys.has(firingKey(alert)),
    );
    if (isNeeded || unknown !== null)
      showNote({
        title: `The handler ${handler.id} stays in ${handler.topic}, for the alerts that may still be open there.`,
      });
    else await deleteHandlers(cluster, onAllMembers(cluster, handler));
  }
}
