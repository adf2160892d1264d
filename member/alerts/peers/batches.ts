/**
 * Takes as much from the queues for another member as fits into one call. `flows/peer-calls.ts` builds the calls from
 * these batches. After failed calls the batches get smaller (`Peer.halvings`), so that one entry which the peer can't
 * take doesn't block the rest.
 */
import { never } from '../../base/time/deadline.ts';
import { heldRowKey, type Held } from '../model/copy.ts';
import { noteBytes, type Note } from '../model/notes.ts';
import type { Publication } from '../model/publication.ts';
import { publicationBytes } from '../model/size.ts';
import type { WaitingOkName } from '../wire/messages.ts';
import type { Peer } from './state.ts';

/** Limits for one call. An entry that exceeds the size limit is sent on its own. */
interface BatchLimit {
  readonly entries: number;
  readonly bytes: number;
}

export const batchLimit = 200;
const usualBatch: BatchLimit = { entries: batchLimit, bytes: 1_000_000 };

/**
 * A busy owner completes a thousand events a second, and its calls take seconds. If one call could not carry all that
 * was completed during the one before, the other owners would fall ever further behind, and take over (rule D18).
 */
const completionsBatch: BatchLimit = { entries: 4_000, bytes: 4_000_000 };

/** How many calls with questions may be under way to one peer. */
const askCallLimit = 4;
const askBatchLimit = 1_000;

interface Batch<Entry> {
  readonly entries: readonly Entry[];
  readonly bytes: number;
}

export function takePublications(peer: Peer, bytesOf: (sequence: number) => number): Batch<number> {
  return takeBatch(peer, peer.publications, bytesOf);
}

/** Each is sent as it is now. Those that have ended meanwhile are left out. */
export function takeHeld(peer: Peer, currentOf: (publication: Publication) => Held | undefined): Batch<Held> {
  const first: Held[] = [];
  for (const [key, { publication }] of peer.held) {
    const current = currentOf(publication);
    if (current === undefined) peer.held.delete(key);
    else if (first.push(current) === batchLimit) break;
  }

  const batch = takeBatch(peer, first, ({ publication }) => publicationBytes(publication));
  for (const { publication } of batch.entries) peer.held.delete(heldRowKey(publication));
  return batch;
}

export function waitingOkKey({ key, handler }: WaitingOkName): string {
  return `${handler} ${key}`;
}

export function takeWaitingOks(peer: Peer, bytesOf: (name: WaitingOkName) => number): Batch<WaitingOkName> {
  const batch = takeBatch(peer, [...peer.waitingOks.values()], bytesOf, completionsBatch);
  for (const name of batch.entries) peer.waitingOks.delete(waitingOkKey(name));
  return batch;
}

/** None while held events or waiting OKs are queued, because those go first. */
export function takeTells(peer: Peer, bytesOf: (key: string) => number): Batch<string> {
  const mustWait = peer.held.size + peer.waitingOks.size > 0;
  return takeBatch(peer, mustWait ? [] : peer.tells, bytesOf, completionsBatch);
}

/** Call this after the three above. */
export function takeNotes(peer: Peer): Batch<Note> {
  const batch = takeBatch(peer, peer.notes, noteBytes, completionsBatch);
  if (!hasNews(peer)) peer.tellAtMs = never;
  return batch;
}

export function mayAsk({ asks, askCalls }: Peer): boolean {
  return asks.size > 0 && askCalls < askCallLimit;
}

export const takeAsks = ({ asks }: Peer): readonly string[] => takeFirst(asks, askBatchLimit);
export const takeSilences = ({ silences }: Peer): readonly string[] => takeFirst(silences, batchLimit);
export const takeDeletions = ({ deletions }: Peer): readonly string[] => takeFirst(deletions, Infinity);

function takeFirst(queue: Set<string>, limit: number): readonly string[] {
  const first: string[] = [];
  for (const entry of queue) {
    first.push(entry);
    if (first.length === limit) break;
  }

  for (const entry of first) queue.delete(entry);
  return first;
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
): Batch<Entry> {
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

/** Whether anything waits for the next call with completions. */
export function hasNews({ tells, notes, held, waitingOks }: Peer): boolean {
  return tells.length + notes.length + held.size + waitingOks.size > 0;
}
