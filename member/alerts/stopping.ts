/**
 * Graceful shutdown. A member that is about to stop finishes the events that it has begun to handle and reports them to
 * the other members. It leaves all remaining events to the other owners, which take over as soon as they learn that it
 * is stopping (rule D18).
 */
import { canAnswer } from './peers.ts';
import type { AlertsState, Peer, Pending } from './state.ts';

/** True if this member is about to stop and another owner can handle the event. */
export function leavesToOthers(state: AlertsState, { union }: Pending): boolean {
  return state.isStopping && [...union].some((id) => canAnswer(state, id));
}

/** True if nothing is being handled, and the other members know which events were handled. */
export function mayStop({ pending, peers }: AlertsState): boolean {
  for (const { phase } of pending.values()) if (phase === 'handling') return false;
  return [...peers.values()].every(isInformed);
}

/**
 * Whether nothing is left to send to this peer. Also true if the peer is unresponsive, because shutdown does not wait
 * for unresponsive peers.
 */
function isInformed({ silence, goneMs, publications, publicationCalls, tells, isTelling }: Peer): boolean {
  if (silence !== null || goneMs !== null) return true;
  return publications.length === 0 && publicationCalls === 0 && tells.length === 0 && !isTelling;
}
