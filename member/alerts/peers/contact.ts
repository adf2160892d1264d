/**
 * Follows which other members (*peers*) there are, and when contact with each was lost or has returned. It also notices
 * when this member itself was frozen or cut off. Other owners may have taken over meanwhile, so it must then ask before
 * it sends (rule D19).
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { MemberStatus } from '../../base/cores/observation.ts';
import type { MembersView } from '../step/alerts-io.ts';
import type { StepState } from '../step/state.ts';
import { resume } from './calls.ts';
import { beginCatchUp } from './catching-up.ts';
import { isGone } from './reachability.ts';
import { firstBackoffMs, newPeer, type Peer, type PeersState } from './state.ts';

/** How often a cluster member wakes up to check whether the event loop was blocked. */
const heartbeatMs = 200;

/**
 * Call this when a request or response arrives from a peer. Returns true if this member was cut off until now, meaning
 * it had not heard from any peer for `delayPerMemberMs`. In that case its view of the others is out of date.
 */
export function hear(state: PeersState, peer: Peer): boolean {
  const wasCutOff =
    state.nowMs - state.heardMs >= state.view.delayPerMemberMs &&
    [...state.peers.values()].every(({ failing, goneMs }) => failing !== null || goneMs !== null);

  state.heardMs = state.nowMs;

  if (!wasCutOff && peer.goneMs === null) return false;

  for (const back of wasCutOff ? state.peers.values() : [peer]) {
    back.goneMs = null;
    back.failing = null;
    back.backoffMs = firstBackoffMs;
    resume(state, back);
    beginCatchUp(state, back);
  }

  return wasCutOff;
}

export function setSynced(state: PeersState, isSynced: boolean): void {
  state.syncedWallMs = isSynced ? state.wallMs : null;
}

/**
 * If the event loop was blocked for longer than this, another owner may have handled this member's pending events in
 * the meantime. The member then asks the other owners before handling them (rule D19). Shorter pauses are harmless,
 * because no other owner takes over as long as this member responds within a quarter of `delayPerMemberMs`.
 */
export function stallLimitMs({ view }: StepState): number {
  return Math.max(500, view.delayPerMemberMs / 4);
}

/** Returns when the core must wake up at the latest, so that it notices a stall. */
export function expectHeartbeat(state: PeersState): Millis {
  const { isInitialized, members } = state.view;
  state.expectedByMs = isInitialized && members.length > 1 ? state.nowMs + heartbeatMs : Number.POSITIVE_INFINITY;
  return state.expectedByMs;
}

/** This member has not run, or has heard nobody, for a while. */
export function noteStall(state: PeersState): void {
  state.stalledMs = state.nowMs;
  state.doubtUntilMs = state.nowMs + state.view.delayPerMemberMs;

  // A peer that was dead or had stopped may have come back and sent alerts while this member was stalled. Treat the
  // peer as if it had only just gone, so that alert levels confirmed before the stall are no longer trusted.
  for (const peer of state.peers.values()) {
    if (peer.goneMs !== null) peer.goneMs = state.nowMs;
    peer.failing = null;
    beginCatchUp(state, peer);
  }
}

export function noteRequest(peer: Peer): void {
  peer.hasCalled = true;
}

/** `entries` are those of the outbox that it has not acknowledged. */
export function addPeer(state: PeersState, id: MemberId, entries: Iterable<{ readonly sequence: number }>): Peer {
  const peer = newPeer(id, state.nowMs);
  peer.publications = Array.from(entries, ({ sequence }) => sequence);
  beginCatchUp(state, peer);
  state.peers.set(id, peer);

  return peer;
}

/** Forgets the peers that are no members any more, and returns their IDs. */
export function dropRemovedPeers({ peers, view }: PeersState): ReadonlySet<MemberId> {
  const removed = new Set([...peers.keys()].filter((id) => !view.members.some((member) => member.id === id)));
  for (const id of removed) peers.delete(id);
  return removed;
}

/** Applies a peer's status. `before` is the previous list of members. Returns what has changed. */
export function followStatus(
  state: PeersState,
  peer: Peer,
  status: MemberStatus,
  before: MembersView,
): 'gone' | 'back' | null {
  const was = before.members.find(({ id }) => id === peer.id)?.status;
  if (isGone(status)) {
    // Right after startup, the peer's status comes from the store and may be out of date.
    if (!before.isInitialized || isGone(was)) return null;
    peer.goneMs = state.nowMs;
    return 'gone';
  }

  peer.goneMs = null;
  if (status !== 'alive' || (before.isInitialized && was === 'alive')) return null;

  resume(state, peer);
  beginCatchUp(state, peer);
  return 'back';
}

/** Remembers the former owners, until this member has synced with each peer. */
export function noteOwnersChanged({ peers, nowMs }: PeersState, before: MembersView): void {
  for (const peer of peers.values()) peer.formerViews = [...peer.formerViews, { view: before, replacedMs: nowMs }];
}

/** A sync right after the owners have changed says too little, because the peer may not know of the change yet. */
export function noteSyncedWith({ nowMs, view }: PeersState, peer: Peer): void {
  peer.formerViews = peer.formerViews.filter(({ replacedMs }) => nowMs - replacedMs < view.delayPerMemberMs);
}

/** For a member that has left its cluster. */
export function forgetPeers(state: PeersState): void {
  state.peers.clear();
  state.calls.clear();
  setSynced(state, false);
}
