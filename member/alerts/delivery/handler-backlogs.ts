/**
 * Reports what each handler has not delivered, so that nothing is delayed or given up silently (rule D18). It only
 * reads the queues. The API shows the result, and `backlogWarnings` turns it into the member's warnings.
 */
import type { Millis } from '../../base/time/deadline.ts';
import { formatGoDuration } from '../../base/time/duration.ts';
import { shownTopic } from '../../base/rules/script-topic.ts';
import { reasonInBrackets } from '../../health/warnings/refusal-reason.ts';
import { warning, type Warning } from '../../health/warnings/warning.ts';
import { feedOf } from '../model/script-topic.ts';
import { ageMs } from '../step/age.ts';
import type { StepState } from '../step/state.ts';
import type { HandlerQueue } from './delivery.ts';
import { allQueues, isReplacedQueue } from './handler-set.ts';
import { isAggregate } from './intervals.ts';
import type { DeliveryState } from './state.ts';

/** One handler's undelivered events and failures. */
export interface HandlerBacklog {
  /** The topic whose events it gets, as people see it. */
  readonly topic: string;
  /** Differs for a shared handler in a script, where it is `main:TASK:NODE`. With the handler's ID, it is unique. */
  readonly ownTopic: string;
  readonly handler: string;
  readonly kind: string;
  /** The events that the receiver has not accepted yet, whichever owner's turn it is. */
  readonly waiting: number;
  /** The event that has waited longest. Null if none waits. */
  readonly oldest: { readonly event: string; readonly ageMs: Millis } | null;
  /** True if events are waiting and this member's last attempt has failed. */
  readonly isFailing: boolean;
  /** Why an event that is still waiting has failed. */
  readonly waitingError: string | null;
  /** The last failed attempt for any event, even if it was delivered later. */
  readonly lastError: { readonly message: string; readonly atWallMs: number } | null;
  /** How many events this member has given up on since it started, and how long ago and why it last did. */
  readonly givenUp: { readonly count: number; readonly agoMs: Millis; readonly error: string | null };
  /** True if the members send that last event's level again by themselves (rule D18). */
  readonly isSentAgain: boolean;
}

/** A backlog is a warning after this time, even if no attempt has failed. */
const slowMs = 60_000;
/** How long a warning about events that were given up stays. */
const givenUpWarningMs = 3_600_000;
const mostWarnings = 10;

/**
 * Sorted by topic and ID. A handler is troubled if it has events waiting, or has had a failure. That is alarming unless
 * its address has been replaced.
 */
export function handlerBacklogs(
  state: DeliveryState,
  which: 'alarming' | 'troubled' | 'all' = 'troubled',
): readonly HandlerBacklog[] {
  const isTroubled = (queue: HandlerQueue): boolean =>
    (queue.size > 0 && waitingIn(queue) > 0) || queue.lastFailure !== null || queue.givenUp.count > 0;
  return allQueues(state, which === 'all' ? undefined : isTroubled)
    .filter((queue) => which !== 'alarming' || !isReplacedQueue(state, queue))
    .map((queue) => backlogOf(state, queue))
    .sort((a, b) => (a.topic === b.topic ? (a.handler < b.handler ? -1 : 1) : a.topic < b.topic ? -1 : 1));
}

/** The events of an `aggregate` handler are meant to wait. */
function waitingIn(queue: HandlerQueue): number {
  return isAggregate(queue) ? 0 : queue.size;
}

function backlogOf(state: StepState, queue: HandlerQueue): HandlerBacklog {
  const { spec, alertQueues, lastFailure, givenUp } = queue;
  let oldest: HandlerBacklog['oldest'] = null;
  let waitingError: string | null = null;

  for (const { deliveries } of isAggregate(queue) ? [] : alertQueues.values()) {
    const [first] = deliveries;
    if (first === undefined) continue;

    const age = ageMs(state, first.sinceWallMs);
    if (oldest === null || age > oldest.ageMs) oldest = { event: first.publication.event, ageMs: age };
    waitingError ??= first.failure?.message ?? null;
  }

  return {
    topic: shownTopic(feedOf(spec)),
    ownTopic: spec.topic,
    handler: spec.id,
    kind: spec.kind,
    waiting: waitingIn(queue),
    oldest,
    isFailing: waitingError !== null,
    waitingError,
    lastError: lastFailure,
    givenUp: { count: givenUp.count, agoMs: state.nowMs - givenUp.atMs, error: givenUp.error },
    isSentAgain: givenUp.isForNow,
  };
}

/** One warning for each handler that is behind, or has lately given up on an event. Only the first few have a text. */
export function backlogWarnings(backlogs: readonly HandlerBacklog[]): readonly Warning[] {
  const warnings = backlogs.flatMap((backlog) => {
    const { topic, handler, waiting, oldest, isFailing, lastError, givenUp, isSentAgain } = backlog;
    const loss = `has given up on ${events(givenUp.count)}${isSentAgain ? ' for now' : ''}`;
    const problems: string[] = [];
    if (oldest !== null && (isFailing || oldest.ageMs >= slowMs)) {
      const age = formatGoDuration(BigInt(Math.round(oldest.ageMs / 1_000)) * 1_000_000_000n);
      problems.push(`has ${events(waiting)} waiting (the oldest, ${JSON.stringify(oldest.event)}, for ${age})`);
    }

    const code = problems.length > 0 ? 'handler-behind' : 'handler-gave-up';
    if (givenUp.count > 0 && givenUp.agoMs < givenUpWarningMs) problems.push(loss);
    if (problems.length === 0) return [];

    const cause = (isFailing ? lastError?.message : givenUp.error) ?? null;
    const error = cause === null ? '' : `; last error: ${cause}`;
    const text = `handler ${JSON.stringify(handler)} of topic ${JSON.stringify(topic)} ${problems.join(' and ')}${error}`;

    const trouble =
      code === 'handler-behind' ? `${isFailing ? 'is retrying' : 'still holds'} ${events(waiting)}` : loss;

    const summary = `the handler ${handler} of ${topic} ${trouble}${reasonInBrackets(cause)}`;
    return [{ ...warning(code, [`${topic}/${handler}`], summary), text }];
  });
  if (warnings.length <= mostWarnings + 1) return warnings;

  const rest = `${warnings.length - mostWarnings} more handlers have problems; GET /kapacitor/v1/cluster/topics lists them`;
  return warnings.map((one, index) =>
    index < mostWarnings ? one : { ...one, text: index === mostWarnings ? rest : '' },
  );
}

function events(count: number): string {
  return count === 1 ? '1 event' : `${count} events`;
}
