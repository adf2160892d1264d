/** If the members' history can't be read, the events that the app has seen stand in for it. */
import { handlerResults } from '../../../../electron/contract/handler-results.ts';
import type { AlertRecord } from '../../../../electron/contract/state.ts';
import type { Firing } from '../../../../member/api/firing-account.ts';
import type { HandlerSpec } from '../../../../member/alerts/model/event.ts';
import type { HandlerResult } from '../../../../member/api/history.ts';
import { contextOf, matcherOf } from '../../../shared/alerts/handler-match.ts';
import { dropReasonText } from '../../../state/selectors/retries.ts';
import type { Change } from './level-spans.ts';

/** Oldest first. A repeat is listed as a change to the same level. */
export function seenChanges(
  all: readonly AlertRecord[],
  { topic, id }: Firing,
  handlers: readonly HandlerSpec[],
): readonly Change[] {
  const events = all
    .filter((one) => one.topic === topic && one.event === id)
    .reverse()
    .sort((a, b) => a.at - b.at);
  return events.map((event, index) => {
    const [before, time] = [events[index - 1], new Date(event.at).toISOString()];
    const previous = before !== undefined && follows(before, event) ? before.level : null;
    const left = handlers
      .filter(({ match }) => excludes(match, event))
      .map(({ id: handler, kind }) => ({ handler, kind, outcome: 'not-matched' as const, time, member: '' }));
    const results = [...left, ...resultsOf(event, handlers)];
    return { level: event.level, 'previous-level': previous, time, 'event-time': time, handlers: results };
  });
}

/** An event says when its alert left OK. If that doesn't fit the event before it, the app has missed a change. */
function follows(before: AlertRecord, { at, facts }: AlertRecord): boolean {
  if (facts === null) return true;
  const durationMs = Math.ceil(Number(facts.duration) / 1e6);
  return before.level === 'OK' ? durationMs === 0 : at - durationMs <= before.at;
}

function resultsOf(event: AlertRecord, handlers: readonly HandlerSpec[]): readonly HandlerResult[] {
  const end =
    event.steps.findLast(({ did }) => did === 'gave-up') ?? event.steps.findLast(({ did }) => did === 'failed');
  return handlerResults(event).flatMap(({ handler, state, acceptedAt, acceptedBy, reason, error }): HandlerResult[] => {
    const [at, member] = acceptedAt === null ? [end?.at, end?.member] : [acceptedAt, acceptedBy[0]];
    if (at === undefined || member === undefined || state === 'merged') return [];
    const kind = handlers.find(({ id }) => id === handler)?.kind ?? '';
    const result = { handler, kind, member, time: new Date(at).toISOString() };
    if (acceptedAt !== null) return [{ ...result, outcome: 'accepted' }];
    // The app may have missed a later attempt.
    if (reason === null) return [{ ...result, outcome: 'unknown', error }];
    return [{ ...result, outcome: reason === 'refused' ? reason : 'given-up', error, reason: dropReasonText[reason] }];
  });
}

/** False if the answer depends on what members don't report: the event's fields, or whether its level has changed. */
function excludes(match: string, event: AlertRecord): boolean {
  const matcher = matcherOf(match);
  return [true, false].every((changed) => {
    const context = contextOf(event, changed);
    const result = matcher.ok && context !== null ? matcher.value(context) : undefined;
    return result?.ok === true && !result.value;
  });
}
