/**
 * Says whether another member is worth waiting for (rule D19). That depends on its status in gossip, and on how this
 * member's own calls to it have gone. Owners use it to skip a dead owner, and to choose whom they ask before they send
 * an event.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { MemberStatus } from '../../base/cores/observation.ts';
import { ownersIn } from '../step/owners.ts';
import type { StepState } from '../step/state.ts';
import { isCatchingUp } from './catching-up.ts';
import { isStarved } from './starvation.ts';
import type { Peer, PeersState } from './state.ts';

/** A timeout may be reported this much before its time. */
const timerSlackMs = 5;

/** Records that a call has failed. `dueMs` is when it would have timed out. */
export function noteFailedCall(state: PeersState, peer: Peer, dueMs: Millis): void {
  if (state.nowMs >= dueMs - timerSlackMs && isStarved(state)) return;
  peer.failing ??= { sinceMs: state.nowMs, untilMs: state.nowMs };
  peer.failing.untilMs = state.nowMs;
}

/**
 * Whether a member's responses are worth waiting for (rule D19). False if the member is known to be dead, or if calls
 * to it have been failing for a quarter of `delayPerMemberMs`, even if gossip still considers it alive.
 */
export function isReachable({ view, nowMs }: StepState, { failing, goneMs }: Peer): boolean {
  const { delayPerMemberMs } = view;
  const hasFailedForLong = failing !== null && failing.untilMs - failing.sinceMs >= delayPerMemberMs / 4;
  // Only recent failures count. As long as there is something to send, a failed call is retried within 3 ×
  // `delayPerMemberMs`. So an older failure means that we have stopped calling, and the peer may be reachable again.
  if (hasFailedForLong && nowMs - failing.untilMs < 3 * delayPerMemberMs) return false;
  return goneMs === null;
}

/** Like `isReachable`, but by ID. False for this member itself, and for a member that was removed. */
export function canAnswer(state: PeersState, id: MemberId): boolean {
  const peer = state.peers.get(id);
  return peer !== undefined && isReachable(state, peer);
}

/** The peers that may still hold earlier events for this member, and can say so (rule D38). */
export function possibleHolders(state: PeersState): readonly MemberId[] {
  const holders: MemberId[] = [];
  for (const peer of state.peers.values())
    if (isCatchingUp(state, peer) && isReachable(state, peer)) holders.push(peer.id);
  return holders;
}

/**
 * Whether the peer was declared dead or has stopped, and has sent no request since. Such a peer handles no events, so
 * no owner waits for it (rule D18).
 */
export function isDead(state: StepState, peer: Peer): boolean {
  return isGone(state.view.members.find(({ id }) => id === peer.id)?.status) && !isReachable(state, peer);
}

/** Like `isDead`, but by ID. A member that was removed counts too. */
export function isKnownDead(state: PeersState, id: MemberId): boolean {
  const peer = state.peers.get(id);
  return id !== state.options.self && (peer === undefined || isDead(state, peer));
}

export function isGone(status: MemberStatus | undefined): boolean {
  return status === 'dead' || status === 'left';
}

/** The peers that have owned the topic since this member last synced with them (rule D16). */
export function formerOwners({ peers }: PeersState, topic: string): readonly MemberId[] {
  const hasOwned = ({ id, formerViews }: Peer): boolean =>
    formerViews.some(({ view }) => ownersIn(view, topic).some((owner) => owner.id === id));
  return [...peers.values()].filter(hasOwned).map(({ id }) => id);
}

/** Whether this member has only just become an owner. The former owners may not have passed their backlog on yet (rule D20). */
export function isNewOwner({ peers, nowMs, view, options }: PeersState, topic: string): boolean {
  for (const { formerViews } of peers.values())
    for (const { view: former, replacedMs } of formerViews)
      if (nowMs - replacedMs < view.delayPerMemberMs && !ownersIn(former, topic).some(({ id }) => id === options.self))
        return true;
  return false;
}
