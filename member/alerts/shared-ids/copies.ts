/**
 * Lets every member know each waiting OK of a shared event (rule D54). Whoever sends the ID's next page can then put the
 * OK before it, and another member takes over if the keeper is dead. Only the handler's ID travels, not its options.
 *
 * Every member knows a waiting OK. The member that would have sent it is its *keeper*, and has it on disk. The others
 * get a copy with the completions, keep it in memory, and get it again at each sync. Why: any of them may send the ID's
 * next event. If the keeper is dead, the living member with the lowest ID takes its place. An OK of a handler that each
 * member runs for itself has no copies.
 */
import type { MemberId } from '../../base/cluster/ids.ts';
import {
  copyWaiting,
  forgetWaiting,
  noteAlone,
  reviewMs,
  storeWaiting,
  waitingOksOf,
  type WaitingFacts,
  type WaitingOk,
} from '../delivery/waiting-oks.ts';
import { publicationBytes } from '../model/size.ts';
import type { OwnershipState } from '../ownership/state.ts';
import { queueWaitingOk } from '../peers/queues.ts';
import { isKnownDead } from '../peers/reachability.ts';
import type { Peer } from '../peers/state.ts';
import type { StepContext } from '../step/state.ts';
import { fromWirePublication, toWirePublication } from '../wire/events.ts';
import type { WaitingOkName, WaitingOkNews } from '../wire/messages.ts';

/** Makes this member the keeper of an OK, and tells the others. */
export function beginWait(context: StepContext<OwnershipState>, facts: WaitingFacts): void {
  storeWaiting(context, facts);
  tell(context.state, facts);
}

/** The OK has been sent or is no longer needed, on all members. */
export function endWait(context: StepContext<OwnershipState>, waiting: WaitingOk): void {
  forgetWaiting(context, waiting);
  tell(context.state, waiting);
}

/** For a member that has left its cluster. It no longer knows the holders, and another member becomes the keeper. */
export function forgetSharedWaits(context: StepContext<OwnershipState>): void {
  for (const waiting of [...context.state.waitingOks.values()].flat())
    if (waiting.isShared) forgetWaiting(context, waiting);
}

/** Call this when a peer asks for a sync. It loses its copies in a restart. */
export function shareWaitingOks(state: OwnershipState, peer: Peer): void {
  for (const waiting of [...state.waitingOks.values()].flat())
    if (waiting.keeper === state.options.self) tell(state, waiting, [peer]);
}

function tell(state: OwnershipState, facts: WaitingFacts, peers: Iterable<Peer> = state.peers.values()): void {
  if (!facts.isShared) return;

  const name = { event: facts.publication.event, key: facts.key, handler: facts.spec.id };
  for (const peer of peers) queueWaitingOk(state, peer, name);
}

function find(state: OwnershipState, { event, key, handler }: WaitingOkName): WaitingOk | undefined {
  return waitingOksOf(state, event).find((waiting) => waiting.key === key && waiting.spec.id === handler);
}

/** What to say about an OK now. Undefined if another member has become its keeper, and speaks for it. */
export function newsOf(state: OwnershipState, name: WaitingOkName): WaitingOkNews | undefined {
  const waiting = find(state, name);
  if (waiting === undefined) return { ...name, ok: null };
  if (waiting.keeper !== state.options.self) return undefined;

  const { publication, previousLevel, sinceWallMs, places, isRestated } = waiting;
  return {
    ...name,
    ok: { publication: toWirePublication(publication), previousLevel, sinceWallMs, places, isRestated },
  };
}

/** Roughly the size of `newsOf`. */
export function newsBytes(state: OwnershipState, name: WaitingOkName): number {
  const waiting = find(state, name);
  return name.key.length + (waiting === undefined ? 0 : publicationBytes(waiting.publication));
}

export function receiveWaitingOk(context: StepContext<OwnershipState>, news: WaitingOkNews, from: MemberId): void {
  const { state } = context;
  const { key, handler, ok } = news;
  const known = find(state, news);

  if (known?.keeper === state.options.self) {
    // A third member may have heard of the end before this member's copy has reached it.
    if (ok === null) return endWait(context, known);
    // A keeper that returns may have been replaced. Both members then choose the same one.
    if (state.options.self < from) return tell(state, known);
  }

  if (known !== undefined) forgetWaiting(context, known);
  if (ok === null) return;

  // A member that doesn't run the script has no use for the OK.
  const queue = state.handlers.get(ok.publication.topic)?.find(({ spec }) => spec.id === handler);
  if (queue === undefined) return;

  const { spec, isInline } = queue;
  const publication = fromWirePublication(ok.publication);
  copyWaiting(state, { ...ok, key, spec, isInline, isShared: true, publication }, from);
}

/** Returns true if this member has become the keeper. The living members take turns in the order of their IDs. */
export function takeOverIfOrphaned(context: StepContext<OwnershipState>, copy: WaitingOk): boolean {
  const { state } = context;
  const orphanedMs = noteAlone(state, copy, isKnownDead(state, copy.keeper));
  if (orphanedMs < 0) return false;

  const ahead = [...state.peers.keys()].filter((id) => id < state.options.self && !isKnownDead(state, id));
  if (orphanedMs < ahead.length * (reviewMs + state.view.delayPerMemberMs)) return false;

  forgetWaiting(context, copy);
  beginWait(context, copy);
  return true;
}
