/**
 * Pending events. A topic's owner keeps each event in memory and on disk until it knows that some owner has handled the
 * event.
 */
import type { Millis } from '../base/deadline.ts';
import { joinKey } from './event-key.ts';
import type { Outgoing } from './outgoing.ts';
import { currentOwners } from './publishing.ts';
import { publicationBytes } from './size.ts';
import type { AlertsState, AskReason, EventCopy, Pending } from './state.ts';
import { askedEvent } from './topics.ts';
import { toWireCopy } from './wire.ts';

/**
 * Creates the pending entry for a received copy of an event. Each copy lists the topic's owners, and `union` collects
 * the owners from all copies. When restoring an entry after a restart, pass its saved `union` in `facts.union`.
 */
export function newPending(
  state: AlertsState,
  copy: EventCopy,
  facts: { readonly askFirst: AskReason | null; readonly receivedWallMs: number; readonly union?: Pending['union'] },
): Pending {
  const self = state.options.self;
  const union = new Set([...copy.owners, ...(facts.union ?? [])]);
  const listed = copy.owners.indexOf(self);
  if (listed < 0) for (const id of currentOwners(state, copy.publication.topic)) union.add(id);
  union.add(self);
  return {
    key: copy.key,
    publication: copy.publication,
    trail: copy.trail,
    owners: copy.owners,
    ownersVersion: copy.ownersVersion,
    union,
    rank: listed >= 0 ? listed : [...union].indexOf(self),
    bytes: publicationBytes(copy.publication),
    receivedMs: state.nowMs,
    receivedWallMs: facts.receivedWallMs,
    phase: 'waiting',
    askFirst: facts.askFirst,
    asked: new Set(),
    mustYield: false,
    hasYielded: false,
    askUntilMs: 0,
    unanswered: new Set(),
    told: null,
    cause: 'first-owner',
    attemptsLeft: 0,
    hasStarted: false,
    round: 0,
  };
}

export function holdPending(state: AlertsState, pending: Pending): void {
  state.pending.set(pending.key, pending);
  state.pendingBytes += pending.bytes;
  if (!pending.publication.stateChangesOnly) return;
  const row = changeRow(pending);
  const changes = state.pendingChanges.get(row);
  if (changes === undefined) state.pendingChanges.set(row, new Set([pending]));
  else changes.add(pending);
}

export function removePending(state: AlertsState, out: Outgoing, pending: Pending): void {
  if (state.pending.delete(pending.key)) state.pendingBytes -= pending.bytes;
  const row = changeRow(pending);
  const changes = state.pendingChanges.get(row);
  if (changes?.delete(pending) === true && changes.size === 0) state.pendingChanges.delete(row);
  state.timers.clear(timerOf(pending));
  out.write('alert-pending', pending.key, null);
}

function changeRow({ publication }: Pending): string {
  const { topic, event, group } = askedEvent(publication);
  return joinKey([topic, event, group]);
}

/**
 * Whether this member is still processing an event with the same ID and group, a different level, and a timestamp
 * between `sinceNs` and this event's.
 */
export function hasPendingBefore(state: AlertsState, pending: Pending, sinceNs: bigint): boolean {
  const { level, timeNs } = pending.publication;
  for (const { publication: other } of state.pendingChanges.get(changeRow(pending)) ?? [])
    if (other.level !== level && other.timeNs > sinceNs && other.timeNs < timeNs) return true;
  return false;
}

/** Sets the event's timeout: `pendingDue` (in owning.ts) will be called at `atMs`. */
export function wakePending(state: AlertsState, pending: Pending, atMs: Millis): void {
  state.timers.set(timerOf(pending), atMs, { kind: 'pending', key: pending.key });
}

export function timerOf({ key }: Pick<Pending, 'key'>): string {
  return `pending ${key}`;
}

export function persistPending(out: Outgoing, pending: Pending): void {
  const { key, union, receivedWallMs } = pending;
  out.write('alert-pending', key, { ...toWireCopy(pending), receivedWallMs, union: [...union] });
}
