/** Finds the twins of an event: the same evaluation, which another member has given another place (rule D15). */
import { twinKeyOf } from '../model/event-key.ts';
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

export function hasSentTwin({ twins, pending, completed }: OwnershipState, key: string): boolean {
  if (twins.size === 0) return false;
  const twin = twinKeyOf(key);
  const hasBegun = (one: string): boolean =>
    pending.get(one)?.deliveries.some(({ outcome }) => outcome === 'accepted' || outcome === 'unmatched') === true;
  // In a split, both twins may have begun. Each would make the other late, and the remaining handlers would get neither.
  const isSent = (other: string): boolean =>
    completed.get(other)?.outcome === 'handled' || (hasBegun(other) && !hasBegun(key));
  return [twin, ...(twins.get(twin) ?? [])].some((other) => other !== key && isSent(other));
}
