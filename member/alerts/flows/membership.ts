/**
 * Applies a new list of members to the whole core: to the peers, the outbox, the pending events and the syncs. That
 * covers joining a cluster, being removed from it, and another member's death or return. `alerts.ts` calls
 * `takeMembers` for each `members` input.
 */
import { reviewQueues } from '../delivery/handler-set.ts';
import { forgetAsked, skipDead } from '../ownership/asking-owners.ts';
import { begin } from '../ownership/event-intake.ts';
import { forgetSharedEvents, shareWithNewOwners } from '../ownership/membership.ts';
import type { OwnershipState } from '../ownership/state.ts';
import {
  addPeer,
  dropRemovedPeers,
  followStatus,
  forgetPeers,
  noteOwnersChanged,
  setSynced,
} from '../peers/contact.ts';
import { queueNote, tell } from '../peers/queues.ts';
import { emptyOutbox, reassignOutbox, unacknowledgedBy } from '../publishing/outbox.ts';
import { forgetSharedWaits } from '../shared-ids/copies.ts';
import { recheckHeld } from '../silences/book.ts';
import type { MembersView } from '../step/alerts-io.ts';
import { setView, type StepContext } from '../step/state.ts';
import type { SyncState } from '../sync/state.ts';
import { armFullSync, startSync } from '../sync/sync.ts';
import { saveExpiry } from '../topics/expiry.ts';
import { isNewcomer } from '../topics/state.ts';
import { forgetDeletions, takeSharedTopics } from '../topics/topic-deletion.ts';
import { setOwnStatesAside } from './joining.ts';

export function takeMembers(context: StepContext<SyncState>, view: MembersView): void {
  const { state } = context;
  const before = state.view;
  const restored = before.isInitialized ? [] : Array.from(state.pending.values());

  followMembers(context, view);

  if (view.isInitialized && !before.isInitialized) {
    setSynced(state, view.members.length <= 1);
    armFullSync(state);
    for (const pending of restored) if (state.pending.has(pending.key)) begin(context, pending);
  }
}

/**
 * Applies a change to the list of members. Adds a `Peer` for each new member, and resumes sending to members that have
 * returned. Syncs with new and returning members, or with all live members if the owners have changed.
 */
function followMembers(context: StepContext<SyncState>, view: MembersView): void {
  const { state } = context;
  const before = state.view;
  setView(state, view);
  if (before.isWaiting && !view.isWaiting) recheckHeld(state);

  if (!view.isInitialized) {
    if (before.isInitialized) setAside(context);
    return;
  }

  if (!before.isInitialized && isNewcomer(state)) setOwnStatesAside(context);

  const haveOwnersChanged = !before.isInitialized || view.ownersVersion !== before.ownersVersion;
  const gone = dropRemovedPeers(state);
  if (before.isInitialized && haveOwnersChanged) noteOwnersChanged(state, before);

  let hasNewDead = false;
  for (const { id, status } of view.members) {
    if (id === state.options.self) continue;

    const isNew = before.isInitialized && !state.peers.has(id);
    const peer = state.peers.get(id) ?? addPeer(state, id, unacknowledgedBy(state, id));

    // Without these, it could not say what became of the alerts that are open already.
    if (isNew) for (const change of state.history.open.changes()) queueNote(state, peer, change);
    if (isNew)
      for (const { key, isAnnounced } of state.pending.values()) if (isAnnounced) tell(state, peer, key, false);

    const news = followStatus(state, peer, status, before);
    hasNewDead ||= news === 'gone';
    if (news === 'back' || (status === 'alive' && haveOwnersChanged)) startSync(context, peer);
  }

  if (view.members.length <= 1 && state.syncedWallMs === null) setSynced(state, true);

  if (haveOwnersChanged) {
    reassignOutbox(state, context.out);
    shareWithNewOwners(context);
  }

  if (gone.size > 0) forgetAsked(context, gone);
  if (hasNewDead || gone.size > 0) skipDead(context);
  // A member that is being removed publishes its summaries early.
  if (haveOwnersChanged) reviewQueues(state);
}

/**
 * Called when this member is removed from the cluster. Outputs the member's shared alert data so that it can be backed
 * up for the operator, then deletes that data from its state and store (rule D11).
 */
function setAside(context: StepContext<OwnershipState>): void {
  const { state, out } = context;
  const rows = takeSharedTopics(context);
  emptyOutbox(state, out);
  forgetSharedEvents(context);
  forgetSharedWaits(context);
  forgetDeletions(context);
  state.timers.clear('sync');
  forgetPeers(state);
  saveExpiry({ state, out }, { expiredMs: 0, syncedMs: {} });
  out.afterDisk({ kind: 'set-aside', rows, isJoining: false });
}
