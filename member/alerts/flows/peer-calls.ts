/**
 * Makes the calls to the other members from what `peers/` has queued for them: copies of events, completions,
 * questions, silences and deletions. Each call is built from the present state, and not from the time when it was
 * queued. Completions ("I have handled this event") are sent only once they are on disk (rule D21).
 */
import { never } from '../../base/time/deadline.ts';
import { originOf } from '../delivery/origin.ts';
import type { DeliveryState } from '../delivery/state.ts';
import { noFollowers, registerOf, type Register } from '../model/register.ts';
import { noSends } from '../model/sends.ts';
import { isSteady } from '../ownership/headway.ts';
import { toHandlerProgress } from '../ownership/pending.ts';
import type { OwnershipState, Pending } from '../ownership/state.ts';
import {
  mayAsk,
  takeAsks,
  takeDeletions,
  takeHeld,
  takeNotes,
  takePublications,
  takeSilences,
  takeTells,
  takeWaitingOks,
} from '../peers/batches.ts';
import { call, callTimeoutMs, timeoutMs } from '../peers/calls.ts';
import { isCatchingUp } from '../peers/catching-up.ts';
import { publishAtMs, releaseSpares, tellAtMs } from '../peers/queues.ts';
import type { Call, Peer, PeersState } from '../peers/state.ts';
import { datedCopy } from '../publishing/outbox.ts';
import type { OutboxState } from '../publishing/state.ts';
import { newsBytes, newsOf } from '../shared-ids/copies.ts';
import { recordsFor } from '../silences/book.ts';
import type { SilencesState } from '../silences/state.ts';
import { ageMs } from '../step/age.ts';
import type { Outgoing } from '../step/outgoing.ts';
import { findHeld } from '../topics/held.ts';
import type { TopicsState } from '../topics/state.ts';
import { findHead } from '../topics/topics.ts';
import { toWireCopy, toWireHeld } from '../wire/events.ts';
import type { Completion, CompletionsRequest, EventProgress, PeerRequest, PublicationCopy } from '../wire/messages.ts';
import { toWireRegister } from '../wire/registers.ts';

/** The size of a completion without its alert's texts. */
const completionBytes = 700;

/** Sends everything that is ready to go. Called once at the end of every step. */
export function flushPeers(state: SilencesState, out: Outgoing): void {
  for (const peer of state.peers.values()) {
    while (mayAsk(peer)) sendAsk(state, out, peer);
    if (peer.spares.length > 0) releaseSpares(peer, state.isStopping ? never : state.nowMs, state.outbox);
    if (state.nowMs < peer.retryAtMs) continue;

    while (peer.silences.size > 0) sendSilences(state, out, peer);
    while (publishAtMs(state, peer) <= state.nowMs) sendPublications(state, out, peer);
    while (tellAtMs(state, peer) <= state.nowMs) sendCompletions(state, out, peer);
    if (peer.deletions.size > 0) for (const topic of takeDeletions(peer)) sendDeletion(state, out, peer, topic);
  }
}

function sendPublications(state: OutboxState, out: Outgoing, peer: Peer): void {
  const sequences: number[] = [];
  const copies: PublicationCopy[] = [];

  // The age of an event's copy is measured from when the event was first published, even if the copy is being resent.
  // It tells the receiver how long the other owners have had to take over the event (rule D19).
  let oldestMs = 0;
  const { entries, bytes } = takePublications(peer, (sequence) => state.outbox.get(sequence)?.bytes ?? 0);
  for (const sequence of entries) {
    const entry = state.outbox.get(sequence);
    if (entry === undefined || !entry.unacknowledged.has(peer.id)) continue;

    sequences.push(sequence);
    copies.push(toWireCopy(datedCopy(state, entry)));
    oldestMs = Math.max(oldestMs, ageMs(state, entry.publishedWallMs));
  }

  if (copies.length === 0) return;

  const message: PeerRequest = { kind: 'publications', sentWallMs: state.wallMs - oldestMs, copies };
  const details: Call = { kind: 'publications', to: peer.id, sequences, halvings: peer.halvings };
  out.now(call(state, details, message, timeoutMs(state, peer, bytes)));
}

/** One call carries completions, the progress of pending events, notes of the history, held events and waiting OKs. */
function sendCompletions(state: SilencesState, out: Outgoing, peer: Peer): void {
  const held = takeHeld(peer, (publication) => findHeld(state, publication));
  const waiting = takeWaitingOks(peer, (name) => newsBytes(state, name));
  const bytesOf = (key: string): number => {
    const texts = state.pending.get(key)?.publication ?? registerOfCompleted(state, state.completed.get(key));
    return completionBytes + (texts === null ? 0 : texts.message.length + texts.details.length);
  };

  const { entries, bytes } = takeTells(peer, bytesOf);
  const keys = [...new Set(entries)];
  const completions: CompletionsRequest['completions'][number][] = [];
  const progress: EventProgress[] = [];

  for (const key of keys) {
    const completion = state.completed.get(key);
    const pending = state.pending.get(key);
    if (completion !== undefined) {
      const register = registerOfCompleted(state, completion);
      const { topic, event } = completion;
      completions.push({ ...completion, register: register === null ? null : toWireRegister(topic, event, register) });
    } else if (pending !== undefined) progress.push(progressOf(state, pending, peer));
  }

  const notes = takeNotes(peer);
  const waitingOks = waiting.entries.flatMap((name) => newsOf(state, name) ?? []);
  const parts = [completions, progress, notes.entries, held.entries, waitingOks];
  if (parts.every(({ length }) => length === 0)) return;

  const { id: to, halvings } = peer;
  const details: Call = {
    kind: 'completions',
    to,
    keys,
    notes: notes.entries,
    held: held.entries,
    waitingOks: waiting.entries,
    halvings,
  };
  const steady = [...new Set(completions.map(({ topic }) => topic))].filter((topic) => isSteady(state, topic));
  const news = {
    kind: 'completions',
    completions,
    progress,
    notes: notes.entries,
    steady,
    ...(waitingOks.length > 0 && { waitingOks }),
  } as const;

  // Without their silences, the peer would release the events.
  const message: PeerRequest =
    held.entries.length === 0
      ? news
      : { ...news, held: held.entries.map(toWireHeld), silences: recordsFor(state, held.entries) };

  out.flush();
  out.afterDisk(
    call(state, details, message, timeoutMs(state, peer, bytes + notes.bytes + held.bytes + waiting.bytes)),
  );
}

/** Another owner gets each handler's progress. Any other member gets only the alert's new level. */
function progressOf(state: DeliveryState, pending: Pending, peer: Peer): EventProgress {
  const { key, publication, source, deliveries, knownOwners, updatedWallMs } = pending;
  if (knownOwners.has(peer.id)) return { key, handlers: deliveries.map(toHandlerProgress), seen: null };

  const register = registerOf(publication, {
    member: state.options.self,
    key,
    previousLevel: 'OK',
    updatedWallMs,
    completedMs: updatedWallMs,
    source,
    confirmedMs: null,
    origin: originOf(state, publication, pending.provenance),
    followers: noFollowers,
    sends: noSends,
    ownSend: null,
  });

  return { key, handlers: [], seen: toWireRegister(publication.topic, publication.event, register) };
}

/** The stored state of an event that has been handled. Null if a later event has changed the level. */
function registerOfCompleted(state: TopicsState, completion: Completion | undefined): Register | null {
  if (completion === undefined) return null;
  const register = findHead(state, completion.topic, completion.event, completion.group ?? null);
  return register?.level === completion.level ? register : null;
}

function sendAsk(state: OwnershipState, out: Outgoing, peer: Peer): void {
  const keys = takeAsks(peer);
  const events = keys.flatMap((key) => {
    const pending = state.pending.get(key);
    if (pending === undefined) return [];
    const { topic, event } = pending.publication;
    return [{ topic, event, group: pending.source }];
  });

  const message: PeerRequest = { kind: 'ask', keys, events, isCatchingUp: isCatchingUp(state, peer) };
  out.now(call(state, { kind: 'ask', to: peer.id, keys, sentMs: state.nowMs }, message, callTimeoutMs(state)));
}

function sendDeletion(state: TopicsState & PeersState, out: Outgoing, peer: Peer, topic: string): void {
  const atWallMs = state.deletions.get(topic);
  if (atWallMs === undefined) return;
  const message: PeerRequest = { kind: 'deletion', deletion: { topic, atWallMs } };
  out.afterDisk(call(state, { kind: 'deletion', to: peer.id, topic }, message, callTimeoutMs(state)));
}

function sendSilences(state: SilencesState, out: Outgoing, peer: Peer): void {
  const ids = takeSilences(peer);
  const silences = ids.flatMap((id) => state.silences.records.get(id) ?? []);
  const message: PeerRequest = { kind: 'completions', completions: [], progress: [], silences };
  out.afterDisk(call(state, { kind: 'silences', to: peer.id, ids }, message, timeoutMs(state, peer, 500 * ids.length)));
}
