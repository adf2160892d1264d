/**
 * Says how long this member waits before it publishes a group's event (rule D39). Every owner of the source topic
 * computes the same groups. So a later owner leaves a due event to those before it, and one that may lack alerts waits
 * until it has caught up.
 *
 * In a cluster, an OK waits until the group has been clear for a tenth of the delay. Why: one write may end an alert
 * and open another, and the two reach the owner in different calls.
 *
 * An owner that may be behind sends no OK. It may be behind until it has synced after a start, and while it catches up
 * after a pause or lost contact. It sends other levels after one further delay, and at least 5 s. If nobody answers, it
 * stops waiting as in rule D38. So a lone survivor, like one side of a split, may end a group too early.
 */
import type { Millis } from '../../base/time/deadline.ts';
import { catchUpPatienceMs } from '../peers/catching-up.ts';
import { isDead, isReachable, possibleHolders } from '../peers/reachability.ts';
import type { PeersState } from '../peers/state.ts';
import { currentOwners } from '../step/owners.ts';
import type { StepState } from '../step/state.ts';
import { isFetchingFrom, type SyncState } from '../sync/state.ts';

/** A standalone member owns every topic. */
export function isOwner(state: StepState, topic: string): boolean {
  return !state.view.isInitialized || currentOwners(state, topic).includes(state.options.self);
}

/** One delay for each living owner that is ranked ahead of this member, as for any event (rule D18). */
export function turnMs(state: PeersState, topic: string): Millis {
  if (!state.view.isInitialized) return 0;
  const owners = currentOwners(state, topic);
  const ahead = owners.slice(0, owners.indexOf(state.options.self)).flatMap((id) => state.peers.get(id) ?? []);
  return ahead.filter((peer) => !isDead(state, peer)).length * state.view.delayPerMemberMs;
}

/** Whether this member may lack alerts that the others have: after a start, a pause or lost contact. */
export function isBehind(state: SyncState): boolean {
  if (!state.view.isInitialized || state.peers.size === 0) return false;

  // A lone survivor never syncs, and must still be able to end a group.
  const isStarting = state.syncedWallMs === null && state.nowMs - state.startedMs < catchUpPatienceMs(state);
  if (isStarting || state.nowMs < state.doubtUntilMs) return true;

  const isSyncing = [...state.peers.values()].some((peer) => isFetchingFrom(state, peer) && isReachable(state, peer));
  return isSyncing || possibleHolders(state).length > 0;
}

/**
 * How long a group must be clear before its OK. One write may end an alert and open another, and the two reach this
 * member in different calls. This outlasts the waits of those calls (see `peers/batching.ts`).
 */
export function settleMs({ peers, view }: PeersState): Millis {
  return peers.size === 0 ? 0 : view.delayPerMemberMs / 10;
}

/** How long a member that is behind waits to catch up. Then it sends what it has, except for an OK. */
export function patienceMs({ view }: StepState): Millis {
  return Math.max(5_000, view.delayPerMemberMs);
}
