/**
 * Restores the state from before a restart, using the rows in the store. Rows that can't be read are ignored and left
 * unchanged.
 */
import { memberId, type MemberId } from '../base/ids.ts';
import { twinKey } from './model/event-key.ts';
import { publicationBytes } from './model/size.ts';
import { completedLimit, hashCompletion } from './ownership/completed-events.ts';
import { holdPending, newPending } from './ownership/pending.ts';
import { noteAnnounced } from './ownership/seen.ts';
import { indexTwin } from './ownership/twins.ts';
import { holdEntry } from './publishing/outbox.ts';
import { placeRecord } from './silences/book.ts';
import type { AlertsState, OutboxEntry } from './state.ts';
import { restoreLeaps } from './step/age.ts';
import type { AlertsTable, RestoredTables } from './step/alerts-io.ts';
import { placeHeld } from './topics/held.ts';
import { restoreDeletion, restoreExpiry, restoreRegister } from './topics/restoring.ts';
import { fromWireCopy, fromWireHeld } from './wire/events.ts';
import {
  areStoredLeaps,
  isStoredCompletion,
  isStoredCopy,
  isStoredDeletion,
  isStoredExpiry,
  isStoredHeld,
  isStoredPending,
  isStoredRegister,
  isStoredSilence,
  type StoredPending,
} from './wire/message-reader.ts';
import type { PublicationCopy } from './wire/messages.ts';

export function restoreTables(state: AlertsState, tables: RestoredTables): void {
  restoreLeaps(state, [...rows(tables, 'alert-leaps', areStoredLeaps)].flat());
  for (const table of ['alert-registers', 'alert-inline'] as const)
    for (const [key, row] of tables[table] ?? [])
      if (isStoredRegister(row)) restoreRegister(state, key, row, table === 'alert-inline');
  for (const row of rows(tables, 'alert-deletions', isStoredDeletion)) restoreDeletion(state, row);
  for (const row of rows(tables, 'alert-expiry', isStoredExpiry)) restoreExpiry(state, row);
  const limit = completedLimit(state);
  for (const row of rows(tables, 'alert-completed', isStoredCompletion)) {
    if (state.completed.size >= limit) break;
    state.completed.set(row.key, row);
    hashCompletion(state, row, 1);
    indexTwin(state, row.key);
  }
  for (const [key, value] of tables['alert-outbox'] ?? []) restoreOutbox(state, Number(key), value);
  // Events with the same place keep the order in which they arrived.
  const pending = [...rows(tables, 'alert-pending', isStoredPending)];
  for (const row of pending.sort((a, b) => (a.receivedWallMs ?? 0) - (b.receivedWallMs ?? 0)))
    restorePending(state, row);
  for (const row of rows(tables, 'alert-announced', isStoredRegister)) noteAnnounced(state, null, row);
  for (const row of rows(tables, 'alert-silences', isStoredSilence)) placeRecord(state, row);
  for (const row of rows(tables, 'alert-held', isStoredHeld)) placeHeld(state, fromWireHeld({ ...row, copy: row }));
  for (const [key, row] of tables['alert-retries'] ?? []) state.oldRetries.set(key, row);
}

function* rows<Row>(
  tables: RestoredTables,
  table: AlertsTable,
  isRow: (value: unknown) => value is Row,
): Iterable<Row> {
  for (const [, value] of tables[table] ?? []) if (isRow(value)) yield value;
}

function restoreOutbox(state: AlertsState, sequence: number, value: unknown): void {
  if (!Number.isSafeInteger(sequence) || !isStoredCopy(value)) return;
  const copy: PublicationCopy & { publishedWallMs?: unknown; targets?: unknown } = value;
  const restored = fromWireCopy(copy);
  const { publication } = restored;
  const entry: OutboxEntry = {
    ...restored,
    sequence,
    unacknowledged: new Set(memberIds(copy.targets)),
    publishedWallMs: typeof copy.publishedWallMs === 'number' ? copy.publishedWallMs : 0,
    isStored: true,
    bytes: publicationBytes(publication),
  };
  holdEntry(state, entry);
  if (entry.unacknowledged.has(state.options.self)) state.ownPublications.push(sequence);
  state.nextSequence = Math.max(state.nextSequence, sequence + 1);
  if (copy.via.length > 0 || entry.trail.corrects !== undefined) return;
  // Identical publications are told apart by a counter, the ordinal (rule D15). Resume it from before the restart, so
  // that the next identical publication counts as a new event.
  const base = twinKey(publication, '');
  const count = Math.max(state.ordinals.get(base)?.count ?? 0, Number(copy.ordinal) + 1);
  state.ordinals.set(base, { count, atMs: state.nowMs });
}

function memberIds(value: unknown): readonly MemberId[] {
  const list: readonly unknown[] = Array.isArray(value) ? value : [];
  return list.filter((id): id is string => typeof id === 'string').map(memberId);
}

function restorePending(state: AlertsState, row: StoredPending): void {
  if (state.completed.has(row.key)) return;
  const { receivedWallMs = state.wallMs, updatedWallMs = receivedWallMs, union = [], handlers = [] } = row;
  // The event may already have been handled before the restart, by this member or another one.
  const pending = newPending(state, fromWireCopy(row), {
    askFirst: 'not-synced',
    receivedWallMs,
    updatedWallMs,
    union,
  });
  pending.storedProgress = handlers;
  holdPending(state, pending);
}
