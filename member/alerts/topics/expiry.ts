/**
 * Forgets recovered alerts after `[alert] keep-recovered` (rule D23), so that a topic doesn't grow for ever.
 *
 * That needs care in a cluster, because a stored recovery is also what overrules the older levels on other members. A
 * member that was away since before an expiry may still hold alerts that have ended. So members compare their times of
 * expiry when they sync, and what only such a member has of that time is dropped.
 */
import { memberId, type MemberId } from '../../base/cluster/ids.ts';
import { ownOf } from '../../base/values/own-members.ts';
import { alertKey, joinKey } from '../model/event-key.ts';
import type { Register } from '../model/register.ts';
import type { PeersState } from '../peers/state.ts';
import { ageMs } from '../step/age.ts';
import type { StepContext, StepState } from '../step/state.ts';
import type { Expiry, SyncAnswer, WireRegister } from '../wire/messages.ts';
import { dropAllHeld, heldIn } from './held.ts';
import type { Outline } from './registers.ts';
import type { TopicsState } from './state.ts';
import { forgetEvent } from './topics.ts';

/** Call this regularly. An alert that is still in use stays. */
export function expireRecovered(
  { state, out }: StepContext<TopicsState & PeersState>,
  isInUse: (topic: string, event: string) => boolean,
): void {
  if (!isExpiring(state)) return;

  let { expiredMs } = state.expiry;
  for (const topic of state.topics.values()) {
    if (topic.levelCounts.OK === 0) continue;
    for (const [event, newest] of topic.events.outlines()) {
      if (!isExpired(state, newest) || isInUse(topic.id, event)) continue;

      const heads = [newest, ...(topic.otherSources.get(event)?.values() ?? [])];
      if (!heads.every((head) => isExpired(state, head))) continue;

      if (!topic.isInline) expiredMs = Math.max(expiredMs, ...heads.map(({ completedMs }) => completedMs));
      forgetEvent(out, topic, event);
    }
  }

  for (const [id, events] of state.closedInline)
    for (const [event, register] of events.outlines())
      if (isExpired(state, register) && events.delete(event)) out.write('alert-inline', joinKey([id, event]), null);

  if (expiredMs > state.expiry.expiredMs) saveExpiry({ state, out }, { ...state.expiry, expiredMs });
}

/** In a cluster, this member must not have missed anything. */
function isExpiring({ options, view, syncedWallMs }: PeersState): boolean {
  return options.keepRecoveredMs > 0 && (!view.isInitialized || syncedWallMs !== null);
}

function isExpired(state: StepState, { level, completedMs }: Outline): boolean {
  return level === 'OK' && ageMs(state, completedMs) >= state.options.keepRecoveredMs;
}

/** Whether an event has waited so long that a recovery after it may have expired. Its retries are over by then. */
export function hasOutlivedRecoveries(state: PeersState, receivedWallMs: number): boolean {
  const { keepRecoveredMs, handlerRetryForMs } = state.options;
  const isOld = keepRecoveredMs > 0 && ageMs(state, receivedWallMs) > Math.max(keepRecoveredMs, 2 * handlerRetryForMs);
  return isOld && state.peers.size > 0;
}

type Facts = Pick<SyncAnswer, 'expiredMs' | 'syncedMs'>;

/** What a sync's answer says about expiry. */
export function expiryFacts(state: TopicsState, peer: MemberId): Required<Facts> {
  return { expiredMs: state.expiry.expiredMs, syncedMs: lastSyncMs(state, peer) };
}

/** A peer that is new to this member can't know of anything later than its last sync with any other. */
function lastSyncMs({ expiry: { syncedMs }, wallMs }: TopicsState, peer: MemberId): number {
  const all = Object.values(syncedMs);
  return ownOf(syncedMs, peer) ?? (all.length === 0 ? wallMs : Math.max(...all));
}

/** Whether the peer has expired recoveries that this member may never have got. */
export function hasMissedExpiry(state: TopicsState, peer: MemberId, { expiredMs }: Facts): boolean {
  return lastSyncMs(state, peer) < (expiredMs ?? 0);
}

/** Whether a state from a peer's sync belongs to an alert that this member has expired, or soon would. */
export function wouldBringBack(
  state: TopicsState,
  { topic, event }: Pick<WireRegister, 'topic' | 'event'>,
  register: Pick<Register, 'level' | 'completedMs'>,
  { syncedMs }: Facts,
): boolean {
  const { expiredMs } = state.expiry;
  if (register.completedMs > expiredMs || state.topics.get(topic)?.events.has(event) === true) return false;
  return register.level === 'OK' || (syncedMs ?? Infinity) < expiredMs;
}

/** Call this at the end of a sync. `theirs` is set if this member has missed an expiry, and lists the peer's alerts. */
export function followExpiry(
  context: StepContext<TopicsState & PeersState>,
  peer: MemberId,
  facts: Facts,
  theirs: ReadonlySet<string> | null,
): void {
  const { state, out } = context;
  const expiredMs = facts.expiredMs ?? 0;
  for (const topic of theirs === null ? [] : state.topics.values()) {
    if (topic.isInline) continue;

    const isEnded = (event: string): boolean => theirs?.has(alertKey({ topic: topic.id, event })) === false;
    for (const [event, { completedMs }] of topic.events.outlines())
      if (completedMs <= expiredMs && isEnded(event)) forgetEvent(out, topic, event);

    dropAllHeld(
      context,
      heldIn(state, topic.id).filter(({ publication }) => isEnded(publication.event)),
    );
  }

  const known = Object.entries(state.expiry.syncedMs).filter(([id]) => state.peers.has(memberId(id)));
  saveExpiry(context, {
    expiredMs: Math.max(state.expiry.expiredMs, expiredMs),
    syncedMs: Object.fromEntries([...known, [peer, state.wallMs]]),
  });
}

export function saveExpiry({ state, out }: StepContext<TopicsState>, expiry: Expiry): void {
  state.expiry = expiry;
  out.write('alert-expiry', 'all', expiry);
}
