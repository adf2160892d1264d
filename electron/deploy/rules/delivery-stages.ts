/** The stages of a rule's change that wait for its receivers. */
import { isUnavailable } from '../../../member/api/client.ts';
import { listFiring, sendRefusedAgain } from '../../../member/api/routes/alerts.ts';
import { giveUpBacklogs } from '../../../member/api/routes/task-past.ts';
import { taskOfTopic } from '../../../member/base/rules/script-topic.ts';
import type { IntentOf, RuleAlert, RuleFailure, RuleHandler } from '../../contract/rule-change.ts';
import { failureCause } from '../server/read-failure.ts';
import { resendMoved } from '../write/moved-alerts.ts';
import { awaitDelivery, type Delivery, type DeliveryQuestion } from '../write/undelivered.ts';
import { asFailure } from './handler-stages.ts';
import { fewOf, type RuleCluster, type Stage } from './rule-run.ts';
import { awaitSpread } from './task-stages.ts';

type AlertName = Pick<RuleAlert, 'topic' | 'id'>;

function awaitHandlers(
  cluster: RuleCluster,
  cleared: readonly AlertName[],
  more: Pick<DeliveryQuestion, 'deletedTask' | 'isImpatient'> = {},
): Promise<Delivery> {
  const members = cluster.answering().map((member) => ({ api: cluster.api(member), handlers: [] }));
  const clearedTopics = new Set(cleared.map(({ topic }) => topic));
  return awaitDelivery(
    members,
    { leaving: [], clearedTopics, outlets: [], whyNeeded: () => null, ...more },
    cluster.clock,
  );
}

const unknownDelivery = (message: string): RuleFailure => ({ member: null, message, isWaiting: true });

/**
 * Holds the removal of a task back until its script's handlers have delivered everything, because they go with it.
 * `cleared` are their alerts that have just been ended. There is no stage if the user has given those alerts up.
 */
export function scriptDeliveryStages(
  { kind, id, isRetry = false, isForced = false, givesUpAlerts = false }: IntentOf<'delete' | 'rename'>,
  left: string,
  cleared: readonly AlertName[] = [],
): readonly Stage[] {
  if (givesUpAlerts) return [];

  // A renamed rule sends a lasting fault anew, and its question has named the alerts that stay open.
  const needsOks = kind === 'delete' && !isForced;

  const run: Stage['run'] = async ({ cluster, verify }) => {
    if (cluster.answering().every(cluster.isOriginal)) return [];
    if (isRetry && needsOks) await resendRefused(cluster, id);

    const isImpatient = isForced || (cleared.length === 0 && !isRetry);
    const delivery = await awaitHandlers(cluster, cleared, { deletedTask: id, isImpatient });
    if (!delivery.ok) return [unknownDelivery(`The app ${delivery.error}`)];
    if (delivery.value === 'hidden')
      return cleared.length === 0 ? [] : [unknownDelivery('It is unknown whether the OKs have been delivered')];

    const findings = delivery.value.filter(({ state }) => needsOks || state !== 'stuck');
    return findings.length > 0 ? findings.map(asFailure) : verify();
  };
  return [{ left, commands: [], canForce: true, canGiveUp: true, run }];
}

/** Drops what a removed task's handlers have yet to send, if the user has given that up. Members would go on trying. */
export function giveUpStages(intent: IntentOf<'delete' | 'rename'>): readonly Stage[] {
  if (intent.givesUpAlerts !== true) return [];

  const run: Stage['run'] = async ({ cluster, notes }) => {
    await awaitSpread(cluster, intent);

    for (const member of cluster.answering()) {
      const answer = await cluster.api(member).send(giveUpBacklogs(intent.id));
      if (!answer.ok)
        notes.push({
          text: `${member} may still send the waiting alerts: ${failureCause(answer.error)}.`,
          isBad: true,
        });
    }
    return [];
  };
  return [{ left: 'The waiting alerts may still be sent.', commands: [], run }];
}

/** The members may take long to send a refused OK again, or never do. If this fails, the wait finds the refusal again. */
async function resendRefused(cluster: RuleCluster, task: string): Promise<void> {
  for (const member of cluster.answering()) {
    const api = cluster.api(member);
    const firing = await api.send(listFiring);
    const refusals = firing.ok ? (firing.value['refused-recoveries'] ?? []) : [];

    for (const { topic, handler } of refusals.filter((refusal) => taskOfTopic(refusal.topic) === task))
      await api.send(sendRefusedAgain({ topic, handler }), { commands: [['send-again', '-refused', topic, handler]] });
  }
}

/** Sends again what a handler's receiver has refused, because the handler's new options may be the cure. */
export function refusedStages({ topic, id: handler }: RuleHandler): readonly Stage[] {
  const left = `The alerts that ${handler} could not deliver may not have been sent again. Alerts offers Send again.`;

  const run: Stage['run'] = async ({ cluster, notes }) => {
    const member = cluster.answering().find((name) => !cluster.isOriginal(name));
    if (member === undefined) return [];

    const commands = [['send-again', '-refused', topic, handler]];
    const answer = await cluster.api(member).send(sendRefusedAgain({ topic, handler }), { commands });
    if (!answer.ok && !isUnavailable(answer.error))
      notes.push({ text: `${member} has answered: ${failureCause(answer.error)}. ${left}`, isBad: true });
    return [];
  };
  return [{ left, commands: [], run }];
}

/** Sends the open alerts of these tasks again, once the OKs of the same IDs in their old topics are delivered. */
export function resendStages(cleared: readonly AlertName[], tasks: readonly string[]): readonly Stage[] {
  if (cleared.length === 0) return [];

  const run: Stage['run'] = async (current) => {
    const { cluster, notes } = current;
    const delivery = await awaitHandlers(cluster, cleared);
    if (!delivery.ok) return [unknownDelivery(`The app ${delivery.error}`)];

    const waiting = delivery.value === 'hidden' ? [] : delivery.value.filter(({ state }) => state !== 'stuck');
    if (waiting.length > 0) return waiting.map(asFailure);

    const apis = cluster.answering().map(cluster.api);
    const { sent, failures } = await resendMoved(apis, cleared, new Set(tasks), cluster.clock);
    if (failures.length > 0) return failures.map((message) => ({ member: null, message }));

    if (sent.length > 0) {
      const ids = fewOf(sent.map(({ id }) => id));
      notes.push({
        text: `The new topic has sent ${ids} again, in case both topics reach one receiver.`,
        isBad: false,
      });
    }
    if (current.retry.kind === 'save') current.retry = { ...current.retry, cleared: undefined };
    return [];
  };

  const ids = fewOf(cleared.map(({ id }) => id));
  const left = `A receiver that both topics reach may show ${ids} as ended, even if the fault lasts. Alerts offers Send again.`;
  return [{ left, commands: [], run }];
}
