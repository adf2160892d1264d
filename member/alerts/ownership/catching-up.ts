/**
 * While two members have no contact, one may keep events for the other. An owner that went on without them would make
 * them late. So until a peer has handed over its backlog, the owner asks it before sending anything (rule D38).
 */
import type { Millis } from '../../base/deadline.ts';
import type { MemberId } from '../../base/ids.ts';
import type { EventCopy } from '../model/copy.ts';
import { joinKey } from '../model/event-key.ts';
import type { AlertsState, OutboxEntry, Peer } from '../state.ts';
import { ageMs } from '../step/age.ts';
import type { AskedEvent } from '../wire/messages.ts';

/** An answer names at most this many events, the oldest of each ID first. Later answers name the rest. */
const namedLimit = 5_000;

export function beginCatchUp({ nowMs }: AlertsState, peer: Peer): void {
  peer.catchUp = { sinceMs: nowMs, advancedMs: nowMs, isBacklogOver: false };
}

/** A peer that hands nothing over for this long can't reach this member, and new alerts must not wait for it. */
export function catchUpPatienceMs({ view }: AlertsState): Millis {
  return Math.max(10_000, 3 * view.delayPerMemberMs);
}

export function isCatchingUp(state: AlertsState, { catchUp, hasCalled }: Peer): boolean {
  // A peer that has not got through to this member yet may still be collecting a backlog.
  if (catchUp === null || (catchUp.isBacklogOver && hasCalled)) return false;
  return state.nowMs - catchUp.advancedMs < catchUpPatienceMs(state);
}

/** Called when this member has accepted events from the peer, of which the oldest has the given time. */
export function advanceCatchUp(state: AlertsState, { catchUp }: Peer, publishedWallMs: number): void {
  if (catchUp !== null && state.nowMs - ageMs(state, publishedWallMs) < catchUp.sinceMs)
    catchUp.advancedMs = state.nowMs;
}

/** Takes the peer's answer to a call made at `sentMs`. Events that are newer than the contact are no backlog. */
export function hearBacklog({ catchUp }: Peer, sentMs: Millis, backlogAgeMs: Millis): void {
  if (catchUp !== null && sentMs - backlogAgeMs >= catchUp.sinceMs) catchUp.isBacklogOver = true;
}

/** The age of the oldest event that this member holds and the owner may lack, or 0 if there is none. */
export function backlogAgeMs(state: AlertsState, owner: MemberId): Millis {
  let oldestWallMs = state.wallMs;
  for (const { publishedWallMs } of unacknowledged(state, owner))
    oldestWallMs = Math.min(oldestWallMs, publishedWallMs);
  for (const { union, receivedWallMs } of state.pending.values())
    if (union.has(owner)) oldestWallMs = Math.min(oldestWallMs, receivedWallMs);
  return ageMs(state, oldestWallMs);
}

/** The events with these IDs that this member holds and the owner may lack. */
export function backlogOf(state: AlertsState, owner: MemberId, events: readonly AskedEvent[]): readonly EventCopy[] {
  const byId = new Map<string, EventCopy[]>();
  for (const { topic, event } of events) {
    const id = joinKey([topic, event]);
    if (!byId.has(id))
      byId.set(
        id,
        state.lanes
          .get(topic)
          ?.get(event)
          ?.filter(({ union }) => union.has(owner)) ?? [],
      );
  }
  for (const entry of unacknowledged(state, owner))
    if (!state.pending.has(entry.key))
      byId.get(joinKey([entry.publication.topic, entry.publication.event]))?.push(entry);
  return [...byId.values()].flatMap((copies) => copies.slice(0, Math.ceil(namedLimit / byId.size)));
}

function* unacknowledged({ outbox }: AlertsState, owner: MemberId): Iterable<OutboxEntry> {
  for (const entry of outbox.values()) if (entry.unacknowledged.has(owner)) yield entry;
}
