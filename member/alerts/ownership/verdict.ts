/**
 * Decides whether a shared event is still news (rule D16). It is compared with the head of its source: the last event
 * before it that was not dropped. A pending event counts, because every handler gets it first. Only a complete event
 * can make another one late, because only that one is known to have been delivered.
 */
import { never } from '../../base/deadline.ts';
import type { MemberId } from '../../base/ids.ts';
import { levelRank } from '../model/level.ts';
import { isNodeKind, type Level, type Publication } from '../model/publication.ts';
import type { Register } from '../model/register.ts';
import { allKnowPlaces, isUnplacedChange, repeatsUnplaced } from '../older-members.ts';
import { canAnswer, formerOwners } from '../peers/reachability.ts';
import type { PeersState } from '../peers/state.ts';
import type { StepState } from '../step/state.ts';
import { hasOutlivedRecoveries } from '../topics/expiry.ts';
import type { TopicsState } from '../topics/state.ts';
import { findHead, newerOf } from '../topics/topics.ts';
import { isBefore, isDropped, laneOf, pendingBefore } from './pending.ts';
import type { OwnershipState, Pending } from './state.ts';
import { hasSentTwin } from './twins.ts';

type Head = Pick<Register, 'level' | 'placeNs' | 'confirmedMs'>;
type Placed = Pick<Head, 'level' | 'placeNs'>;
type DropReason = 'late' | 'no-change';

/** The newest complete event from this event's source, as far as this member and those that it asked know. */
export function lastComplete(state: TopicsState, { publication, source, told }: Pending): Register | undefined {
  return newerOf(findHead(state, publication.topic, publication.event, source), told ?? undefined);
}

/** Null if the event must be sent. */
export function reasonToDrop(state: OwnershipState, pending: Pending): DropReason | null {
  const { publication, key } = pending;
  const { kind, level, placeNs, afterNs, isStateOnly } = publication;
  if (hasOutlivedRecoveries(state, pending.receivedWallMs)) return 'late';
  const complete = lastComplete(state, pending);
  if (!isNodeKind(kind)) {
    if (complete === undefined || complete.key !== key) return reasonForOtherKind(state, pending, complete);
    // A member of an earlier version records an event's state before it has sent the event.
    return null;
  }
  if (complete?.key === key) return 'late';
  // A twin that tells nobody anything must still move the head, or what its member has held before it would never end.
  const isQuiet = isStateOnly && headBefore(state, pending, complete)?.level === level;
  if (!isQuiet && hasSentTwin(state, key)) return 'late';
  if (kind === 'point') return complete !== undefined && isLateAfter(state, publication, complete) ? 'late' : null;
  if (isSaidByNext(state, pending)) return 'late';
  const head = headBefore(state, pending, complete);
  if (head === undefined) return isStateOnly && level !== 'OK' ? 'late' : null;
  if (placeNs <= head.placeNs) return 'late';
  // Such an event only moves the head on, so that a member that lags can't reopen what was held back.
  if (isStateOnly) return level === 'OK' || level === head.level ? null : 'late';
  // A repeat that one handler has begun with becomes the head, so the others must not stay on another level.
  const hasOvertaken = pending.confirmedMs !== null && head.level !== level;
  if (kind === 'repeat') return head.placeNs > afterNs && !hasOvertaken ? 'no-change' : null;
  return level === head.level && !mayHaveChanged(state, pending, head) ? 'no-change' : null;
}

/** Two members have published one change in different places, and a handler has begun with the later one. */
function isSaidByNext(state: OwnershipState, pending: Pending): boolean {
  const { publication, source, confirmedMs } = pending;
  const lane = laneOf(state, publication);
  if (lane.at(-1) === pending || confirmedMs !== null) return false;
  // If another owner has finished it for some handler, it becomes the head, and the later one counts as unchanged.
  if (pending.deliveries.some(({ outcome }) => outcome !== null && outcome !== 'late')) return false;
  const next = lane.find(
    (one) => one.source === source && one.publication.placeNs > publication.placeNs && !isDropped(one),
  );
  if (next?.publication.kind !== 'change' || next.publication.level !== publication.level) return false;
  // The owner that has begun with the later one may be another, which has then found this one late for its handler.
  return next.confirmedMs !== null || pending.deliveries.some(({ outcome }) => outcome === 'late');
}

/** Whether an event is out of date once the handlers have had this one, which is not placed before it. */
export function isLateAfter({ view }: StepState, event: Publication, head: Placed): boolean {
  switch (event.kind) {
    case 'point':
      return isPointLate(event, head);
    case 'forwarded':
    case 'cleared':
    case 'carried':
    case 'resent':
      return allKnowPlaces(view) && isPointLate(event, head);
    // It speaks of other events than the later summary does, so it is only left out if it would be a false recovery.
    case 'summary':
      return allKnowPlaces(view) && event.placeNs < head.placeNs && event.level === 'OK' && head.level !== 'OK';
    case 'unplaced':
      return isUnplacedChange(event) && event.placeNs < head.placeNs;
    case 'correction':
      return event.placeNs < head.placeNs;
    case 'repeat':
    case 'change':
      return event.placeNs <= head.placeNs;
  }
}

/** Each member may get other points, and all are reported. But only the newest one says what the level is. */
function isPointLate(point: Placed, head: Placed): boolean {
  if (point.placeNs === head.placeNs) return levelRank(point.level) < levelRank(head.level);
  return point.placeNs < head.placeNs && point.level !== head.level;
}

function reasonForOtherKind(
  state: OwnershipState,
  pending: Pending,
  complete: Register | undefined,
): DropReason | null {
  const { publication } = pending;
  if (complete !== undefined && isLateAfter(state, publication, complete)) return 'late';
  const head = isUnplacedChange(publication) ? headBefore(state, pending, complete) : undefined;
  if (head === undefined) return null;
  return repeatsUnplaced(publication, head) && !mayHaveChanged(state, pending, head) ? 'no-change' : null;
}

function headBefore(state: OwnershipState, pending: Pending, complete: Register | undefined): Head | undefined {
  const before = pendingBefore(state, pending, (one) => one.source === pending.source && !isDropped(one));
  if (before === undefined || (complete !== undefined && before.publication.placeNs < complete.placeNs))
    return complete;
  const { level, placeNs } = before.publication;
  // A copy that was dropped as unchanged is as certain as the event that it repeats.
  const sent = pendingBefore(
    state,
    pending,
    (one) => one.source === pending.source && (one.confirmedMs !== null || one.publication.level !== level),
  );
  const isSameLevel = (sent?.publication ?? complete)?.level === level;
  return { level, placeNs, confirmedMs: isSameLevel ? ((sent ?? complete)?.confirmedMs ?? null) : null };
}

/**
 * Whether an owner that does not respond, or a former one, may have sent another level since this member sent the head.
 * The event is then sent even though it repeats the level, because a duplicate is better than a missed change.
 */
function mayHaveChanged(state: PeersState, pending: Pending, { confirmedMs }: Head): boolean {
  const { unanswered, askedMs } = pending;
  const silent = unanswered ?? otherSenders(state, pending).filter((id) => !canAnswer(state, id));
  return silent.some((id) => {
    const peer = state.peers.get(id);
    const lostMs = Math.min(peer?.goneMs ?? never, peer?.failing?.sinceMs ?? never, askedMs);
    return confirmedMs === null || confirmedMs < lostMs;
  });
}

/** The peers that may have sent this event or an earlier one: its owners, and its topic's former owners. */
export function otherSenders(state: PeersState, { union, publication }: Pending): readonly MemberId[] {
  const former = formerOwners(state, publication.topic).filter((id) => !union.has(id));
  return [...union, ...former].filter((id) => state.peers.has(id));
}

/** The level that the alert had before this event, from any source. */
export function previousLevelOf(state: OwnershipState, pending: Pending): Level {
  const { publication, key, trail, told } = pending;
  if (trail.corrects !== undefined) return trail.corrects;
  const complete = newerOf(state.topics.get(publication.topic)?.events.get(publication.event), told ?? undefined);
  if (complete?.key === key) return complete.previousLevel;
  const before = pendingBefore(state, pending, (one) => !isDropped(one));
  const isPendingNewer = before !== undefined && (complete === undefined || !isBefore(before, complete));
  return (isPendingNewer ? before.publication : complete)?.level ?? 'OK';
}
