/** UI text for failed attempts, retries, and events that a handler gave up on (rule D18). */
import {
  dropReasonText,
  handlerResults,
  lastTimeOf,
  type HandlerResult,
} from '../../../electron/contract/handler-results.ts';
import type { AlertRecord, AlertStep } from '../../../electron/contract/state.ts';
import { readHandlerNote } from '../../../electron/contract/step-notes.ts';
import { counted, duration, figure } from './words.ts';
import { startOf } from '../../../electron/contract/alert-times.ts';

export { dropReasonText };

const timesText = (count: number): string => (count === 1 ? 'once' : `${figure(count)} times`);

const gaveUp = ({ isForNow }: Pick<AlertStep, 'isForNow'>): string => (isForNow ? 'gave up for now' : 'gave up');

/** A sentence for each handler that did not deliver the event at its first attempt. Empty if there is none. */
export function retrySentences(alert: AlertRecord): string {
  return [...new Set(handlerResults(alert).flatMap((result) => resultSentence(result, startOf(alert))))].join(' ');
}

function resultSentence(result: HandlerResult, start: number): readonly string[] {
  const { handler, state, acceptedAt, failures, error, reason } = result;
  const lastError = error === '' ? '' : ` Last error: ${error.replace(/(?<![.\s])[.\s]+$/, '')}.`;
  const attempts = failures === 0 ? '' : ` after ${counted(failures, 'failed attempt')}`;
  if (acceptedAt !== null)
    return failures === 0 ? [] : [`Handler ${handler} got through${attempts}, ${duration(acceptedAt - start)} late.`];
  if (state === 'retrying')
    return [`Handler ${handler} has failed ${timesText(failures)} and will be retried.${lastError}`];
  const cause = reason === null ? '' : `: ${dropReasonText[reason]}`;
  return [`Handler ${handler} ${gaveUp(result)}${attempts}${cause}.${lastError}`];
}

/** A handler that delivered the event only after failures. The first delivery then says little about the delay. */
export function lateHandler(alert: AlertRecord): HandlerResult | undefined {
  return handlerResults(alert).find(({ state, failures }) => state === 'accepted' && failures > 0);
}

/** The table row for a member's failed attempts with one handler. */
export function failureText(step: AlertStep): string {
  const { handler, detail } = readHandlerNote(step);
  const count = step.failures?.count ?? 1;
  const times = count === 1 ? '' : ` ${timesText(count)} in ${duration(lastTimeOf(step) - step.at)}`;
  return `Handler ${handler} failed${times}: ${detail}`;
}

export function gaveUpText(step: AlertStep): string {
  return `Handler ${readHandlerNote(step).handler} ${gaveUp(step)}: ${dropReasonText[step.reason ?? 'refused']}`;
}
