/** Reads the members' history. Any member answers for its whole cluster. */
import { useEffect, useState } from 'react';
import { type HistorySummary } from '../../../../member/api/history-summary.ts';
import { type HistoryPage } from '../../../../member/api/history.ts';
import { getHistory, getHistorySummary } from '../../../../member/api/routes/alerts.ts';
import type { QueryParameters, ReadRequest } from '../../../../member/api/routes/route.ts';
import { useEachLive } from '../../../shared/api/use-live.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { wallNow } from '../../../ui/clock.ts';

export interface HistoryReading<Page = HistoryPage> {
  /** The newest answer. It stays if later attempts fail. */
  readonly answer: { readonly page: Page; readonly member: string; readonly at: number } | null;
  /** Set while no member answers. */
  readonly error: string | null;
  /** True if all these members are of a version without a history. */
  readonly isAbsent: boolean;
}

interface Settled<Page> extends Pick<HistoryReading<Page>, 'answer'> {
  readonly key: string;
  /** When the search was first sent. */
  readonly at: number;
}

/** A search that changes sooner than this, as while somebody types, is not sent. */
const settleMs = 250;

/**
 * Polls the first of `members`, and the next one too for as long as that fails. A new `occasion` discards what has been
 * read, like a new `query`.
 */
export function useHistory(
  members: readonly string[],
  query: QueryParameters,
  everyMs: number,
  occasion = '',
): HistoryReading {
  return useFirstAnswer(members, { request: getHistory(query), everyMs, occasion });
}

/** A summary may keep a member busy for seconds, so it is repeated only once a minute. */
export function useSummary(members: readonly string[], query: QueryParameters): HistoryReading<HistorySummary> {
  return useFirstAnswer(members, { request: getHistorySummary(query), everyMs: 60_000, occasion: '' });
}

interface Question<Page> {
  readonly request: ReadRequest<Page>;
  readonly everyMs: number;
  readonly occasion: string;
}

function useFirstAnswer<Page>(
  members: readonly string[],
  { request, everyMs, occasion }: Question<Page>,
): HistoryReading<Page> {
  const key = `${request.path}\n${occasion}`;
  const [settled, setSettled] = useState<Settled<Page>>({ key: '', at: 0, answer: null });
  useEffect(() => {
    const timer = setTimeout(() => setSettled({ key, at: wallNow(), answer: null }), settleMs);
    return () => clearTimeout(timer);
  }, [key]);
  const [count, setCount] = useState(1);
  const lives = useEachLive(settled.key === key ? members.slice(0, count) : [], request, { everyMs });
  const errors = members.map((member) => lives.get(member)?.error ?? null);
  const needed = errors.indexOf(null) + 1 || members.length;
  if (needed !== count) setCount(needed);
  const answers = [...lives].flatMap(([member, { value: page, readAt: at, error }]) => {
    if (page === null || at === null) return [];

    // An answer from before the search counts only while its member can't give a newer one.
    return at >= settled.at || error?.code === 'unreachable' ? [{ page, member, at }] : [];
  });
  const [newest] = answers.toSorted((a, b) => b.at - a.at);
  // An answer outlasts the member that gave it.
  if (newest !== undefined && newest.at > (settled.answer?.at ?? 0)) setSettled({ ...settled, answer: newest });
  const haveFailed = members.length > 0 && !errors.includes(null);
  const real = errors.find((error) => error?.code !== 'not-found');
  return {
    answer: settled.key === key ? settled.answer : null,
    error: haveFailed ? (real?.message ?? null) : null,
    isAbsent: haveFailed && real === undefined,
  };
}

/** Returns a function that gives a member's name in the app. For a member that it doesn't know, that is its address. */
export function useNameOf(addresses: HistoryPage['members'] | undefined): (id: string) => string {
  const members = useHost((host) => host.members);
  return (id) => members.find((member) => member.id === id)?.name ?? addresses?.[id] ?? id;
}
