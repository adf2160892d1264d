/** Judges one incident by what the inbox has got, so that any real repair passes. Has no side effects. */
import { lengthText } from '../../../member/base/duration.ts';
import { grouped } from '../../../member/base/grouped.ts';
import type { InboxDelivery } from '../../contract/inbox.ts';
import { hosts } from '../../contract/sample-data.ts';

export type Message = Pick<
  InboxDelivery,
  'at' | 'eventAt' | 'event' | 'message' | 'level' | 'member' | 'kind' | 'url' | 'to'
>;

export interface Round {
  readonly host: string;
  readonly raisedAt: number;
  readonly withinMs: number;
  /** A URL or a kind of handler. Without it, any receiver but a log file counts. */
  readonly receiver?: string | undefined;
  /** If true, all receivers count as one, and log files are among them. */
  readonly countsTogether?: boolean;
}

/** A point's time is rounded down to its second. */
const roundingMs = 1_000;

/** The student chooses the alert's ID, so a message to the receiver counts unless it is older or names only other hosts. */
export function messagesOf(
  { host, raisedAt, receiver, countsTogether }: Round,
  inbox: readonly Message[],
): readonly Message[] {
  return inbox.filter(({ at, eventAt, event, message, kind, url }) => {
    if (receiver === undefined ? kind === 'log' && !countsTogether : receiver !== kind && receiver !== url)
      return false;
    const named = hosts.filter((one) => `${event} ${message}`.includes(one));
    return at >= raisedAt && eventAt >= raisedAt - roundingMs && (named.length === 0 || named.includes(host));
  });
}

/** What the person on call would complain of, or null. Usually, a message to another receiver is no second page. */
export function complaintOf(round: Round, endedAt: number, messages: readonly Message[]): string | null {
  if (round.countsTogether || messages.length === 0) return complaintAt(round, endedAt, messages);
  const receivers = [...grouped(messages, ({ kind, url, to }) => `${kind} ${url} ${to}`).values()];
  return receivers.flatMap((own) => complaintAt(round, endedAt, own) ?? [])[0] ?? null;
}

/** A lower level on the way up or down is no second page either. */
function complaintAt(round: Round, endedAt: number, messages: readonly Message[]): string | null {
  const at = (wanted: Message['level']) => messages.filter(({ level }) => level === wanted);
  const pages = [at('CRITICAL'), at('WARNING'), at('INFO')].find(({ length }) => length > 0) ?? [];
  const [[page], oks, limit] = [pages, at('OK'), lengthText(round.withinMs)];
  if (page === undefined || page.at > round.raisedAt + round.withinMs)
    return `no page arrived${round.receiver === undefined ? '' : ` at ${round.receiver}`} within ${limit}`;
  if (pages.length > 1) return `${pages.length} pages arrived for one incident`;
  if (oks.some((one) => one.at < endedAt)) return 'an OK arrived while the incident lasted';
  if (oks.length > 1) return `its OK arrived ${oks.length} times`;
  const last = messages.at(-1);
  return last?.level === 'OK' && last.at <= endedAt + round.withinMs ? null : `no OK followed within ${limit}`;
}
