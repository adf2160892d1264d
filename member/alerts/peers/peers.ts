/**
 * Sends queued messages to the other members, in batches and in order, and retries with backoff until they respond.
 * Completions ("I have handled this event") are sent only once they are on disk (rule D21).
 */
import { never, type Millis } from '../../base/deadline.ts';
import type { MemberId } from '../../base/ids.ts';
import type { MemberStatus } from '../../base/observation.ts';
import { originOf } from '../delivery/origin.ts';
import { heldRowKey, type Held } from '../model/copy.ts';
import { noteBytes, type Note } from '../model/notes.ts';
import { noFollowers, registerOf, type Register } from '../model/register.ts';
import { noSends } from '../model/sends.ts';
import { publicationBytes } from '../model/size.ts';
import { sourceForPeers } from '../older-members.ts';
import { beginCatchUp, isCatchingUp } from '../ownership/catching-up.ts';
import { isSteady } from '../ownership/headway.ts';
import { toHandlerProgress } from '../ownership/pending.ts';
import { isStarved } from '../ownership/starvation.ts';
import { datedCopy } from '../publishing/outbox.ts';
import { recordsFor } from '../silences/book.ts';
import type { AlertsState, Call, OutboxEntry, Peer, Pending } from '../state.ts';
import { ageMs } from '../step/age.ts';
import type { AlertsOutput } from '../step/alerts-io.ts';
import type { Outgoing } from '../step/outgoing.ts';
import { findHeld } from '../topics/held.ts';
import { findHead } from '../topics/topics.ts';
import { toWireCopy, toWireHeld } from '../wire/events.ts';
import type { Completion, CompletionsRequest, EventProgress, PeerRequest, PublicationCopy } from '../wire/messages.ts';
import { toWireRegister } from '../wire/registers.ts';
import { waitMs } from './batching.ts';

/** Limits for one call. An entry that exceeds the size limit is sent on its own. */
interface BatchLimit {
  readonly entries: number;
  readonly bytes: number;
}

const batchLimit = 200;
const usualBatch: BatchLimit = { entries: batchLimit, bytes: 1_000_000 };
/**
 * A busy owner completes a thousand events a second, and its calls take seconds. If one call could not carry all that
 * was completed during the one before, the other owners would fall ever further behind, and take over (rule D18).
 */
const completionsBatch: BatchLimit = { entries: 4_000, bytes: 4_000_000 };
/** The size of a completion without its alert's texts. */
const completionBytes = 700;
const askCallLimit = 4;
const askBatchLimit = 1_000;
/**
 * Maximum number of completions (notices that an event has been handled) queued for an unresponsive peer. Older ones
 * are dropped; the peer catches up when it syncs.
 */
const tellLimit = 10_000;
const firstBackoffMs = 100;
/** The slowest supported network speed between members: 200 kB/s. */
const slowestBytesPerMs = 200;
/** Enough to bring the largest batch down to one entry. */
const mostHalvings = 11;
const startingMs = 10_000;

export function newPeer(id: MemberId, nowMs: Millis): Peer {
  return {
    id,
    publications: [],
    isPublishing: false,
    publishAtMs: 0,
    spares: [],
    spareTopics: new Set(),
    tells: [],
    toldMs: Number.NEGATIVE_INFINITY,
    tellAtMs: never,
    isTelling: false,
    asks: new Set(),
    askCalls: 0,
    answeredMs: 0,
    deletions: new Set(),
    silences: new Set(),
    notes: [],
    held: new Map(),
    retryAtMs: nowMs,
    backoffMs: firstBackoffMs,
    halvings: 0,
    failing: null,
    goneMs: null,
    hasCalled: false,
    catchUp: null,
  };
}

/** Sends everything that is ready to go. Called once at the end of every step. */
export function flushPeers(state: AlertsState, out: Outgoing): void {
  for (const peer of state.peers.values()) {
    while (peer.asks.size > 0 && peer.askCalls < askCallLimit) sendAsk(state, out, peer);
    if (peer.spares.length > 0) releaseSpares(state, peer, state.isStopping ? never : state.nowMs);
    if (state.nowMs < peer.retryAtMs) continue;
    while (peer.silences.size > 0) sendSilences(state, out, peer);
    while (publishAtMs(state, peer) <= state.nowMs) sendPublications(state, out, peer);
    while (tellAtMs(state, peer) <= state.nowMs) sendCompletions(state, out, peer);
    for (const topic of peer.deletions) sendDeletion(state, out, peer, topic);
  }
}

/** Queues an outbox entry. A spare is a copy that only matters if the first owner does not complete the event. */
export function queuePublication(state: AlertsState, peer: Peer, entry: OutboxEntry, isSpare: boolean): void {
  const {
    sequence,
    publication: { topic },
  } = entry;
  const spareMs = isSpare ? waitMs(state, 'spare') : 0;
  if (spareMs > 0) {
    peer.spares.push({ sequence, atMs: state.nowMs + spareMs });
    peer.spareTopics.add(topic);
    return;
  }
  // The first owner usually runs the same task. If its copy arrives meanwhile, it needs none (see `noteHeldBy`).
  const burstMs = waitMs(state, entry.owners[0] === peer.id && !entry.isStored ? 'echo' : 'burst');
  // A copy must not overtake an earlier one in its topic.
  if (peer.spareTopics.has(topic)) releaseSpares(state, peer, never);
  if (peer.publications.length === 0) peer.publishAtMs = Math.max(peer.publishAtMs, state.nowMs + burstMs);
  peer.publications.push(sequence);
}

/** Queues the spares that are due, and forgets those at the front whose event is complete. */
function releaseSpares({ outbox }: AlertsState, { spares, spareTopics, publications }: Peer, upToMs: Millis): void {
  const waiting = spares.findIndex(({ sequence, atMs }) => atMs > upToMs && outbox.has(sequence));
  if (waiting === 0) return;
  for (const { sequence } of spares.splice(0, waiting < 0 ? spares.length : waiting))
    if (outbox.has(sequence)) publications.push(sequence);
  if (spares.length === 0) spareTopics.clear();
}

/** Only one call carries publications at a time, so that a failed one is never overtaken. */
function publishAtMs(state: AlertsState, peer: Peer): Millis {
  if (peer.publications.length === 0 || peer.isPublishing) return never;
  return state.isStopping || peer.publications.length >= batchLimit ? 0 : peer.publishAtMs;
}

function hasNews({ tells, notes, held }: Peer): boolean {
  return tells.length + notes.length + held.size > 0;
}

function tellAtMs(state: AlertsState, peer: Peer): Millis {
  if (!hasNews(peer) || peer.isTelling) return never;
  return state.isStopping || peer.tells.length >= batchLimit ? 0 : peer.tellAtMs;
}

/** A timeout may be reported this much before its time. */
const timerSlackMs = 5;

/** When queued entries can next be sent. Returns `never` if nothing is queued. */
export function peersDeadlineMs(state: AlertsState): Millis {
  let next = never;
  for (const peer of state.peers.values()) {
    const dueMs =
      peer.deletions.size + peer.silences.size > 0 ? 0 : Math.min(publishAtMs(state, peer), tellAtMs(state, peer));
    next = Math.min(next, Math.max(dueMs, peer.retryAtMs), peer.spares[0]?.atMs ?? never);
  }
  return next;
}

/**
 * The response timeout. It is much shorter than the delay before the next owner takes over. A member that has just
 * started is still loading code and opening connections, and must not take its own slowness for theirs. Nor must a
 * starved one.
 */
export function callTimeoutMs(state: AlertsState): Millis {
  const isStarting = state.syncedWallMs === null && state.nowMs - state.startedMs < startingMs;
  const { delayPerMemberMs } = state.view;
  return Math.max(isStarting ? 2_500 : 200, isStarved(state) ? 2 * delayPerMemberMs : Math.floor(delayPerMemberMs / 4));
}

export function call(state: AlertsState, details: Call, message: PeerRequest, timeoutMs: Millis): AlertsOutput {
  const token = state.nextToken++;
  state.calls.set(token, { ...details, dueMs: state.nowMs + timeoutMs });
  return { kind: 'send', to: details.to, token, message, timeoutMs };
}

/**
 * Takes as many entries from the front of a queue as fit into one call. Takes at least one, however large it is, so
 * that no entry blocks those behind it.
 */
function takeBatch<Entry>(
  { halvings }: Peer,
  queue: Entry[],
  bytesOf: (entry: Entry) => number,
  limit = usualBatch,
): { readonly entries: readonly Entry[]; readonly bytes: number } {
  const mostEntries = Math.min(queue.length, Math.max(1, limit.entries >> halvings));
  let bytes = 0;
  let count = 0;
  for (; count < mostEntries; count++) {
    const more = bytesOf(queue[count] as Entry);
    if (count > 0 && bytes + more > limit.bytes >> halvings) break;
    bytes += more;
  }
  return { entries: queue.splice(0, count), bytes };
}

function sendPublications(state: AlertsState, out: Outgoing, peer: Peer): void {
  const sequences: number[] = [];
  const copies: PublicationCopy[] = [];
  // The age of an event's copy is measured from when the event was first published, even if the copy is being resent.
  // It tells the receiver how long the other owners have had to take over the event (rule D19).
  let oldestMs = 0;
  const { entries, bytes } = takeBatch(peer, peer.publications, (sequence) => state.outbox.get(sequence)?.bytes ?? 0);
  for (const sequence of entries) {
    const entry = state.outbox.get(sequence);
    if (entry === undefined || !entry.unacknowledged.has(peer.id)) continue;
    sequences.push(sequence);
    copies.push(toWireCopy(datedCopy(state, entry)));
    oldestMs = Math.max(oldestMs, ageMs(state, entry.publishedWallMs));
  }
  if (copies.length === 0) return;
  peer.isPublishing = true;
  peer.publishAtMs = state.nowMs + waitMs(state, 'publish');
  const message: PeerRequest = { kind: 'publications', sentWallMs: state.wallMs - oldestMs, copies };
  const details: Call = { kind: 'publications', to: peer.id, sequences, halvings: peer.halvings };
  out.now(call(state, details, message, timeoutMs(state, peer, bytes)));
}

/**
 * The timeout starts out short, so that events lost in transit are resent before the next owner takes over. It doubles
 * after each failure, so that a peer that is merely slow is not sent the same events over and over.
 */
function timeoutMs(state: AlertsState, { halvings }: Peer, bytes: number): Millis {
  return (2 * callTimeoutMs(state) + Math.floor(bytes / slowestBytesPerMs)) * 2 ** Math.min(halvings, 4);
}

function sendCompletions(state: AlertsState, out: Outgoing, peer: Peer): void {
  const held = takeHeld(state, peer);
  const bytesOf = (key: string): number => {
    const texts = state.pending.get(key)?.publication ?? registerOfCompleted(state, state.completed.get(key));
    return completionBytes + (texts === null ? 0 : texts.message.length + texts.details.length);
  };
  const { entries, bytes } = takeBatch(peer, peer.held.size > 0 ? [] : peer.tells, bytesOf, completionsBatch);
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
  const notes = takeBatch(peer, peer.notes, noteBytes, completionsBatch);
  if (!hasNews(peer)) peer.tellAtMs = never;
  if (completions.length + progress.length + notes.entries.length + held.entries.length === 0) return;
  peer.isTelling = true;
  if (keys.length + held.entries.length > 0) peer.toldMs = state.nowMs;
  const { id: to, halvings } = peer;
  const details: Call = { kind: 'completions', to, keys, notes: notes.entries, held: held.entries, halvings };
  const steady = [...new Set(completions.map(({ topic }) => topic))].filter((topic) => isSteady(state, topic));
  const told = { kind: 'completions', completions, progress, notes: notes.entries, steady } as const;
  // Without their silences, the peer would release the events.
  const message: PeerRequest =
    held.entries.length === 0
      ? told
      : { ...told, held: held.entries.map(toWireHeld), silences: recordsFor(state, held.entries) };
  out.flush();
  out.afterDisk(call(state, details, message, timeoutMs(state, peer, bytes + notes.bytes + held.bytes)));
}

/** Those that have ended meanwhile are left out. */
function takeHeld(state: AlertsState, peer: Peer): { readonly entries: readonly Held[]; readonly bytes: number } {
  const first: Held[] = [];
  for (const [key, { publication }] of peer.held) {
    const current = findHeld(state, publication);
    if (current === undefined) peer.held.delete(key);
    else if (first.push(current) === batchLimit) break;
  }
  const batch = takeBatch(peer, first, ({ publication }) => publicationBytes(publication));
  for (const { publication } of batch.entries) peer.held.delete(heldRowKey(publication));
  return batch;
}

function progressOf(state: AlertsState, pending: Pending, peer: Peer): EventProgress {
  const { key, publication, source, deliveries, union, updatedWallMs } = pending;
  if (union.has(peer.id)) return { key, handlers: deliveries.map(toHandlerProgress), seen: null };
  const register = registerOf(publication, {
    member: state.options.self,
    key,
    previousLevel: 'OK',
    updatedWallMs,
    completedMs: updatedWallMs,
    source,
    confirmedMs: null,
    origin: originOf(state, publication, pending.trail),
    followers: noFollowers,
    sends: noSends,
    ownSend: null,
  });
  return { key, handlers: [], seen: toWireRegister(publication.topic, publication.event, register) };
}

/** The stored state of an event that has been handled. Null if a later event has changed the level. */
function registerOfCompleted(state: AlertsState, completion: Completion | undefined): Register | null {
  if (completion === undefined) return null;
  const register = findHead(state, completion.topic, completion.event, completion.group ?? null);
  return register?.level === completion.level ? register : null;
}

function sendAsk(state: AlertsState, out: Outgoing, peer: Peer): void {
  const keys = [...peer.asks].slice(0, askBatchLimit);
  for (const key of keys) peer.asks.delete(key);
  const events = keys.flatMap((key) => {
    const pending = state.pending.get(key);
    if (pending === undefined) return [];
    return [
      {
        topic: pending.publication.topic,
        event: pending.publication.event,
        group: sourceForPeers(state.view, pending.source),
      },
    ];
  });
  peer.askCalls++;
  const message: PeerRequest = { kind: 'ask', keys, events, isCatchingUp: isCatchingUp(state, peer) };
  out.now(call(state, { kind: 'ask', to: peer.id, keys, sentMs: state.nowMs }, message, callTimeoutMs(state)));
}

function sendDeletion(state: AlertsState, out: Outgoing, peer: Peer, topic: string): void {
  peer.deletions.delete(topic);
  const atWallMs = state.deletions.get(topic);
  if (atWallMs === undefined) return;
  const message: PeerRequest = { kind: 'deletion', deletion: { topic, atWallMs } };
  out.afterDisk(call(state, { kind: 'deletion', to: peer.id, topic }, message, callTimeoutMs(state)));
}

function sendSilences(state: AlertsState, out: Outgoing, peer: Peer): void {
  const ids: string[] = [];
  for (const id of peer.silences) if (ids.push(id) === batchLimit) break;
  for (const id of ids) peer.silences.delete(id);
  const silences = ids.flatMap((id) => state.silences.records.get(id) ?? []);
  const message: PeerRequest = { kind: 'completions', completions: [], progress: [], silences };
  out.afterDisk(call(state, { kind: 'silences', to: peer.id, ids }, message, timeoutMs(state, peer, 500 * ids.length)));
}

/** Queues the news about an event: its completion or, if it is still pending when the call is made, its progress. */
export function tell(state: AlertsState, peer: Peer, key: string, isOwner: boolean): void {
  peer.tells.push(key);
  peer.tellAtMs = Math.min(peer.tellAtMs, peer.toldMs + waitMs(state, isOwner ? 'tellOwner' : 'tellOther'));
  if (peer.tells.length > tellLimit) peer.tells.shift();
}

/** A peer that is away for long misses the oldest notes. A search still finds them on the other members. */
export function queueNote(state: AlertsState, peer: Peer, note: Note): void {
  if (peer.notes.push(note) > tellLimit) peer.notes.shift();
  peer.tellAtMs = Math.min(peer.tellAtMs, state.nowMs + waitMs(state, 'tellOther'));
}

export function queueHeld(state: AlertsState, peer: Peer, one: Held): void {
  // A peer that is away for long gets the rest when it syncs.
  if (peer.held.size < tellLimit || peer.failing === null) peer.held.set(heldRowKey(one.publication), one);
  peer.tellAtMs = Math.min(peer.tellAtMs, peer.toldMs + waitMs(state, 'tellOwner'));
}

/** Called when the peer responds. Queued entries can then be sent immediately. */
export function peerAnswered(peer: Peer, answered: Call): void {
  peer.failing = null;
  peer.backoffMs = firstBackoffMs;
  peer.retryAtMs = Number.NEGATIVE_INFINITY;
  if (answered.kind === 'publications' || answered.kind === 'completions')
    peer.halvings = Math.max(0, peer.halvings - 1);
}

/** Ends the backoff for a peer that is evidently running, so that it gets its backlog at once and in full batches. */
export function resume({ calls, nowMs }: AlertsState, peer: Peer): void {
  peer.retryAtMs = Math.min(peer.retryAtMs, nowMs);
  peer.halvings = 0;
  for (const [token, running] of calls) {
    // A retry has a long timeout, and may have gone to an address where the peer no longer is.
    if (running.to !== peer.id || running.kind !== 'publications' || running.halvings === 0) continue;
    calls.delete(token);
    peer.isPublishing = false;
    peer.publications = mergeSorted(running.sequences, peer.publications);
  }
}

/** Records that a call has failed. `dueMs` is when it would have timed out. */
export function noteFailedCall(state: AlertsState, peer: Peer, dueMs: Millis): void {
  if (state.nowMs >= dueMs - timerSlackMs && isStarved(state)) return;
  peer.failing ??= { sinceMs: state.nowMs, untilMs: state.nowMs };
  peer.failing.untilMs = state.nowMs;
}

/**
 * Whether a member's responses are worth waiting for (rule D19). False if the member is known to be dead, or if calls
 * to it have been failing for a quarter of `delayPerMemberMs`, even if gossip still considers it alive.
 */
export function isReachable({ view, nowMs }: AlertsState, { failing, goneMs }: Peer): boolean {
  const { delayPerMemberMs } = view;
  const hasFailedForLong = failing !== null && failing.untilMs - failing.sinceMs >= delayPerMemberMs / 4;
  // Only recent failures count. As long as there is something to send, a failed call is retried within 3 ×
  // `delayPerMemberMs`. So an older failure means that we have stopped calling, and the peer may be reachable again.
  if (hasFailedForLong && nowMs - failing.untilMs < 3 * delayPerMemberMs) return false;
  return goneMs === null;
}

/** Like `isReachable`, but by ID. False for this member itself, and for a member that was removed. */
export function canAnswer(state: AlertsState, id: MemberId): boolean {
  const peer = state.peers.get(id);
  return peer !== undefined && isReachable(state, peer);
}

/** The peers that may still hold earlier events for this member, and can say so (rule D38). */
export function possibleHolders(state: AlertsState): readonly MemberId[] {
  const holders: MemberId[] = [];
  for (const peer of state.peers.values())
    if (isCatchingUp(state, peer) && isReachable(state, peer)) holders.push(peer.id);
  return holders;
}

/**
 * Whether the peer was declared dead or has stopped, and has sent no request since. Such a peer handles no events, so
 * no owner waits for it (rule D18).
 */
export function isDead(state: AlertsState, peer: Peer): boolean {
  return isGone(state.view.members.find(({ id }) => id === peer.id)?.status) && !isReachable(state, peer);
}

/** Like `isDead`, but by ID. A member that was removed counts too. */
export function isKnownDead(state: AlertsState, id: MemberId): boolean {
  const peer = state.peers.get(id);
  return id !== state.options.self && (peer === undefined || isDead(state, peer));
}

export function isGone(status: MemberStatus | undefined): boolean {
  return status === 'dead' || status === 'left';
}

/**
 * Call this when a request or response arrives from a peer. Returns true if this member was cut off until now, meaning
 * it had not heard from any peer for `delayPerMemberMs`. In that case its view of the others is out of date.
 */
export function hear(state: AlertsState, peer: Peer): boolean {
  const wasCutOff =
    state.nowMs - state.heardMs >= state.view.delayPerMemberMs &&
    [...state.peers.values()].every(({ failing, goneMs }) => failing !== null || goneMs !== null);
  state.heardMs = state.nowMs;
  for (const back of wasCutOff ? state.peers.values() : peer.goneMs === null ? [] : [peer]) {
    back.goneMs = null;
    back.failing = null;
    back.backoffMs = firstBackoffMs;
    resume(state, back);
    beginCatchUp(state, back);
  }
  return wasCutOff;
}

/**
 * Handles a failed call to the peer. Its entries return to the front of the queue and are resent after a delay, in
 * smaller batches. An entry that is rejected even when sent alone moves to the back of the queue.
 */
export function peerFailed(state: AlertsState, peer: Peer, failed: Call, isRejected: boolean): void {
  peer.retryAtMs = state.nowMs + peer.backoffMs;
  peer.backoffMs = Math.min(peer.backoffMs * 2, 5000, Math.max(firstBackoffMs, state.view.delayPerMemberMs / 2));
  if (failed.kind === 'deletion') peer.deletions.add(failed.topic);
  if (failed.kind === 'silences') for (const id of failed.ids) peer.silences.add(id);
  if (failed.kind !== 'publications' && failed.kind !== 'completions') return;
  // If several concurrent calls fail, count them as one failure.
  if (failed.halvings === peer.halvings) peer.halvings = Math.min(mostHalvings, peer.halvings + 1);
  if (failed.kind === 'completions') peer.tellAtMs = state.nowMs;
  // A note that the peer can't read must not keep the completions from it.
  if (failed.kind === 'completions' && !isRejected) {
    peer.notes.unshift(...failed.notes);
    for (const one of failed.held) peer.held.set(heldRowKey(one.publication), one);
  }
  if (failed.kind === 'publications') {
    const isAlone = isRejected && failed.sequences.length === 1;
    if (isAlone) peer.publications.push(...failed.sequences);
    else peer.publications = mergeSorted(failed.sequences, peer.publications);
  } else if (isRejected && failed.keys.length === 1) peer.tells.push(...failed.keys);
  else peer.tells.unshift(...failed.keys);
}

function mergeSorted(failed: readonly number[], waiting: readonly number[]): number[] {
  return [...new Set([...failed, ...waiting])].sort((a, b) => a - b);
}

export function queueDeletion(peer: Peer, topic: string): void {
  peer.deletions.add(topic);
}

export function setSynced(state: AlertsState, isSynced: boolean): void {
  state.syncedWallMs = isSynced ? state.wallMs : null;
}
