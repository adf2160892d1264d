/**
 * Knows whether a peer may still have earlier events for this member (rule D38). While two members have no contact, one
 * may keep events for the other. An owner that went on without them would make them late. So from a new contact until
 * the peer has handed over its backlog, the owner is *catching up*, and asks that peer before sending anything.
 *
 * The owner stops waiting for a member once that member has handed its backlog over, or has sent nothing for three
 * delays (at least 10 s).
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import { ageMs } from '../step/age.ts';
import type { StepState } from '../step/state.ts';
import type { Peer, PeersState } from './state.ts';

/** Call this when contact with the peer begins or returns. */
export function beginCatchUp({ nowMs }: StepState, peer: Peer): void {
  peer.catchUp = { sinceMs: nowMs, advancedMs: nowMs, isBacklogOver: false };
}

/** A peer that hands nothing over for this long can't reach this member, and new alerts must not wait for it. */
export function catchUpPatienceMs({ view }: StepState): Millis {
  return Math.max(10_000, 3 * view.delayPerMemberMs);
}

/** Whether the two have been in contact so briefly that this member may still lack handlers that the peer has. */
export function isNewContact(state: PeersState, id: MemberId): boolean {
  const sinceMs = state.peers.get(id)?.catchUp?.sinceMs ?? -Infinity;
  return state.nowMs - sinceMs < catchUpPatienceMs(state);
}

export function isCatchingUp(state: StepState, { catchUp, hasCalled }: Peer): boolean {
  // A peer that has not got through to this member yet may still be collecting a backlog.
  if (catchUp === null || (catchUp.isBacklogOver && hasCalled)) return false;
  return state.nowMs - catchUp.advancedMs < catchUpPatienceMs(state);
}

/** Called when this member has accepted events from the peer, of which the oldest has the given time. */
export function advanceCatchUp(state: StepState, { catchUp }: Peer, publishedWallMs: number): void {
  if (catchUp !== null && state.nowMs - ageMs(state, publishedWallMs) < catchUp.sinceMs)
    catchUp.advancedMs = state.nowMs;
}

/** Takes the peer's answer to a call made at `sentMs`. Events that are newer than the contact are no backlog. */
export function hearBacklog({ catchUp }: Peer, sentMs: Millis, backlogAgeMs: Millis): void {
  if (catchUp !== null && sentMs - backlogAgeMs >= catchUp.sinceMs) catchUp.isBacklogOver = true;
}
