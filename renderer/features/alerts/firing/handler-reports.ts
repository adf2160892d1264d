/** What each handler has done with a firing alert's current level. The members' state wins over their events. */
import { handlerResults, type HandlerResult } from '../../../../electron/contract/handler-results.ts';
import type { AlertRecord } from '../../../../electron/contract/state.ts';
import type { HandlerSpec } from '../../../../member/alerts/event.ts';
import type { Firing } from '../../../shared/alerts/firing.ts';
import { contextOf, matcherOf } from '../../../shared/alerts/handler-match.ts';
import { dropReasonText } from '../../../state/selectors/retries.ts';
import { capital, coarseAge, dayAndTime, listed, timesWord } from '../../../state/selectors/words.ts';
import { isCurrent } from './level-history.ts';

interface Outcome {
  readonly state: 'delivered' | 'failing' | 'unmatched' | 'unknown';
  readonly text: string;
  readonly error?: string;
  readonly note?: string;
}

interface HandlerReport extends Outcome {
  readonly id: string;
  /** Empty if the topic doesn't list the handler, as with one in a script. */
  readonly kind: string;
}

const unknown: Outcome = { state: 'unknown', text: 'unknown' };

/** Failing handlers come first. `events` are those of this alert, oldest first. */
export function handlerReports(
  alert: Firing,
  handlers: readonly HandlerSpec[],
  events: readonly AlertRecord[],
  now: number,
): readonly HandlerReport[] {
  const { failure, member } = alert;
  const current = events.slice(events.findLastIndex((event) => !isCurrent(event, alert)) + 1);
  const results = current.flatMap(handlerResults).filter(({ state }) => state !== 'merged');
  const ids = new Set([...handlers.map(({ id }) => id), ...results.map(({ handler }) => handler)]);
  if (failure !== undefined) ids.add(failure.handler);
  return Array.from(ids, (id): HandlerReport => {
    const { kind = '', match = '' } = handlers.find((handler) => handler.id === id) ?? {};
    if (failure?.handler === id) {
      const text = `retrying for ${coarseAge(now - Date.parse(failure.since))}`;
      const note = `${member} has tried ${timesWord(failure.attempts)}.`;
      return { id, kind, state: 'failing', text, error: failure.error, note };
    }
    const result = results.findLast(({ handler }) => handler === id);
    if (result !== undefined) return { id, kind, ...outcomeOf(result, kind, alert, now) };
    return {
      id,
      kind,
      ...(excludes(match, current.at(-1)) ? { state: 'unmatched', text: 'does not match' } : unknown),
    };
  }).sort((a, b) => Number(b.state === 'failing') - Number(a.state === 'failing'));
}

function outcomeOf(
  { acceptedAt, acceptedBy, reason, error }: HandlerResult,
  kind: string,
  alert: Firing,
  now: number,
): Outcome {
  if (acceptedAt !== null) {
    const verb = ['publish', 'aggregate', 'group'].includes(kind) ? 'passed on' : 'delivered';
    const sent = { state: 'delivered', text: `${verb} at ${dayAndTime(acceptedAt, now)}` } as const;
    // Each member sends a local alert for itself, and this is the result of only one.
    return alert.local === true ? sent : { ...sent, note: `Sent by ${listed([...new Set(acceptedBy)])}.` };
  }
  if (reason !== null) return { state: 'failing', text: 'gave up', error, note: `${capital(dropReasonText[reason])}.` };
  // The members name only the first handler that fails, and the app may have missed a later attempt of another one.
  return alert.delivery === 'failing' ? { state: 'failing', text: 'an attempt failed', error } : unknown;
}

/** False if the answer depends on what members don't report: the event's fields, or whether its level has changed. */
function excludes(match: string, event: AlertRecord | undefined): boolean {
  const matcher = matcherOf(match);
  return [true, false].every((changed) => {
    const context = event === undefined ? null : contextOf(event, changed);
    const result = matcher.ok && context !== null ? matcher.value(context) : undefined;
    return result?.ok === true && !result.value;
  });
}
