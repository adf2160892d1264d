/**
 * What a change of members means for the pending events: new owners get a copy of them, and a member that leaves its
 * cluster forgets them. `flows/membership.ts` calls both.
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
