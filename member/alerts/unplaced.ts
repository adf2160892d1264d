/**
 * Judges the events that were stored without a place (rule D16). A member before 0.3.0 stored them so, and so did each
 * member of its cluster. They are ordered by their time, and only those of `stateChangesOnly` are dropped.
 */
import type { Publication } from './model/publication.ts';

type Placed = Pick<Publication, 'level' | 'placeNs'>;

/** The facts are those of `ownership/deduplication.ts`. */
export function verdictOnUnplaced(
  { level, placeNs, stateChangesOnly, stateChangesIntervalNs: intervalNs }: Publication,
  head: Placed | null,
  facts: { readonly overtaker: Placed | null } & Readonly<
    Record<'isExpired' | 'isTwinSent' | 'mayHaveChanged', boolean>
  >,
): 'send' | 'late' | 'no-change' {
  if (facts.isExpired) return 'late';
  if (!stateChangesOnly) return 'send';
  if (facts.overtaker !== null) return 'late';

  // Such a release recorded an event's state before it had sent the event.
  if (head === null || facts.isTwinSent) return 'send';
  if (placeNs < head.placeNs) return 'late';

  const isDue = intervalNs !== 0n && placeNs - head.placeNs >= intervalNs;
  return level === head.level && !isDue && !facts.mayHaveChanged ? 'no-change' : 'send';
}
