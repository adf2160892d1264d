/** The rules of the status sentence (story.ts) that say what has become of alerts. */
import { handlerResults, isRetried } from '../../../electron/contract/handler-results.ts';
import { inboxSentence } from '../../../electron/contract/inbox-faults.ts';
import type { AlertRecord, HostState } from '../../../electron/contract/state.ts';
import { hasFailed, isUndelivered, timesDelivered } from './alerts.ts';
import { justMs } from './deliveries.ts';
import { isCorrection, sameEvents, sentRecords } from './event-counts.ts';
import { backlogOf, inboxFaults } from './inbox.ts';
import { memberOf, nameOf } from './names.ts';
import { dropReasonText, lateHandler } from './retries.ts';
import { strong, wrong, type Story, type StoryPart } from './story-parts.ts';
import { isActive, isTakeover, shortEvent } from './topics.ts';
import { counted, measured, timesWord } from './words.ts';

interface Moment {
  readonly host: HostState;
  readonly now: number;
}

/** A takeover stays in the status sentence for ten seconds, even if the owner it replaced is still suspect or dead. */
export function takenOver({ host, now }: Moment): Story | null {
  const since = now - justMs;
  const taken = host.alerts.find(
    (alert) => isActive(alert, since) && alert.steps.some((step) => isTakeover(step) && step.at > since),
  );
  const by = memberOf(host.members, taken?.steps.findLast(isTakeover)?.member ?? '');
  if (taken === undefined || by?.process !== 'running' || isCorrection(taken)) return null;
  const head = strong(`${by.name} has taken over.`);
  const event = shortEvent(taken.event);
  const calm = (...parts: readonly StoryPart[]): Story => ({
    tone: 'calm',
    glyph: 'took-over',
    parts: [head, ...parts],
  });
  if (isRetried(taken)) return wrong('took-over', [head, ` ${event} has not got through yet, and is being retried.`]);
  if (hasFailed(taken)) return wrong('took-over', [head, ` A handler gave up on ${event}.`]);
  if (taken.outcome === 'pending') return calm(` It is delivering ${event}.`);
  const records = recordsOf(host, taken);
  if (taken.outcome === 'duplicate' || sentRecords(records) > 1)
    return wrong('took-over', [head, ` ${event} was delivered ${timesWord(timesSent(records))}.`]);
  // In the end, there may have been nothing to send, or another owner may have got through first.
  const senders = sendersOf(host, taken);
  if (taken.outcome !== 'once' || (senders.length > 0 && !senders.includes(by.name))) return null;
  if (lateHandler(taken) !== undefined) return calm(` ${event} got through after failed attempts.`);
  const after = taken.latencyMs === null ? [] : [', ', strong(measured(taken.latencyMs)), ' after the event'];
  return calm(` It delivered ${event} once`, ...after, '.');
}

/** All records that stand for the same event as this one. */
function recordsOf({ alerts }: HostState, alert: AlertRecord): readonly AlertRecord[] {
  return sameEvents(alerts.filter(({ event }) => event === alert.event)).find((all) => all.includes(alert)) ?? [alert];
}

function timesSent(records: readonly AlertRecord[]): number {
  const arrived = records.reduce((sum, { deliveries }) => sum + deliveries.length, 0);
  if (records.length > 1 && arrived > 0) return arrived;
  return records
    .filter(({ outcome }) => outcome === 'inline' || outcome === 'once' || outcome === 'duplicate')
    .reduce((sum, record) => sum + timesDelivered(record), 0);
}

function sendersOf({ members }: HostState, alert: AlertRecord): readonly string[] {
  const reported = handlerResults(alert).flatMap(({ acceptedBy }) => acceptedBy);
  return [...alert.deliveries.flatMap(({ member }) => member ?? []), ...reported].map((member) =>
    nameOf(members, member),
  );
}

/** Describes an inbox that the user has broken, and alerts that have not got through. */
export function receiverFails({ host, now }: Moment): Story | null {
  const faults = inboxFaults(host).map((fault) => inboxSentence(fault, fault.member));
  const backlog = backlogOf(host, now);
  const head = faults.length === 0 ? [] : [strong(faults.join(' ')), ' '];
  const [oldest] = backlog?.alerts ?? [];
  if (backlog === null || oldest === undefined)
    return head.length === 0 ? null : wrong('undelivered', [...head, 'No alert is waiting.']);
  const { alerts, failures, error } = backlog;
  // The app may have seen only some of a remote cluster's events, and several of them can belong to one firing alert.
  const many =
    oldest.isRemote === true ? `At least ${counted(alerts.length, 'event')}` : counted(alerts.length, 'alert');
  const which = alerts.length === 1 ? `${oldest.level} ${oldest.event}` : many;
  const [has, is] = alerts.length === 1 ? ['has', 'is'] : ['have', 'are'];
  if (failures === 0) return wrong('undelivered', [...head, strong(which), ` ${is} still waiting to be sent.`]);
  const why = faults.length === 0 ? ` Last error: ${withoutFullStop(error)}.` : '';
  return wrong('undelivered', [...head, strong(which), ` ${has} not got through, and ${is} being retried.${why}`]);
}

/** A sentence about one finished alert. `head` leads up to its name. */
export function alertOutcome(host: HostState, alert: AlertRecord, head: string): Story {
  const parts = [head, strong(`${alert.level} ${alert.event}`), ...outcomeParts(host, alert)];
  return isUndelivered(alert) || hasFailed(alert)
    ? wrong('undelivered', parts)
    : { tone: 'calm', glyph: 'alive', parts };
}

function outcomeParts(host: HostState, alert: AlertRecord): readonly StoryPart[] {
  if (isUndelivered(alert)) return [`, was not delivered: ${failureReason(host, alert)}.`];
  if (hasFailed(alert)) return [`, was given up by a handler: ${failureReason(host, alert)}.`];
  if (alert.isRemote === true) return [alert.outcome === 'unknown' ? ', has an unknown outcome.' : ', was handled.'];
  if (alert.outcome === 'unchanged') return [', changed nothing, so it was not sent.'];
  if (isCorrection(alert)) return [', was sent again, because an older level may have arrived after it.'];
  const records = recordsOf(host, alert);
  const times = timesSent(records);
  if (sentRecords(records) > 1) return [`, was delivered ${timesWord(times)}: members raised it more than once.`];
  if (alert.outcome === 'inline')
    return [times === 0 ? ', is handled inline.' : `, was sent ${timesWord(times)}, inline, once per member.`];
  if (alert.outcome === 'duplicate')
    return [`, was delivered ${timesWord(times)}${alert.cause === null ? '' : `: ${alert.cause}`}.`];
  if (lateHandler(alert) !== undefined) return [', got through after failed attempts.'];
  const by = alert.deliveries[0]?.member ?? null;
  const who: readonly StoryPart[] = by === null ? [] : [', by ', strong(nameOf(host.members, by))];
  return [', was handled once', ...who, alert.latencyMs === null ? '.' : `, in ${measured(alert.latencyMs)}.`];
}

function failureReason({ topics }: HostState, alert: AlertRecord): string {
  if (alert.outcome === 'lost') return 'no owner handled it';
  if (alert.outcome === 'unsent') {
    const hasHandlers = topics.some(({ topic, handlers }) => topic === alert.topic && handlers > 0);
    return hasHandlers ? `no handler of ${alert.topic} sent it` : `${alert.topic} has no handlers`;
  }
  const { error = '', reason = null } = handlerResults(alert).find(({ state }) => state === 'given-up') ?? {};
  if (error !== '') return withoutFullStop(error);
  return reason === null ? 'the reason is unknown' : dropReasonText[reason];
}

function withoutFullStop(text: string): string {
  return text.replace(/[.\s]+$/, '');
}
