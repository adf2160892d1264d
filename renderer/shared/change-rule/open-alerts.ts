/** The question about the open alerts that a change to a rule would leave behind, and the words for its answers. */
import type { RuleChoice, RulePlan } from '../../../electron/contract/rule-change.ts';
import { firingKey } from '../../../member/api/firing-account.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import { failureSentence } from '../tasks/task-changes.ts';
import { listed } from '../../state/selectors/words.ts';
import { askAboutAlerts, type AlertsQuestion } from './questions.tsx';

/** Asks what becomes of the plan's alerts. `unknown` says why there may be more. Null if the user cancels. */
export async function chooseAboutAlerts(
  cluster: { readonly name: string },
  { alerts, unknown }: Pick<RulePlan, 'alerts' | 'unknown'>,
  words: Omit<AlertsQuestion, 'alerts' | 'unknown'>,
): Promise<RuleChoice | null> {
  const answer = await askAboutAlerts(cluster.name, { ...words, alerts, unknown: unknown && failureSentence(unknown) });
  if (answer === null) return null;

  // The answer applies only to the alerts that the user has seen.
  const shown = alerts.filter(({ canClear }) => canClear).map(firingKey);
  return { shown, alerts: answer };
}

/** Whether the plan has found no open alert, and has been able to tell. */
export const hasNoOpenAlerts = ({ alerts, unknown }: Pick<RulePlan, 'alerts' | 'unknown'>): boolean =>
  alerts.length === 0 && unknown === null;

export const handlerNames = (handlers: readonly { readonly id: string }[]): string =>
  listed([...new Set(handlers.map(({ id }) => id))]);

/** What ending the open alerts leads to. */
export const endEffect = 'The receivers get OK now, even if the problem still exists.';

/** What keeping them open leads to. `handlers` are those that the change would otherwise delete. */
export function keepEffect(handlers: readonly { readonly id: string }[]): string {
  const names = handlerNames(handlers);
  const isOne = new Set(handlers.map(({ id }) => id)).size === 1;
  const kept = isOne
    ? ` The handler ${names} stays, so that its receiver gets that OK.`
    : ` The handlers ${names} stay, so that their receivers get that OK.`;
  const stays = handlers.length === 0 ? '' : kept;
  return `No OK is sent until you press Clear in Alerts.${stays}`;
}

/** What keeping these alerts open leads to, if their task is deleted. A handler in the script goes with it. */
export function keepEffectOfDeletion({ alerts, leaving }: Pick<RulePlan, 'alerts' | 'leaving'>): string {
  const clearable = alerts.filter(({ canClear }) => canClear);
  const inScript = clearable.filter(({ topic }) => taskOfTopic(topic) !== undefined);
  if (inScript.length === 0) return keepEffect(leaving);

  const gone =
    'The script’s handlers go with the task, and can never send the OK. End the incident at their receivers.';
  return inScript.length === clearable.length ? gone : `${gone} For the topic’s handlers: ${keepEffect(leaving)}`;
}
