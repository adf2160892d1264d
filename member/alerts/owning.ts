/**
 * How a topic's owners handle events (rules D18 to D20 in resources/docs/cluster.md). The first owner (rank 0) handles
 * an event immediately, while the others wait for it to report completion. If no report arrives, they check with each
 * other and take over if no owner is working on the event.
 */
import type { MemberId } from '../base/ids.ts';
import { ageMs } from './age.ts';
import { ask, settle, untilTurnMs, wait } from './asking.ts';
import { bringsNoChange, handle, widenCompletion } from './completing.ts';
import { eventRef } from './event-key.ts';
import type { HandlingContext } from './handling.ts';
import { holdPending, newPending, persistPending } from './pending.ts';
import { acknowledged, hasRoom, nextOwn } from './publishing.ts';
import type { AlertsState, AskReason, EventCopy, Pending } from './state.ts';

/**
 * Accepts a copy of a publication from a peer or from one of this member's tasks. Returns false if this member has no
 * room for it. The sender then keeps the copy and retries later.
 */
export function receiveCopy(context: HandlingContext, copy: EventCopy, from: MemberId, sentWallMs: number): boolean {
  const { state, out } = context;
  const { key, publication } = copy;
  const done = state.completed.get(key);
  if (done !== undefined) {
    out.observe({ kind: 'duplicate-dropped', ...eventRef(key, publication), from, reason: 'already-complete' });
    widenCompletion(context, done, copy.owners);
    return true;
  }
  const held = state.pending.get(key);
  if (held !== undefined) {
    out.observe({ kind: 'duplicate-dropped', ...eventRef(key, publication), from, reason: 'same-event' });
    for (const id of copy.owners) held.union.add(id);
    // Store the pending event again even if it is unchanged, because the earlier write may not be on disk yet. The
    // duplicate is acknowledged only after the new write, so the event is certain to be on disk by then.
    persistPending(out, held);
    return true;
  }
  if (!hasRoom(state)) return false;
  const isNewOwner = !copy.owners.includes(state.options.self);
  const askFirst = doubt(state, { key, sentWallMs, isNewOwner });
  const pending = newPending(state, copy, { askFirst, receivedWallMs: state.wallMs });
  holdPending(state, pending);
  persistPending(out, pending);
  out.observe({ kind: 'publication-received', ...eventRef(key, publication), from, rank: pending.rank });
  begin(context, pending);
  return true;
}

/**
 * Accepts the events that this member has published to topics it owns. Each event waits in the outbox until the member
 * has room for another pending event.
 */
export function receiveOwn(context: HandlingContext): void {
  const { state, out } = context;
  const { self } = state.options;
  for (let entry = nextOwn(state); entry !== undefined; entry = nextOwn(state)) {
    receiveCopy(context, entry, self, state.wallMs - ageMs(state, entry.publishedWallMs));
    acknowledged(state, out, self, [entry.sequence]);
  }
}

/**
 * Checks whether a newly arrived copy of an event may already have been handled. If so, returns the reason, and this
 * member must ask the other owners first (rule D19). Returns null if the copy is fresh.
 */
function doubt(
  state: AlertsState,
  copy: { readonly key: string; readonly sentWallMs: number; readonly isNewOwner: boolean },
): AskReason | null {
  if (copy.isNewOwner) return 'newer-owner';
  if (state.syncedWallMs === null || copy.sentWallMs < state.syncedWallMs) return 'not-synced';
  if (state.nowMs < state.doubtUntilMs) return 'stalled';
  const isOld = state.wallMs - copy.sentWallMs >= state.view.delayPerMemberMs;
  return isOld || state.disclaimed.has(copy.key) ? 'stale-copy' : null;
}

/**
 * Decides what to do with a pending event: handle it immediately, wait for the owners ranked ahead of this member, or
 * ask the other owners first. Also used after a restart, when this member or another owner may already have sent the
 * event.
 */
export function begin(context: HandlingContext, pending: Pending): void {
  const { state } = context;
  const waitMs = untilTurnMs(state, pending);
  if (waitMs > 0) return wait(context, pending, waitMs);
  if (pending.rank === 0 && bringsNoChange(state, pending)) pending.askFirst ??= 'same-level';
  if (pending.rank === 0 && pending.askFirst === null) return handle(context, pending, 'first-owner');
  return ask(context, pending);
}

/** Called when this owner times out waiting for the event's completion or for the other owners' responses. */
export function pendingDue(context: HandlingContext, key: string): void {
  const pending = context.state.pending.get(key);
  if (pending?.phase === 'asking') settle(context, pending);
  else if (pending?.phase === 'waiting') ask(context, pending);
}
