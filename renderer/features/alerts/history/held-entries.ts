/** Keeps the rows of the history in their places while a person reads them. This module has no side effects. */
import type { HistoryEntry, HistoryPage } from '../../../../member/api/history.ts';

export type Entries = Pick<HistoryPage, 'entries' | 'next'>;

interface Shown {
  readonly entries: readonly HistoryEntry[];
  /** How many entries of the newest page are left out. */
  readonly unseen: number;
  /** True if some entries lie beyond the newest page, and so are no longer updated. */
  readonly hasOlder: boolean;
}

/** The held entries, as the newest page has them now. One that the page should have, but hasn't, is gone. */
export function shownEntries(held: Entries, newest: Entries): Shown {
  const fresh = new Map(newest.entries.map((entry) => [entry.key, entry]));
  const end = newest.next === null ? -Infinity : Date.parse(newest.entries.at(-1)?.time ?? '');
  const entries = held.entries.flatMap((entry) => fresh.get(entry.key) ?? (Date.parse(entry.time) > end ? [] : entry));
  const updated = entries.filter(({ key }) => fresh.has(key)).length;
  return { entries, unseen: fresh.size - updated, hasOlder: updated < entries.length };
}

export function withOlder({ entries }: Entries, older: Entries): Entries {
  const known = new Set(entries.map(({ key }) => key));
  return { entries: [...entries, ...older.entries.filter(({ key }) => !known.has(key))], next: older.next };
}
