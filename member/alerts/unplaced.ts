/**
 * How events are ordered and dropped while a member before 0.3.0 is in the cluster (rule D16, "Places beside older
 * members"). This file can go with the support for those members.
 */
import { isNodeKind, type Publication } from './model/publication.ts';
import type { EventState } from './model/register.ts';
import { allKnowPlaces, type Versions } from './older-members.ts';

type Placed = Pick<Publication, 'level' | 'placeNs'>;

/**
 * While some member knows no places, owners order events by their time, and drop only those of `stateChangesOnly`.
 * `lastNotified` is the last published state of the alert, if this event is a recovery.
 */
export function withoutPlace(publication: Publication, lastNotified: EventState | undefined): Publication {
  const { kind, timeNs } = publication;
  if (!isNodeKind(kind)) return { ...publication, placeNs: timeNs };
  // Another member has ended the alert before, for example while this one was down.
  const stateChangesOnly =
    publication.stateChangesOnly || (lastNotified?.level === 'OK' && lastNotified.timeNs < timeNs);
  return { ...publication, placeNs: timeNs, kind: 'unplaced', afterNs: 0n, stateChangesOnly };
}

/** Whether the event is judged here, instead of in `ownership/deduplication.ts`. */
export function isUnplaced(view: Versions, { kind }: Publication): boolean {
  return kind === 'unplaced' || (!allKnowPlaces(view) && !isNodeKind(kind) && kind !== 'correction');
}

/** The facts are those of `ownership/deduplication.ts`. */
export function verdictOnUnplaced(
  { kind, level, placeNs, stateChangesOnly, stateChangesIntervalNs: intervalNs }: Publication,
  head: Placed | null,
  facts: { readonly overtaker: Placed | null } & Readonly<
    Record<'isExpired' | 'isTwinSent' | 'mayHaveChanged', boolean>
  >,
): 'send' | 'late' | 'no-change' {
  if (facts.isExpired) return 'late';
  if (kind !== 'unplaced' || !stateChangesOnly) return 'send';
  if (facts.overtaker !== null) return 'late';

  // Such a member records an event's state before it has sent the event.
  if (head === null || facts.isTwinSent) return 'send';
  if (placeNs < head.placeNs) return 'late';

  const isDue = intervalNs !== 0n && placeNs - head.placeNs >= intervalNs;
  return level === head.level && !isDue && !facts.mayHaveChanged ? 'no-change' : 'send';
}
