/**
 * A pager knows an incident only by its alert's ID. If a rule moves to another topic, the OK in the old topic also ends
 * the incident that the new topic has opened there. Nobody can tell whether two handlers are one receiver, so the open
 * alert is always sent again after that OK.
 *
 * Sending again ignores a handler's `match`, so only the handlers that the history names get the alert.
 */
import type { ApiClient } from '../../../member/api/client.ts';
import { firingKey } from '../../../member/api/firing-account.ts';
import type { FiringAlert } from '../../../member/api/firing.ts';
import type { HandlerResult } from '../../../member/api/history.ts';
import { listFiring, sendAgain } from '../../../member/api/routes/alerts.ts';
import { listHandlers } from '../../../member/api/routes/topics.ts';
import { topicsFrom } from '../../../member/handlers/routes/routes.ts';
import { operands } from '../../contract/kapacitor-command.ts';
import { wiringFor } from '../routes/outlines.ts';
import { fetchLastChanges } from '../server/last-changes.ts';
import { failureCause } from '../server/read-failure.ts';
import { awaitDelivery, type Clock, type Undelivered } from './undelivered.ts';

interface AlertName {
  readonly topic: string;
  readonly id: string;
}

interface Resent {
  readonly sent: readonly AlertName[];
  /** Why some open alert may not have been sent again. */
  readonly failures: readonly string[];
}

/** An open alert in a new topic, and how far it has got. */
interface Resend {
  readonly api: ApiClient;
  readonly alert: FiringAlert;
  /** The handlers that have queued it again. */
  readonly sentTo: Set<string>;
  /** Why a receiver may lack it, as of the last round. */
  failures: readonly string[];
  /** True while a handler is sending it for the first time. If that lasts, it arrives after the OK anyway. */
  isOnItsWay: boolean;
}

/** A member refuses to repeat an alert until its owners have settled the last send, which takes up to two seconds. */
const mostRounds = 20;
const roundMs = 250;

const summarizingKinds: ReadonlySet<string> = new Set(['group', 'aggregate']);

/** Sends again the open alerts of these tasks that have the ID of a cleared one. Call it once the OKs are delivered. */
export async function resendMoved(
  apis: readonly ApiClient[],
  cleared: readonly AlertName[],
  tasks: ReadonlySet<string>,
  clock: Clock,
): Promise<Resent> {
  const { resends, unread } = await findResends(apis, cleared, tasks);

  let open = resends;
  for (let round = 0; round < mostRounds && open.length > 0; round++) {
    if (round > 0) await clock.wait(roundMs);

    for (const resend of open) await advance(resend);
    open = open.filter(({ failures, isOnItsWay }) => failures.length > 0 || isOnItsWay);
  }

  const queued = resends.filter(({ sentTo }) => sentTo.size > 0);
  const unaccepted = await findUnaccepted(apis, queued, clock);
  return {
    sent: queued.map(({ alert }) => alert),
    failures: [...new Set([...unread, ...open.flatMap(({ failures }) => failures), ...unaccepted])],
  };
}

/** A member answers as soon as it has queued a repeat. This waits for the receivers, and names those that lack theirs. */
async function findUnaccepted(apis: readonly ApiClient[], queued: readonly Resend[], clock: Clock): Promise<string[]> {
  const members = apis.map((api) => ({ api, handlers: [] }));
  const clearedTopics = new Set(queued.map(({ alert }) => alert.topic));
  const question = { leaving: [], clearedTopics, outlets: [], whyNeeded: () => null };
  const delivery = await awaitDelivery(members, question, clock);
  if (!delivery.ok) return [delivery.error];

  const waiting = delivery.value === 'hidden' ? [] : delivery.value.filter(({ state }) => state === 'waiting');
  const failures: string[] = [];
  for (const resend of queued) failures.push(...findWaiting(resend, waiting), ...(await findRefusals(resend)));
  return failures;
}

function findWaiting({ alert, sentTo }: Resend, waiting: readonly Undelivered[]): string[] {
  return waiting
    .filter(({ topic, handler }) => topic === alert.topic && sentTo.has(handler))
    .map(({ handler }) => `the handler ${handler} is still trying to send`);
}

async function findRefusals({ api, alert, sentTo }: Resend): Promise<string[]> {
  const changes = await fetchLastChanges(api, { topic: alert.topic, id: alert.id });
  if (!changes.ok) return [failureCause(changes.error)];

  return [...sentTo]
    .filter((handler) => changes.value.some(({ handlers }) => hasFailedLast(handlers, handler)))
    .map((handler) => `the receiver of ${handler} has not accepted ${alert.id}`);
}

function hasFailedLast(results: readonly HandlerResult[], handler: string): boolean {
  const outcome = results.findLast((result) => result.handler === handler)?.outcome;
  return outcome === 'refused' || outcome === 'given-up';
}

async function findResends(apis: readonly ApiClient[], cleared: readonly AlertName[], tasks: ReadonlySet<string>) {
  const clearedIds = new Set(cleared.map(({ id }) => id));
  const known = new Set(cleared.map(firingKey));
  const resends: Resend[] = [];
  const unread: string[] = [];

  for (const api of apis) {
    const firing = await api.send(listFiring);
    if (!firing.ok) unread.push(failureCause(firing.error));

    for (const alert of firing.ok ? firing.value.alerts : []) {
      if (!clearedIds.has(alert.id) || !tasks.has(alert.task ?? '') || known.has(firingKey(alert))) continue;

      // Each member has sent its own alert, so each must repeat it.
      if (alert.local !== true) known.add(firingKey(alert));
      resends.push({ api, alert, sentTo: new Set(), failures: [], isOnItsWay: false });
    }
  }
  return { resends, unread };
}

/** Sends the alert to each handler that has had it and has not had it again. */
async function advance(resend: Resend): Promise<void> {
  const { api, alert, sentTo } = resend;
  const { topic, id } = alert;

  const changes = await fetchLastChanges(api, { topic, id });
  if (!changes.ok || changes.value.length === 0) {
    resend.failures = [changes.ok ? `the history doesn't say who has had ${id}` : failureCause(changes.error)];
    return;
  }

  const raised = changes.value.filter(({ level }) => level !== 'OK');
  const accepted = raised.flatMap(({ handlers }) => handlers).filter(({ outcome }) => outcome === 'accepted');
  const endedBehind = await findEndedBehind(resend, accepted);
  const failures = [...endedBehind];
  if (raised.some(({ outcome }) => outcome === 'unknown')) failures.push(`it is unknown who has had ${id}`);

  for (const { handler, kind } of accepted) {
    const isDue = kind === 'publish' ? endedBehind.length > 0 : !summarizingKinds.has(kind);
    if (!isDue || sentTo.has(handler)) continue;

    const commands = [['send-again', ...operands(topic, id, handler)]];
    const answer = await api.send(sendAgain({ topic, id, handler }), { commands });
    if (answer.ok) sentTo.add(handler);
    else if (kind !== 'publish' && !isHeldBack.test(answer.error.message)) failures.push(failureCause(answer.error));
  }

  resend.failures = failures;
  resend.isOnItsWay = raised.some(({ outcome }) => outcome === 'waiting');
}

/** The alert has another level by now, which is sent when its silence ends. */
const isHeldBack = /is sent when that ends/;

/**
 * If the old topic feeds the same topic as a `publish` handler, its OK may have ended the alert there. An older
 * member can't pass it on again, so the result says what to do then.
 */
async function findEndedBehind({ api, alert }: Resend, accepted: readonly HandlerResult[]): Promise<string[]> {
  const publishers = new Set(accepted.filter(({ kind }) => kind === 'publish').map(({ handler }) => handler));
  if (publishers.size === 0) return [];

  const list = await api.send(listHandlers(alert.topic));
  if (!list.ok) return [failureCause(list.error)];
  const firing = await api.send(listFiring);
  if (!firing.ok) return [failureCause(firing.error)];

  const open = new Set(firing.value.alerts.map(firingKey));
  const handlers = list.value.handlers.filter(({ id }) => publishers.has(id));
  const wiring = wiringFor(handlers.map((handler) => ({ ...handler, topic: alert.topic, match: '' })));
  const fed = topicsFrom(alert.topic, wiring).slice(1);

  return fed
    .filter((topic) => !open.has(firingKey({ topic, id: alert.id })))
    .map((topic) => `${topic} shows ${alert.id} as ended; clear it in ${alert.topic}, so that it fires again`);
}
