/**
 * Tells a level that members send again by themselves from one that a person has asked for, and says when an owner must
 * drop it (rule D18). Dropping loses nothing: the history keeps the refusal, so the level is published again while it
 * is true. `flows/sending-again.ts` and `shared-deliveries.ts` call it.
 *
 * If a resent event fails, the alert's next event replaces it. Why: it lacks most fields, and may fail for that reason.
 */
import type { Delivery } from '../delivery/delivery.ts';
import { resultsOf } from '../history/open-changes.ts';
import { catchUpPatienceMs } from '../peers/catching-up.ts';
import { isReachable } from '../peers/reachability.ts';
import type { Peer, PeersState } from '../peers/state.ts';
import { ageMs } from '../step/age.ts';
import { pendingOf } from './pending.ts';
import type { OwnershipState } from './state.ts';

const ordinalStart = 'again for ';

/** All members that name the same refusal publish twins, so the owners send only one. */
export function ordinalAfter(handler: string, refusal: string): string {
  return `${ordinalStart}${handler} after ${refusal}`;
}

/** Whether the receiver has got the level meanwhile, or the others may have sent a newer one while this member was stalled. */
export function isOutdatedResend(state: OwnershipState, delivery: Delivery): boolean {
  const { provenance, publication, receivedWallMs } = pendingOf(delivery);
  if (!provenance.ordinal.startsWith(ordinalStart)) return false;

  // A call that has waited in a socket's buffer is as old as the stall.
  const mayPrecedeStall = state.nowMs - ageMs(state, receivedWallMs) < state.doubtUntilMs;
  if (mayPrecedeStall && isAloneSinceStall(state)) return true;

  const open = state.history.open.get(publication);
  const results = open?.change.level === publication.level ? resultsOf(open) : [];
  return results.some(({ handler, outcome }) => handler === provenance.only && outcome === 'accepted');
}

/** Whether this member has stalled, and has reached no other member since. It may have missed the end of any alert. */
export function isAloneSinceStall(state: PeersState): boolean {
  const { stalledMs, nowMs, peers, view } = state;
  if (stalledMs === Number.NEGATIVE_INFINITY || peers.size === 0) return false;

  // An idle member makes no calls, but by then gossip has had the time to find the dead.
  const isGossipCurrent = nowMs - stalledMs >= catchUpPatienceMs(state);
  const isAlive = (peer: Peer): boolean =>
    isReachable(state, peer) && view.members.some(({ id, status }) => id === peer.id && status === 'alive');

  return ![...peers.values()].some(
    (peer) => peer.catchUp?.isBacklogOver === true || (isGossipCurrent && isAlive(peer)),
  );
}
