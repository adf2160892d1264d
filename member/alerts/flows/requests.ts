/**
 * The core's side of the calls between members. `answer` passes another member's request to the folder that it
 * concerns. `takeAnswer` does the same with the result of one of this member's own calls, and retries a failed one.
 */
import { unreachable } from '../../base/errors/assert.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import { keepNote } from '../history/note-storage.ts';
import { answerAsk } from '../ownership/answering-owners.ts';
import { askAnswered, askFailed, doubtAll } from '../ownership/asking-owners.ts';
import { receiveCompletion } from '../ownership/event-completion.ts';
import { receiveCopy } from '../ownership/event-intake.ts';
import { noteHeadway } from '../ownership/headway.ts';
import { receiveProgress } from '../ownership/progress.ts';
import { shownAlert } from '../ownership/seen.ts';
import type { OwnershipState } from '../ownership/state.ts';
import { endCall, peerAnswered, peerFailed, resume } from '../peers/calls.ts';
import { advanceCatchUp, hearBacklog } from '../peers/catching-up.ts';
import { hear, noteRequest, noteStall } from '../peers/contact.ts';
import { noteFailedCall } from '../peers/reachability.ts';
import type { Peer } from '../peers/state.ts';
import { acknowledged } from '../publishing/outbox.ts';
import { receiveWaitingOk, shareWaitingOks } from '../shared-ids/copies.ts';
import { mergeRecords, shareRecords } from '../silences/book.ts';
import { receiveHeld } from '../silences/held-event-sharing.ts';
import type { CallResult } from '../step/alerts-io.ts';
import type { StepContext } from '../step/state.ts';
import type { SyncState } from '../sync/state.ts';
import { answerSync, noteSynced, syncAnswered, syncFailed } from '../sync/sync.ts';
import { applyDeletion } from '../topics/topic-deletion.ts';
import { fromWireCopy, fromWireHeld } from '../wire/events.ts';
import type { PeerAnswer, PeerRequest } from '../wire/messages.ts';

/** Handles a request from a peer. The response is sent once the data it acknowledges is on disk. */
export function answer(context: StepContext<SyncState>, from: MemberId, request: PeerRequest): PeerAnswer {
  const { state } = context;
  const peer = state.peers.get(from);
  if (peer !== undefined) noteRequest(peer);
  hearFrom(context, peer);

  switch (request.kind) {
    case 'publications': {
      let isAllTaken = true;
      for (const copy of request.copies)
        if (!receiveCopy(context, fromWireCopy(copy), from, request.sentWallMs)) isAllTaken = false;
      if (isAllTaken && peer !== undefined) advanceCatchUp(state, peer, request.sentWallMs);

      return { kind: isAllTaken ? 'accepted' : 'busy' };
    }
    case 'completions':
      mergeRecords(context, request.silences ?? [], from);
      for (const one of request.held ?? []) receiveHeld(context, fromWireHeld(one), from);
      for (const news of request.waitingOks ?? []) receiveWaitingOk(context, news, from);
      for (const { register, ...completion } of request.completions) {
        noteHeadway(state, from, completion.topic, completion.key, request.steady?.includes(completion.topic) === true);
        receiveCompletion(context, completion, register);
      }
      for (const progress of request.progress) receiveProgress(context, progress);
      for (const note of request.notes ?? [])
        keepNote(context, note, note.kind === 'change' ? shownAlert(state, note) : undefined);
      return { kind: 'accepted' };
    case 'deletion':
      applyDeletion(context, request.deletion);
      return { kind: 'accepted' };
    case 'ask':
      return answerAsk(state, request, from);
    case 'sync':
      // A member that has just started asks for a sync. It should get the events that it has missed before any new one.
      if (peer !== undefined) resume(state, peer);
      if (request.after === null && request.resume === null) {
        shareRecords(state, from);
        if (peer !== undefined) shareWaitingOks(state, peer);
      }
      return answerSync(state, request, from);
    default:
      return unreachable(request);
  }
}

/**
 * Records that a peer was heard from. If this member was cut off until now, other owners may already have handled the
 * events that are about to arrive. So, as after a blocked event loop, it asks those owners before handling them (rule
 * D19).
 */
function hearFrom(context: StepContext<OwnershipState>, peer: Peer | undefined): void {
  if (peer !== undefined && hear(context.state, peer)) recoverFromStall(context);
}

export function takeAnswer(context: StepContext<SyncState>, from: MemberId, token: number, message: CallResult): void {
  const { state, out } = context;
  const ended = endCall(state, token);
  if (ended === undefined) return;

  const { peer, details } = ended;
  if (message === null) noteFailedCall(state, peer, details.dueMs);
  else hearFrom(context, peer);

  if (message === null || message === 'rejected' || message.kind === 'busy') {
    if (details.kind === 'ask') askFailed(context, from, details.keys);
    else if (details.kind === 'sync') syncFailed(context, peer);
    else peerFailed(state, peer, details, message === 'rejected');

    noteSynced(context);
    return;
  }

  peerAnswered(state, peer, details);
  if ('sentMs' in details && message.kind !== 'accepted') hearBacklog(peer, details.sentMs, message.backlogAgeMs ?? 0);

  if (details.kind === 'publications') acknowledged(state, out, from, details.sequences);
  else if (message.kind === 'states') askAnswered(context, from, message);
  else if (message.kind === 'sync-part') syncAnswered(context, peer, message);
}

/** This member was frozen or cut off, so it asks the other owners before it sends anything more (rule D19). */
export function recoverFromStall(context: StepContext<OwnershipState>): void {
  noteStall(context.state);
  doubtAll(context);
}
