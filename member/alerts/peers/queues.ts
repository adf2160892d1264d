/**
 * Queues what this member has to send to each other member, and says when it is due. The queues mostly hold keys and
 * sequence numbers. `flows/peer-calls.ts` looks up their present content when it makes the calls.
 */
import { never, type Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import { heldRowKey, type EventCopy, type Held } from '../model/copy.ts';
import type { Note } from '../model/notes.ts';
import type { Publication } from '../model/publication.ts';
import type { StepState } from '../step/state.ts';
import type { WaitingOkName } from '../wire/messages.ts';
import { batchLimit, hasNews, waitingOkKey } from './batches.ts';
import { waitMs } from './batching.ts';
import type { Peer, PeersState } from './state.ts';

/**
 * Maximum number of completions (notices that an event has been handled) queued for an unresponsive peer. Older ones
 * are dropped; the peer catches up when it syncs.
 */
const tellLimit = 10_000;

/** The outbox entries that are still needed. */
type Sequences = Pick<ReadonlySet<number>, 'has'>;

/** What matters here of an outbox entry. */
type Queued = EventCopy & { readonly sequence: number; readonly isStored: boolean };

/** Queues an outbox entry. A spare is a copy that only matters if the first owner does not complete the event. */
export function queuePublication(
  state: PeersState,
  peer: Peer,
  entry: Queued,
  isSpare: boolean,
  outbox: Sequences,
): void {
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
  const burstMs = waitMs(state, entry.owners[0] !== peer.id ? 'backup' : entry.isStored ? 'burst' : 'echo');
  // A copy must not overtake an earlier one in its topic.
  if (peer.spareTopics.has(topic)) releaseSpares(peer, never, outbox);
  if (peer.publications.length === 0) peer.publishAtMs = Math.max(peer.publishAtMs, state.nowMs + burstMs);
  peer.publications.push(sequence);
}

/** Queues the spares that are due, and forgets those at the front whose event is complete. */
export function releaseSpares({ spares, spareTopics, publications }: Peer, upToMs: Millis, outbox: Sequences): void {
  const waiting = spares.findIndex(({ sequence, atMs }) => atMs > upToMs && outbox.has(sequence));
  if (waiting === 0) return;

  for (const { sequence } of spares.splice(0, waiting < 0 ? spares.length : waiting))
    if (outbox.has(sequence)) publications.push(sequence);
  if (spares.length === 0) spareTopics.clear();
}

/** Only one call carries publications at a time, so that a failed one is never overtaken. */
export function publishAtMs(state: StepState, peer: Peer): Millis {
  if (peer.publications.length === 0 || peer.isPublishing) return never;
  return state.isStopping || peer.publications.length >= batchLimit ? 0 : peer.publishAtMs;
}

/** When the next call with completions is due. `never` if there is nothing to tell, or such a call is under way. */
export function tellAtMs(state: StepState, peer: Peer): Millis {
  if (!hasNews(peer) || peer.isTelling) return never;
  return state.isStopping || peer.tells.length >= batchLimit ? 0 : peer.tellAtMs;
}

/** When queued entries can next be sent. Returns `never` if nothing is queued. */
export function peersDeadlineMs(state: PeersState): Millis {
  let next = never;
  for (const peer of state.peers.values()) {
    const dueMs =
      peer.deletions.size + peer.silences.size > 0 ? 0 : Math.min(publishAtMs(state, peer), tellAtMs(state, peer));
    next = Math.min(next, Math.max(dueMs, peer.retryAtMs), peer.spares[0]?.atMs ?? never);
  }

  return next;
}

/** Queues the news about an event: its completion or, if it is still pending when the call is made, its progress. */
export function tell(state: PeersState, peer: Peer, key: string, isOwner: boolean): void {
  peer.tells.push(key);
  peer.tellAtMs = Math.min(peer.tellAtMs, peer.lastTellMs + waitMs(state, isOwner ? 'tellOwner' : 'tellOther'));
  if (peer.tells.length > tellLimit) peer.tells.shift();
}

/** A peer that is away for long misses the oldest notes. A search still finds them on the other members. */
export function queueNote(state: PeersState, peer: Peer, note: Note): void {
  if (peer.notes.push(note) > tellLimit) peer.notes.shift();
  peer.tellAtMs = Math.min(peer.tellAtMs, state.nowMs + waitMs(state, 'tellOther'));
}

export function queueHeld(state: PeersState, peer: Peer, one: Held): void {
  // A peer that is away for long gets the rest when it syncs.
  if (peer.held.size < tellLimit || peer.failing === null) peer.held.set(heldRowKey(one.publication), one);
  peer.tellAtMs = Math.min(peer.tellAtMs, peer.lastTellMs + waitMs(state, 'tellOwner'));
}

/** A peer that is away for long misses the oldest. Its keepers tell it of those that still wait when it syncs. */
export function queueWaitingOk(state: PeersState, peer: Peer, name: WaitingOkName): void {
  const { waitingOks } = peer;
  const [oldest] = waitingOks.keys();
  if (oldest !== undefined && waitingOks.size >= tellLimit && peer.failing !== null) waitingOks.delete(oldest);

  waitingOks.set(waitingOkKey(name), name);
  peer.tellAtMs = Math.min(peer.tellAtMs, peer.lastTellMs + waitMs(state, 'tellOwner'));
}

export function queueDeletion(peer: Peer, topic: string): void {
  peer.deletions.add(topic);
}

export function queueAsk({ peers }: PeersState, to: MemberId, key: string): void {
  peers.get(to)?.asks.add(key);
}

export function queueSilence({ peers }: PeersState, to: MemberId, id: string): void {
  peers.get(to)?.silences.add(id);
}

/** Call this if the peer turns out to have the event. */
export function unqueueHeld({ peers }: PeersState, to: MemberId, publication: Publication): void {
  peers.get(to)?.held.delete(heldRowKey(publication));
}
