/**
 * What a change of members means for the pending events: new owners get a copy of them, and a member that leaves its
 * cluster forgets them. `flows/membership.ts` calls both.
 *
 * An event keeps the owners it was published with (rule D20). Its completion is sent to those owners and to the current
 * ones. Owners pass their pending events on, so a backlog outlives the members that held it. For its first delay, a new
 * owner also asks for the earlier events of an ID before it sends a later one.
 */
import { currentOwners } from '../step/owners.ts';
import type { StepContext } from '../step/state.ts';
import { removePending, sharePending } from './pending.ts';
import { pruneAnnounced } from './seen.ts';
import type { OwnershipState } from './state.ts';

/** A backlog can outlive its owners, for example if members are replaced while a receiver is down (rule D20). */
export function shareWithNewOwners({ state, out }: StepContext<OwnershipState>): void {
  for (const pending of state.pending.values()) {
    const added = currentOwners(state, pending.publication.topic).filter((id) => !pending.knownOwners.has(id));
    if (added.length === 0) continue;

    for (const id of added) pending.knownOwners.add(id);
    state.changedPending.add(pending);
    sharePending(state, out, pending, added);
  }
}

/** For a member that has left its cluster. */
export function forgetSharedEvents({ state, out }: StepContext<OwnershipState>): void {
  for (const pending of state.pending.values()) removePending(state, out, pending);
  pruneAnnounced(state, out, 0);
  for (const key of state.completed.keys()) out.write('alert-completed', key, null);
  for (const map of [state.disclaimed, state.completed, state.completedHashes, state.twins]) map.clear();
}
