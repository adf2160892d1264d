/** How the entries of the history are shown. The sentences are those of `kapacitor history`. */
import { BellOff, Check, CircleHelp, CircleX, Hourglass, Minus, UserX, type LucideIcon } from 'lucide-react';
import { publishedAt, startOf } from '../../../../electron/contract/alert-times.ts';
import { handlerResults } from '../../../../electron/contract/handler-results.ts';
import type { AlertRecord } from '../../../../electron/contract/state.ts';
import { lastResults } from '../../../../member/alerts/model/notes.ts';
import { tagTermsOf } from '../../../../member/alerts/matchers/tag-terms.ts';
import { remarksOn, resultText } from '../../../../member/api/history-text.ts';
import type { HandlerResult, HistoryAct, HistoryChange, HistoryEntry } from '../../../../member/api/history.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import {
  forwardingKinds,
  historyOutcomes,
  unconfirmedKinds,
  type HistoryOutcome,
} from '../../../../member/base/alerts/history-words.ts';
import { capital, counted, dayAndTime, duration } from '../../../state/selectors/words.ts';

const bad = 'font-[550] text-dead';

export const outcomeLooks: Readonly<Record<HistoryOutcome, { name: string; icon: LucideIcon; ink: string }>> = {
  refused: { name: 'Refused', icon: CircleX, ink: bad },
  'given-up': { name: 'Given up', icon: CircleX, ink: bad },
  waiting: { name: 'Waiting', icon: Hourglass, ink: 'text-suspect' },
  unknown: { name: 'Unknown', icon: CircleHelp, ink: 'text-ink-2' },
  held: { name: 'Held back', icon: BellOff, ink: 'text-ink-1' },
  accepted: { name: 'Accepted', icon: Check, ink: 'text-ink-2' },
  'not-matched': { name: 'Not matched', icon: Minus, ink: 'text-ink-2' },
  'no-handler': { name: 'No handler', icon: UserX, ink: 'text-suspect' },
};

/** All that became of a change in one line, worst first. Handlers that fared alike are named together. */
export function changeSummary(change: HistoryChange): string {
  const rank = ({ outcome }: HandlerResult): number => historyOutcomes.indexOf(outcome);
  const results = lastResults({ results: change.handlers }).toSorted((a, b) => rank(a) - rank(b));
  const parts = Array.from(
    grouped(results, resultText),
    ([text, own]) => `${own.map(({ handler }) => handler).join(', ')}: ${text}`,
  );
  return [...remarksOn({ ...change, repeats: 0, 'held-repeats': 0 }).map(capital), ...parts].join(' · ');
}

/** A delivery that takes this long is called late. */
const lateMs = 5_000;

/**
 * Like `1 min 40 s late, after 15 failed attempts`. Null if the receivers got the change at once, or not at all. The members
 * record only when it was accepted, so the attempts are known only if the window has a `trace`.
 */
export function latenessOf(change: HistoryChange | null, trace: AlertRecord | null): string | null {
  const seen = trace === null ? [] : handlerResults(trace).filter(({ acceptedAt }) => acceptedAt !== null);
  if (trace !== null && seen.length > 0) {
    const at = Math.max(...seen.map(({ acceptedAt }) => acceptedAt ?? 0));
    const failures = seen.reduce((sum, result) => sum + result.failures, 0);
    const late = `${duration(at - startOf(trace))} late`;
    if (failures > 0) return `${late}, after ${counted(failures, 'failed attempt')}`;
    return at - publishedAt(trace) >= lateMs ? late : null;
  }
  if (change === null) return null;
  // A handler that has also accepted a repeat had the change at its first result.
  const accepted = grouped(
    change.handlers.filter(({ outcome }) => outcome === 'accepted'),
    ({ handler }) => handler,
  );
  const times = Array.from(accepted.values(), (own) => Math.min(...own.map(({ time }) => Date.parse(time))));
  const ms = Math.max(...times) - Date.parse(change.time);
  return ms >= lateMs ? `${duration(ms)} late` : null;
}

export const isAboutSilence = ({ kind }: HistoryEntry): boolean => kind === 'silenced' || kind === 'silence-ended';

/** The alert's ID, or what the silence matches. */
export function actSubject(act: HistoryAct): string {
  if (!isAboutSilence(act)) return act.id;
  const fields = (['topic', 'id', 'task'] as const).flatMap((name) => (act[name] ? [`${name}:${act[name]}`] : []));
  return [...fields, ...tagTermsOf(act).map((term) => term.join(''))].join(' ');
}

export const hasGivenUp = ({ outcome }: Pick<HandlerResult, 'outcome'>): boolean =>
  outcome === 'refused' || outcome === 'given-up';

/** What follows a refusal, by its obstacle (rule D18). */
const afterRefusal = {
  address: 'Members try again while this level lasts.',
  login: 'Members send a lasting level again once the login is corrected.',
  request: 'Members send a lasting level again once the handler or its service is changed.',
  none: 'Members don’t send it again by themselves.',
} as const;

/** One result in the details of an alert: a few words, and the sentences below them. `member` is the one that it names. */
export function resultWords(result: HandlerResult, member: string, now: number): { text: string; note: string } {
  const { outcome, kind, time, error, reason } = result;
  const at = dayAndTime(Date.parse(time), now);
  // The error has a box of its own.
  const why = `${capital(resultText({ ...result, error: undefined })).replace(/\.$/, '')}.`;
  switch (outcome) {
    case 'accepted':
      if (unconfirmedKinds.has(kind))
        return { text: `sent at ${at}`, note: `Sent by ${member}. This kind of receiver doesn’t confirm.` };
      return forwardingKinds.has(kind)
        ? { text: `passed on at ${at}`, note: result.group === undefined ? 'Look at the topic that it feeds.' : why }
        : { text: `delivered at ${at}`, note: `Sent by ${member}.` };
    case 'refused':
      return { text: `refused at ${at}`, note: `Tried by ${member}. ${afterRefusal[result.obstacle ?? 'none']}` };
    case 'given-up':
      return { text: `given up at ${at}`, note: `${reason === undefined ? '' : `${why} `}It was queued on ${member}.` };
    case 'waiting':
      return { text: error === undefined ? 'being sent' : 'still trying', note: `It is queued on ${member}.` };
    case 'not-matched':
      return reason === undefined ? { text: 'not matched', note: '' } : { text: 'not sent', note: why };
    default:
      return { text: outcomeLooks[outcome].name.toLowerCase(), note: (result['held-by'] ?? reason) ? why : '' };
  }
}
