/**
 * A pager knows an incident only by its alert's ID. If a rule moves to another topic, the OK in the old topic also ends
 * the incident that the new topic has opened there. Nobody can tell whether two handlers are one receiver, so the open
 * alert is always sent again after that OK.
 */
import type { ApiClient } from '../../../member/api/client.ts';
import { firingKey } from '../../../member/api/firing-account.ts';
import type { FiringAlert } from '../../../member/api/firing.ts';
import { listFiring, sendAgain } from '../../../member/api/routes/alerts.ts';
import { listHandlers } from '../../../member/api/routes/topics.ts';
import { levelsOfMatch } from '../../../member/handlers/routes/routes.ts';
import { operands } from '../../contract/kapacitor-command.ts';
import { failureCause } from '../server/read-failure.ts';

interface AlertName {
  readonly topic: string;
  readonly id: string;
}

interface Resent {
  readonly sent: readonly AlertName[];
  /** Why some open alert may not have been sent again. */
  readonly failures: readonly string[];
}

const forwardingKinds: readonly string[] = ['publish', 'group', 'aggregate'];

/** Sends again the open alerts of these tasks that have the ID of a cleared one. Call it once the OKs are delivered. */
export async function resendMoved(
  apis: readonly ApiClient[],
  cleared: readonly AlertName[],
  tasks: ReadonlySet<string>,
): Promise<Resent> {
  const clearedIds = new Set(cleared.map(({ id }) => id));
  const done = new Set(cleared.map(firingKey));
  const sent: AlertName[] = [];
  const failures: string[] = [];

  for (const api of apis) {
    const firing = await api.send(listFiring);
    if (!firing.ok) failures.push(failureCause(firing.error));

    for (const alert of firing.ok ? firing.value.alerts : []) {
      if (!clearedIds.has(alert.id) || !tasks.has(alert.task ?? '') || done.has(firingKey(alert))) continue;
      done.add(firingKey(alert));

      const failure = await resend(api, alert);
      if (failure === null) sent.push(alert);
      else failures.push(failure);
    }
  }
  return { sent, failures: [...new Set(failures)] };
}

/** Returns why a handler may lack the alert, or null. */
async function resend(api: ApiClient, { topic, id, task, level }: FiringAlert): Promise<string | null> {
  const list = await api.send(listHandlers(topic));
  if (!list.ok) return failureCause(list.error);

  let failure: string | null = null;
  for (const { id: handler, kind, match } of list.value.handlers) {
    // The topics that a handler feeds list the alert themselves.
    if (forwardingKinds.includes(kind) || !levelsOfMatch(match, task).includes(level)) continue;

    const commands = [['send-again', ...operands(topic, id, handler)]];
    const answer = await api.send(sendAgain({ topic, id, handler }), { commands });
    if (!answer.ok && !isStillToCome.test(answer.error.message)) failure ??= failureCause(answer.error);
  }
  return failure;
}

/** A member refuses to repeat an alert that the handler has yet to send. That one arrives after the OK anyway. */
const isStillToCome = /is still trying to send this alert|is sent when that ends/;
