/**
 * Keeps track of the calls to other members that are under way, and chooses their timeouts. When a call fails, its
 * entries go back into the peer's queues, and are sent again with backoff until the peer responds.
 */
import { present } from '../../base/errors/assert.ts';
import type { Millis } from '../../base/time/deadline.ts';
import { heldRowKey } from '../model/copy.ts';
import type { AlertsOutput } from '../step/alerts-io.ts';
import type { StepState } from '../step/state.ts';
import type { PeerRequest } from '../wire/messages.ts';
import { waitingOkKey } from './batches.ts';
import { waitMs } from './batching.ts';
import { isStarved } from './starvation.ts';
import { firstBackoffMs, type Call, type Peer, type PeersState, type RunningCall } from './state.ts';

/** The slowest supported network speed between members: 200 kB/s. */
const slowestBytesPerMs = 200;

/** Enough to bring the largest batch down to one entry. */
const mostHalvings = 11;

const startingMs = 10_000;

/**
 * The response timeout. It is much shorter than the delay before the next owner takes over. A member that has just
 * started is still loading code and opening connections, and must not take its own slowness for theirs. Nor must a
 * starved one.
 */
export function callTimeoutMs(state: PeersState): Millis {
  const isStarting = state.syncedWallMs === null && state.nowMs - state.startedMs < startingMs;
  const { delayPerMemberMs } = state.view;
  return Math.max(isStarting ? 2_500 : 200, isStarved(state) ? 2 * delayPerMemberMs : Math.floor(delayPerMemberMs / 4));
}

/**
 * The timeout starts out short, so that events lost in transit are resent before the next owner takes over. It doubles
 * after each failure, so that a peer that is merely slow is not sent the same events over and over.
 */
export function timeoutMs(state: PeersState, { halvings }: Peer, bytes: number): Millis {
  return (2 * callTimeoutMs(state) + Math.floor(bytes / slowestBytesPerMs)) * 2 ** Math.min(halvings, 4);
}

/** Registers a call, and returns the output that makes it. */
export function call(state: PeersState, details: Call, message: PeerRequest, timeoutMs: Millis): AlertsOutput {
  const token = state.nextToken++;
  state.calls.set(token, { ...details, dueMs: state.nowMs + timeoutMs });
  noteCall(state, present(state.peers.get(details.to), 'only peers are called'), details);
  return { kind: 'send', to: details.to, token, message, timeoutMs };
}

function noteCall(state: PeersState, peer: Peer, details: Call): void {
  if (details.kind === 'publications') {
    peer.isPublishing = true;
    peer.publishAtMs = state.nowMs + waitMs(state, 'publish');
  } else if (details.kind === 'completions') {
    peer.isTelling = true;
    if (details.keys.length + details.held.length + details.waitingOks.length > 0) peer.lastTellMs = state.nowMs;
  } else if (details.kind === 'ask') peer.askCalls++;
}

/** Undefined if the call was given up, or its peer has been removed. */
export function endCall(
  state: PeersState,
  token: number,
): { readonly peer: Peer; readonly details: RunningCall } | undefined {
  const details = state.calls.get(token);
  const peer = details && state.peers.get(details.to);
  state.calls.delete(token);
  if (details === undefined || peer === undefined) return undefined;

  if (details.kind === 'publications') peer.isPublishing = false;
  if (details.kind === 'completions') peer.isTelling = false;
  if (details.kind === 'ask') peer.askCalls--;
  return { peer, details };
}

/** Called when the peer responds. Queued entries can then be sent immediately. */
export function peerAnswered({ nowMs }: StepState, peer: Peer, answered: Call): void {
  if (answered.kind === 'ask') peer.answeredMs = nowMs;
  peer.failing = null;
  peer.backoffMs = firstBackoffMs;
  peer.retryAtMs = Number.NEGATIVE_INFINITY;

  if (answered.kind === 'publications' || answered.kind === 'completions')
    peer.halvings = Math.max(0, peer.halvings - 1);
}

/** Ends the backoff for a peer that is evidently running, so that it gets its backlog at once and in full batches. */
export function resume({ calls, nowMs }: PeersState, peer: Peer): void {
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

/**
 * Handles a failed call to the peer. Its entries return to the front of the queue and are resent after a delay, in
 * smaller batches. An entry that is rejected even when sent alone moves to the back of the queue.
 */
export function peerFailed(state: StepState, peer: Peer, failed: Call, isRejected: boolean): void {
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
    for (const name of failed.waitingOks) peer.waitingOks.set(waitingOkKey(name), name);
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
