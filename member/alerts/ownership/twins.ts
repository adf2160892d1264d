/**
 * Finds out whether a *twin* of an event has been sent (rule D15). Twins are the same evaluation, published by several
 * members. Usually they have the same key. If the members have given them different places, their keys differ, and only
 * this index connects them.
 *
 * Twins that a `publish` handler forwards are one event only if they have the same place (rule D16). Why: after a
 * split, the first topic may send both, with an OK between them. A sent twin does not count if a point from the future
 * has placed a lower level far after it, even if that level still waits to be sent. Why: after a split, that OK may
 * have followed the twin, and would stay. Behind a higher level, it does count. Why: a member that lags would end a fault
 * that has returned.
 *
 * A member remembers its ordinals for an hour. If they would fill a tenth of the memory, it forgets the oldest.
 *
 * Twins have the same topic, event ID, event time, level, group and *ordinal*, which numbers a member's otherwise
 * identical publications: first, second and so on. Summaries must also list the same events. If two groups share an ID,
 * they are two events, as on a single member. So are those of two tasks that reach different receivers (`rivals.ts`).
 */
import { twinKeyOf } from '../model/event-key.ts';
import { levelRank } from '../model/level.ts';
import { farNs } from '../publishing/place.ts';
import type { Placed } from './deduplication.ts';
import { isRival } from './rivals.ts';
import type { OwnershipState } from './state.ts';

/** Call this whenever a key enters or leaves `state.pending` or `state.completed`. */
export function indexTwin({ twins, pending, completed }: OwnershipState, key: string): void {
  const twin = twinKeyOf(key);
  if (twin === key) return;

  const keys = (twins.get(twin) ?? []).filter((other) => other !== key);
  if (pending.has(key) || completed.has(key)) keys.push(key);
  if (keys.length === 0) twins.delete(twin);
  else twins.set(twin, keys);
}

/** Whether the event follows a point from the future. Only then can its plain twin be overruled. */
export function isPlacedFarAhead({ placeNs, timeNs }: Placed & { readonly timeNs: bigint }): boolean {
  return placeNs > timeNs + farNs;
}

/**
 * Whether a wrong clock has placed a lower level far after the event's own time. A member that was cut off has not seen
 * that clock. Its twin lies before the head, so it does not show that the receiver still has the event's level.
 */
export function isPlainTwinOverruled(event: Placed & { readonly timeNs: bigint }, head: Placed | null): boolean {
  if (head === null || head.placeNs >= event.placeNs) return false;
  return head.placeNs > event.timeNs + farNs && levelRank(head.level) < levelRank(event.level);
}

/**
 * Whether another twin of this event has been sent, or is being sent. The *plain* twin is the one whose place is its
 * time.
 */
export function hasSentTwin(state: OwnershipState, key: string, ignoresPlainTwin = false): boolean {
  const { twins, pending, completed } = state;
  if (twins.size === 0) return false;
  const twin = twinKeyOf(key);
  const hasBegun = (one: string): boolean =>
    pending.get(one)?.deliveries.some(({ outcome }) => outcome === 'accepted' || outcome === 'unmatched') === true;
  // In a split, both twins may have begun. Each would make the other late, and the remaining handlers would get neither.
  const isSent = (other: string): boolean =>
    completed.get(other)?.outcome === 'handled' || (hasBegun(other) && !hasBegun(key));

  const own = pending.get(key)?.publication;
  const isRivals = (other: string): boolean =>
    own !== undefined && isRival(state, own, completed.get(other)?.group ?? pending.get(other)?.source);

  const placedTwins = twins.get(twin) ?? [];
  const candidates = ignoresPlainTwin ? placedTwins : [twin, ...placedTwins];
  return candidates.some((other) => other !== key && isSent(other) && !isRivals(other));
}
