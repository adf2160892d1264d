/**
 * Tells an owner that is catching up, for example after a partition, which events this member still keeps for it (rule
 * D38). That owner then waits for them, and doesn't send newer ones first. `answering-owners.ts` calls it, and
 * `peers/catching-up.ts` is the other side.
 */
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { EventCopy } from '../model/copy.ts';
import { joinKey } from '../model/event-key.ts';
import { unacknowledgedBy } from '../publishing/outbox.ts';
import { ageMs } from '../step/age.ts';
import type { AskedEvent } from '../wire/messages.ts';
import type { OwnershipState } from './state.ts';

/** An answer names at most this many events, the oldest of each ID first. Later answers name the rest. */
const namedLimit = 5_000;

/** The age of the oldest event that this member holds and the owner may lack, or 0 if there is none. */
export function backlogAgeMs(state: OwnershipState, owner: MemberId): Millis {
  let oldestWallMs = state.wallMs;
  for (const { publishedWallMs } of unacknowledgedBy(state, owner))
    oldestWallMs = Math.min(oldestWallMs, publishedWallMs);
  for (const { knownOwners, receivedWallMs } of state.pending.values())
    if (knownOwners.has(owner)) oldestWallMs = Math.min(oldestWallMs, receivedWallMs);

  return ageMs(state, oldestWallMs);
}

/** The events with these IDs that this member holds and the owner may lack. */
export function backlogOf(state: OwnershipState, owner: MemberId, events: readonly AskedEvent[]): readonly EventCopy[] {
  const byId = new Map<string, EventCopy[]>();
  for (const { topic, event } of events) {
    const id = joinKey([topic, event]);
    if (byId.has(id)) continue;

    const lane = state.lanes.get(topic)?.get(event) ?? [];
    const owned = lane.filter(({ knownOwners }) => knownOwners.has(owner));
    byId.set(id, owned);
  }

  for (const entry of unacknowledgedBy(state, owner))
    if (!state.pending.has(entry.key))
      byId.get(joinKey([entry.publication.topic, entry.publication.event]))?.push(entry);

  return [...byId.values()].flatMap((copies) => copies.slice(0, Math.ceil(namedLimit / byId.size)));
}
