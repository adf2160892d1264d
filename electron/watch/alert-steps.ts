/** Turns the members' observations about one event into the steps of its record. */
import { preciseText } from '../../member/base/time/duration.ts';
import type { EventRef, StampedObservation } from '../../member/base/cores/observation.ts';
import type { AlertStep } from '../contract/state.ts';
import {
  askingNote,
  droppedNote,
  handlerNote,
  publishedNote,
  readHandlerNote,
  toldNote,
} from '../contract/step-notes.ts';

export type EventObservation = Extract<StampedObservation, EventRef>;

const stepLimit = 200;
const failureTimesLimit = 20;

/**
 * Inserts a step in the order of time. A day of retries makes thousands of attempts, so a member's failures with one
 * handler share a step.
 */
export function addStep(steps: AlertStep[], step: AlertStep): void {
  const isSame = (other: AlertStep): boolean =>
    other.did === step.did &&
    other.member === step.member &&
    (step.did === 'asking' || readHandlerNote(other).handler === readHandlerNote(step).handler);

  // A stream that is opened again repeats the member's past.
  const isRepeated = (other: AlertStep): boolean =>
    other.failures === undefined
      ? other.at === step.at && other.note === step.note
      : step.at <= (other.failures.times.at(-1) ?? 0);
  if (steps.some((other) => isSame(other) && isRepeated(other))) return;

  // While a receiver is down, the owners ask each other again after every delay.
  if (step.did === 'asking' && steps.some(isSame)) return;

  const earlier = step.failures === undefined ? undefined : steps.find(isSame);
  if (earlier !== undefined && step.failures !== undefined) {
    const { count, times } = earlier.failures ?? { count: 1, times: [earlier.at] };
    const failures = { ...step.failures, count: count + 1, times: [...times, step.at].slice(-failureTimesLimit) };
    steps[steps.indexOf(earlier)] = { ...step, at: earlier.at, failures };
    return;
  }

  if (steps.length >= stepLimit) return;
  const position = steps.findLastIndex(({ at }) => at <= step.at) + 1;
  steps.splice(position, 0, step);
}

const askReasons = {
  'stale-copy': 'its copy was old',
  stalled: 'it had stalled',
  'not-synced': 'it had not synced since it started',
  'newer-owner': 'it had only just become an owner',
} as const;

/** Converts an observation to a step in the alert's record. Returns null for observations that are not shown there. */
export function stepOf(observation: EventObservation, nameOf: (id: string) => string): AlertStep | null {
  const step = (did: AlertStep['did'], note: string, rank: number | null = null): AlertStep => ({
    at: observation.at,
    member: nameOf(observation.observer),
    rank,
    did,
    note,
  });
  const names = (ids: readonly string[]): string => ids.map(nameOf).join(', ');

  switch (observation.kind) {
    case 'published': {
      const rank = observation.owners.indexOf(observation.observer);
      return step('published', publishedNote(observation.owners.map(nameOf)), rank < 0 ? null : rank);
    }
    case 'publication-received':
      return step('received', `from ${nameOf(observation.from)}`, observation.rank);
    case 'owner-waiting':
      return { ...step('waiting', preciseText(observation.waitMs), observation.rank), waitMs: observation.waitMs };
    case 'owner-asking':
      return step('asking', askingNote(names(observation.of), askReasons[observation.reason]), observation.rank);
    case 'owner-took-over': {
      const { waitedMs, rank, unable = [] } = observation;
      const silent = observation.silent.length === 0 ? '' : `, ${names(observation.silent)} silent`;
      const note = `after ${preciseText(waitedMs)}${silent}`;
      if (unable.length === 0) return step('took-over', note, rank);
      return {
        ...step('took-over', `${note}, ${names(unable)} did not get through`, rank),
        unable: unable.map(nameOf),
      };
    }
    case 'handled':
      return step('handled', preciseText(observation.latencyMs), observation.rank);
    case 'handler-attempt': {
      const { error, handler, handlerKind, durationMs, retryInMs, at } = observation;
      const note = handlerNote(handler, handlerKind, error ?? preciseText(durationMs));
      if (error === null) return step('attempted', note);
      const retryAt = retryInMs === undefined ? null : at + retryInMs;
      return { ...step('failed', note), failures: { count: 1, times: [at], retryAt } };
    }
    case 'delivery-dropped': {
      const { handler, handlerKind, error, reason, isForNow } = observation;
      const note = handlerNote(handler, handlerKind, error ?? '');
      return { ...step('gave-up', note), reason, ...(isForNow && { isForNow }) };
    }
    case 'change-missed':
    case 'delivered-twice':
      return null;
    case 'completion-received':
      return step('told', toldNote(nameOf(observation.by)));
    case 'duplicate-dropped':
      return step('dropped', droppedNote(nameOf(observation.from), observation.reason));
    case 'inline-handled':
      return step('inline', observation.task);
    case 'inhibited':
      return step('inhibited', observation.task);
    case 'held':
      return { ...step('inhibited', observation.task), hold: { by: observation.by, reason: observation.reason } };
  }
}
