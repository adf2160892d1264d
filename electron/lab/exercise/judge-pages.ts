/** Judges an exercise's incident by the messages in the inbox, so that any real repair passes. Has no side effects. */
import { lengthText } from '../../../member/base/time/duration.ts';
import { grouped } from '../../../member/base/values/grouped.ts';
import type { InboxDelivery } from '../../contract/inbox.ts';
import { hosts } from '../../contract/sample-data.ts';

export type Message = Pick<
  InboxDelivery,
  'at' | 'eventAt' | 'event' | 'message' | 'level' | 'member' | 'kind' | 'url' | 'to'
>;

/** One incident that the check has raised, and what must follow it. */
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
export function messagesOf(round: Round, inbox: readonly Message[]): readonly Message[] {
  const { host, raisedAt } = round;

  return inbox.filter((message) => {
    const isNew = message.at >= raisedAt && message.eventAt >= raisedAt - roundingMs;
    const namedHosts = hosts.filter((name) => `${message.event} ${message.message}`.includes(name));
    const isAboutHost = namedHosts.length === 0 || namedHosts.includes(host);
    return isNew && isAboutHost && isForReceiver(message, round);
  });
}

function isForReceiver({ kind, url }: Message, { receiver, countsTogether = false }: Round): boolean {
  if (receiver === undefined) return kind !== 'log' || countsTogether;
  return receiver === kind || receiver === url;
}

/** What the person on call would complain of, or null. Each receiver is judged by itself, unless they count together. */
export function complaintOf(round: Round, endedAt: number, messages: readonly Message[]): string | null {
  if (round.countsTogether || messages.length === 0) return judgeReceiver(round, endedAt, messages);

  const byReceiver = grouped(messages, ({ kind, url, to }) => `${kind} ${url} ${to}`);
  const complaints = [...byReceiver.values()].map((received) => judgeReceiver(round, endedAt, received));
  return complaints.find((complaint) => complaint !== null) ?? null;
}

/** A receiver must get one page and then one OK, both in time. */
function judgeReceiver(round: Round, endedAt: number, messages: readonly Message[]): string | null {
  const atLevel = (wanted: Message['level']) => messages.filter(({ level }) => level === wanted);
  const limit = lengthText(round.withinMs);

  // Only the highest level counts. A lower one on the way up or down is no second page.
  const pages = [atLevel('CRITICAL'), atLevel('WARNING'), atLevel('INFO')].find(({ length }) => length > 0) ?? [];
  const [page] = pages;
  if (page === undefined || page.at > round.raisedAt + round.withinMs) {
    const where = round.receiver === undefined ? '' : ` at ${round.receiver}`;
    return `no page arrived${where} within ${limit}`;
  }
  if (pages.length > 1) return `${pages.length} pages arrived for one incident`;

  const oks = atLevel('OK');
  if (oks.some(({ at }) => at < endedAt)) return 'an OK arrived while the incident lasted';
  if (oks.length > 1) return `its OK arrived ${oks.length} times`;

  const last = messages.at(-1);
  const hasRecovered = last?.level === 'OK' && last.at <= endedAt + round.withinMs;
  return hasRecovered ? null : `no OK followed within ${limit}`;
}
