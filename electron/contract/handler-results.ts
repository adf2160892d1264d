/** What became of an event at each of its handlers (rule D18). The host and the page share this, so that they agree. */
import type { DropReason } from '../../member/base/cores/observation.ts';
import type { AlertRecord, AlertStep } from './state.ts';
import { readDroppedNote, readHandlerNote } from './step-notes.ts';

export interface HandlerResult {
  readonly handler: string;
  /** `merged`: the event only repeated a level while the receiver was failing, so no change of level is lost. */
  readonly state: 'accepted' | 'retrying' | 'given-up' | 'merged';
  /** The members whose attempts the receiver accepted, once for each attempt. */
  readonly acceptedBy: readonly string[];
  /** When the receiver first accepted the event. Null if it hasn't. */
  readonly acceptedAt: number | null;
  readonly failures: number;
  /** The last error. Empty if there is none. */
  readonly error: string;
  /** Why the handler gave up. Null if it hasn't, or if the member is too old to say. */
  readonly reason: DropReason | null;
  /** Set if the members send the event's level again while it lasts. */
  readonly isForNow?: true;
}

export const dropReasonText: Readonly<Record<DropReason, string>> = {
  refused: 'the receiver refused it',
  expired: 'the time for retries ran out',
  superseded: 'a newer event of this alert is sent instead',
  merged: 'it only repeats a level that is already waiting',
  'queue-full': 'its queue was full',
  'handler-deleted': 'the handler was deleted',
};

/** When the step last happened. That is later than `at` if it stands for several failed attempts. */
export function lastTimeOf(step: AlertStep): number {
  return step.failures?.times.at(-1) ?? step.at;
}

/** The handlers that have reported on the event. Inline handlers count once per member, because each sends its own. */
export function handlerResults({
  steps,
  inline,
  deliveries,
}: Pick<AlertRecord, 'steps' | 'inline' | 'deliveries'>): readonly HandlerResult[] {
  const byHandler = new Map<string, AlertStep[]>();
  for (const step of steps) {
    if (step.did !== 'attempted' && step.did !== 'failed' && step.did !== 'gave-up') continue;
    const key = `${inline ? step.member : ''} ${readHandlerNote(step).handler}`;
    byHandler.set(key, [...(byHandler.get(key) ?? []), step]);
  }
  // A member that sends on its own does not wait for other owners, and reports no completion.
  const completeAt = inline ? 0 : (steps.findLast(completes)?.at ?? null);
  return Array.from(byHandler.values(), (own) => {
    const result = resultOf(own, completeAt);
    if (result.state !== 'given-up' || result.reason !== null) return result;
    // A member may have died before it reported its success, or have missed the answer. Then only the inbox knows.
    const unreported = deliveries.find(
      ({ member }) =>
        own.some((step) => step.member === member) &&
        !steps.some((step) => step.member === member && (step.did === 'attempted' || step.did === 'handled')),
    );
    return unreported === undefined ? result : { ...result, state: 'accepted', acceptedAt: unreported.at };
  });
}

export function isRetried(record: AlertRecord): boolean {
  if (record.outcome !== 'pending' && record.outcome !== 'inline') return false;
  return handlerResults(record).some(({ state }) => state === 'retrying');
}

/** Dropping a second publisher's copy says nothing about the event. */
function completes(step: AlertStep): boolean {
  return step.did === 'dropped'
    ? readDroppedNote(step).cause !== 'same-event'
    : step.did === 'handled' || step.did === 'told';
}

function resultOf(steps: readonly AlertStep[], completeAt: number | null): HandlerResult {
  const failed = steps.filter(({ did }) => did === 'failed').toSorted((a, b) => lastTimeOf(a) - lastTimeOf(b));
  const acceptedBy = steps.filter(({ did }) => did === 'attempted').map(({ member }) => member);
  const gaveUp = steps.findLast(({ did }) => did === 'gave-up');
  const last = failed.at(-1) ?? gaveUp;
  const reason = gaveUp?.reason ?? null;
  const state = (): HandlerResult['state'] => {
    if (acceptedBy.length > 0 || last === undefined) return 'accepted';
    if (gaveUp !== undefined) return reason === 'merged' ? 'merged' : 'given-up';
    // Even if this member makes no further attempt, another owner may.
    if (completeAt === null) return 'retrying';
    // A standalone member reports `handled` before its first attempt.
    return (last.failures?.retryAt ?? null) !== null && lastTimeOf(last) >= completeAt ? 'retrying' : 'given-up';
  };
  return {
    handler: steps.map((step) => readHandlerNote(step).handler)[0] ?? '',
    state: state(),
    acceptedBy,
    acceptedAt: steps.find(({ did }) => did === 'attempted')?.at ?? null,
    failures: failed.reduce((sum, { failures }) => sum + (failures?.count ?? 1), 0),
    error: last === undefined ? '' : readHandlerNote(last).detail,
    reason,
    ...(gaveUp?.isForNow && { isForNow: true }),
  };
}
