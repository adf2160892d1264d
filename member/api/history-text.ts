/** The history in words, for the command and the window. */
import { lengthText } from '../base/time/duration.ts';
import { forwardingKinds, personText, unconfirmedKinds } from '../base/alerts/history-words.ts';
import type { HandlerResult, HistoryAct, HistoryChange } from './history.ts';

/** Like `refused: status 400`. It names neither the handler, nor the time and the member. */
export function resultText({ kind, outcome, error, reason, 'held-by': heldBy, group }: HandlerResult): string {
  const details = (...parts: readonly (string | undefined)[]): string =>
    parts.filter((part) => part !== undefined && part !== '').join(': ');
  switch (outcome) {
    case 'accepted':
      if (group !== undefined) return groupText(group);
      if (unconfirmedKinds.has(kind)) return 'sent, without a confirmation';
      return forwardingKinds.has(kind) ? 'passed on to another topic' : outcome;
    case 'held':
      return heldBy === undefined ? 'held back' : details(`held back by ${holderText(heldBy)}`, heldBy.reason);
    case 'not-matched':
      return reason === undefined ? details('not matched', error) : `not sent, because ${reason}`;
    case 'given-up':
      return details(reason === undefined ? 'given up' : `given up, because ${reason}`, error);
    case 'waiting':
      return error === undefined ? 'waiting' : `failing, and still being tried: ${error}`;
    default:
      return details(outcome, error);
  }
}

/** Like `passed on to the group hosts:racks:rack=r1 (pager: accepted)`. */
function groupText({ id, message }: NonNullable<HandlerResult['group']>): string {
  const head = `passed on to the group ${id}`;
  if (message === undefined) return head;
  if (message === null) return `${head}, which has sent nothing about this change`;
  const results = message.handlers.map((result) => `${result.handler}: ${resultText(result)}`);
  return `${head} (${[...results, ...remarksOnOutcome(message.outcome)].join('; ')})`;
}

function remarksOnOutcome(outcome: HistoryChange['outcome']): readonly string[] {
  if (outcome === 'no-handler') return ['not sent, because the topic had no handler'];
  return outcome === 'unknown' ? ['no member that answered knows what each handler did with it'] : [];
}

function holderText({ kind, id, author, task }: NonNullable<HandlerResult['held-by']>): string {
  return kind === 'inhibitor' ? `the alert ${id} of the task ${task}` : `the ${kind} ${id} of ${author}`;
}

/** What the handlers' results leave unsaid. */
export function remarksOn({ outcome, repeats, 'held-repeats': held }: HistoryChange): readonly string[] {
  const times = (count: number): string => (count === 1 ? '1 repeat' : `${count} repeats`);
  return [
    ...remarksOnOutcome(outcome),
    ...(repeats > 0 ? [times(repeats)] : []),
    ...(held > 0 ? [`${times(held)} held back`] : []),
  ];
}

/** Like `after 12 min`, for a recovery. Empty for any other change. */
export function lastedText({ 'duration-ms': ms }: HistoryChange): string {
  return ms === undefined ? '' : `after ${lengthText(ms)}`;
}

/** Like `ada ended the silence af07c40ef749`. It does not name the alert, or what the silence matches. */
export function actText({ kind, login, author, subject, time, until }: HistoryAct): string {
  const seconds = until === undefined ? 0 : Math.round((Date.parse(until) - Date.parse(time)) / 1000);
  const phrases = {
    silenced: `made the silence ${subject}`,
    'silence-ended': `ended the silence ${subject}`,
    acknowledged: `acknowledged the alert${until === undefined ? '' : ` for ${lengthText(1000 * seconds)}`}`,
    'acknowledgement-ended': 'took the acknowledgement back',
    cleared: 'cleared the alert',
    'sent-again': `had the alert sent to ${subject} again`,
  } as const;
  return `${personText({ login, author }) || 'somebody'} ${phrases[kind]}`;
}
