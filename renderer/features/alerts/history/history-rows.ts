/** The rows of History, from the members' entries or from what the window has seen. This module has no side effects. */
import { fateOf } from '../../../../electron/contract/alert-account.ts';
import { startOf } from '../../../../electron/contract/alert-times.ts';
import type { AlertRecord } from '../../../../electron/contract/state.ts';
import type { HistoryChange, HistoryEntry } from '../../../../member/api/history.ts';
import { grouped } from '../../../../member/base/values/grouped.ts';
import type { SeenLevel } from '../../../shared/alerts/seen-levels.ts';

/** It has the members' entry, the event's way through the members as the window saw it, or both. */
export type HistoryRow = { readonly key: string; readonly at: number } & (
  | { readonly entry: HistoryEntry; readonly trace: AlertRecord | null }
  | { readonly entry: null; readonly trace: AlertRecord }
);

export function entryRows(entries: readonly HistoryEntry[], seen: readonly AlertRecord[]): readonly HistoryRow[] {
  const byId = grouped(seen, ({ event }) => event);
  const traceOf = (entry: HistoryChange): AlertRecord | undefined =>
    byId.get(entry.id)?.find((trace) => isTraceOf(entry, trace));
  return entries.map((entry) => ({
    key: entry.key,
    at: Date.parse(entry.time),
    entry,
    trace: entry.kind === 'change' ? (traceOf(entry) ?? null) : null,
  }));
}

/** An event that is held back and sent later has two entries, but one trace. That trace tells of the second entry. */
function isTraceOf(entry: HistoryChange, trace: AlertRecord): boolean {
  const isSameTime = Math.abs(trace.at - Date.parse(entry['event-time'])) <= 1;
  if (trace.topic !== entry.topic || trace.level !== entry.level || !isSameTime) return false;

  const isOnlyHeld = entry.outcome === 'held' && entry.handlers.every(({ outcome }) => outcome !== 'accepted');
  return !isOnlyHeld || fateOf(trace) === 'held';
}

export function traceRow(trace: AlertRecord): HistoryRow {
  return { key: trace.key, at: startOf(trace), entry: null, trace };
}

export function levelRow(member: string, { at, previous, task = '', ...alert }: SeenLevel): HistoryRow {
  const [key, time] = [[member, alert.topic, alert.id, at].join('\n'), new Date(at).toISOString()];
  const times = { time, 'event-time': time, 'previous-level': previous };
  const unknown = { tags: {}, outcome: 'unknown' as const, handlers: [], repeats: 0, 'held-repeats': 0 };
  return { key, at, trace: null, entry: { kind: 'change', key, member, task, ...alert, ...times, ...unknown } };
}

/** What a row is about, and the members that have had a part in it. */
export function subjectOf({ entry, trace }: HistoryRow) {
  if (entry !== null)
    return { ...entry, level: entry.kind === 'change' ? entry.level : null, members: [entry.member ?? ''] };
  const { topic, event: id, task, level, facts, steps } = trace;
  return { topic, id, task, level, tags: facts?.tags ?? {}, members: steps.map(({ member }) => member) };
}
