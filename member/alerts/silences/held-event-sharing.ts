/**
 * Gives every member a copy of each held event, so that none is lost with the member that has held it (rule D36).
 *
 * This file decides which held events are shared, queues them for the other members, and merges their copies. Of two
 * copies, the one in the later place wins.
 *
 * A new level goes to the disks of all members, with the completions and in syncs. Repeats stay in memory. The later
 * place wins, and then the higher level. A complete event from that place on ends the held one. To an alert node, it is
 * the head (rule D33).
 */
import type { MemberId } from '../../base/cluster/ids.ts';
import { heldRowKey, type Held, type Unsent } from '../model/copy.ts';
import { levelRank } from '../model/level.ts';
import { textHash } from '../../base/values/murmur3.ts';
import type { Publication } from '../model/publication.ts';
import { queueHeld, unqueueHeld } from '../peers/queues.ts';
import type { PeersState } from '../peers/state.ts';
import type { StepContext } from '../step/state.ts';
import { endsHeld, findHeld, heldIn, setHeldInMemory, storeHeld } from '../topics/held.ts';
import { isNewcomer, type TopicsState } from '../topics/state.ts';
import { deletedWallMs, headsOf } from '../topics/topics.ts';
import { checkSoon } from './book.ts';
import type { SilencesState } from './state.ts';

/** Whether the other members keep this event too, if it is held back. */
export function isShared(state: TopicsState, unsent: Unsent): boolean {
  return state.view.isInitialized && isShareable(state, unsent);
}

/** A group's own event is not shared, because its next review makes it again. */
export function isShareable({ topics }: TopicsState, { publication: { topic, roster }, origin }: Unsent): boolean {
  const isInline = topic.startsWith('main:') || topics.get(topic)?.isInline === true;
  return !isInline && !(roster && origin === null);
}

/** Whether another member has held back a later event than this one. This member is lagging then. */
export function isAhead(state: TopicsState, held: Held, { placeNs }: Publication): boolean {
  return held.publication.placeNs > placeNs && isShared(state, held);
}

/** Holds back one of this member's events, unless a later one is known. */
export function hold(context: StepContext<TopicsState & PeersState>, unsent: Unsent, isSilenced: boolean): void {
  const { state } = context;
  const { publication, origin } = unsent;
  const heldWallMs = Math.max(state.wallMs, deletedWallMs(state, publication.topic) + 1);
  const one = { publication, origin, isSilenced, heldWallMs };
  const known = findHeld(state, publication);
  const isForAll = isShared(state, one);
  if (isForAll && (isOver(state, one) || (known !== undefined && compare(one, known) < 0))) return;

  if (known?.publication.level !== publication.level || known.isSilenced !== isSilenced) {
    storeHeld(context, one);
    if (isForAll && !isNewcomer(state)) for (const peer of state.peers.values()) queueHeld(state, peer, one);
  } else if (isForAll && (origin !== null || publication.kind === 'summary'))
    // Only this member sees such a repeat. It keeps the shared place, so that all members release it in one place.
    setHeldInMemory(state, { ...one, publication: { ...publication, placeNs: known.publication.placeNs } });
  // A repeat is not worth a write to the disk, or a call.
  else setHeldInMemory(state, one);
}

/** Takes a copy from another member. Its silence may be over by now. */
export function receiveHeld(context: StepContext<SilencesState>, one: Held, from: MemberId): void {
  const { state } = context;
  const { publication } = one;
  if (!isShared(state, one) || one.heldWallMs <= deletedWallMs(state, publication.topic) || isOver(state, one)) return;

  const known = findHeld(state, publication);
  const order = known === undefined ? 1 : compare(one, known);
  if (order >= 0) unqueueHeld(state, from, publication);
  if (order <= 0) return;

  // This member's alert node takes a silenced level for sent, until it is told that the silence is over.
  const wasSilenced = known?.isSilenced === true && known.publication.level === publication.level;
  storeHeld(context, { ...one, isSilenced: one.isSilenced || wasSilenced });
  checkSoon(state, one);
}

/** Positive if `a` wins. Of two levels in one place, the higher one stands. */
function compare({ publication: a }: Held, { publication: b }: Held): number {
  return a.placeNs === b.placeNs ? levelRank(a.level) - levelRank(b.level) : a.placeNs > b.placeNs ? 1 : -1;
}

/** Whether a complete event has made the held one out of date. */
function isOver({ topics }: TopicsState, one: Held): boolean {
  const topic = topics.get(one.publication.topic);
  return topic !== undefined && headsOf(topic, one.publication.event).some((head) => endsHeld(head, one));
}

/** A newcomer shares nothing before its first sync, which may end what it holds (see `endHeld`). */
export function sharedIn(state: TopicsState, topic: string): readonly Held[] {
  return isNewcomer(state) ? [] : heldIn(state, topic).filter((one) => isShared(state, one));
}

/** What members compare when they sync. Places are left out, because each member has its own last repeat. */
export function heldHash(state: TopicsState, topic: string): string {
  const lines = sharedIn(state, topic).map(({ publication }) => `${publication.level} ${heldRowKey(publication)}`);
  return lines.length === 0 ? '' : textHash(lines.sort().join('\n'));
}
