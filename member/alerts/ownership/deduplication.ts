/**
 * Decides whether an event is still news, as the table of rule D16 does. Several members publish the same alert, and
 * their events reach an owner in any order. So the owner compares each with the *head*, the last event of its source
 * that was not dropped. This file keeps no state, and `deduplication-facts.ts` gathers what it needs.
 *
 * A store from before format 4 may hold waiting events that have no place. They are ordered by their time, and only
 * those of nodes with `stateChangesOnly()` are dropped.
 *
 * If the head is newer than the previous event of a repeat's publisher, another member has repeated the alert
 * meanwhile. So the receiver gets the repeats of only one member. If that member fails, it gets those of another.
 */
import { levelRank } from '../model/level.ts';
import type { Publication } from '../model/publication.ts';

/**
 * `late` means that a newer event or a twin has been sent. `no-change` means that the receiver has this level already.
 */
export type EventVerdict = 'send' | 'late' | 'no-change';
export type Placed = Pick<Publication, 'level' | 'placeNs'>;
type Event = Placed & Pick<Publication, 'kind' | 'afterNs' | 'isStateOnly' | 'recoverable'>;

/** Writers with their own timers mix up the points of this span. */
const mixedNs = 60_000_000_000n;

export interface Facts {
  /** It has waited so long that a recovery after it may have expired. */
  readonly isExpired: boolean;
  /** A later event of the source that this handler has had already. */
  readonly overtaker: Placed | null;
  /** It has been sent, perhaps as a twin that another member has given another place. */
  readonly isTwinSent: boolean;
  /** Another member has published the same change in a later place, and a handler has begun with that one. */
  readonly isBegunInLaterPlace: boolean;
  /** Some handler has begun with it. */
  readonly hasBegun: boolean;
  /** The receiver may not be on the head's level: an owner is silent, the head is out of date, or this handler has skipped it. */
  readonly mayHaveChanged: boolean;
}

/** `head` is null for a source's first event. */
export function verdictOn(event: Event, head: Placed | null, facts: Facts): EventVerdict {
  const { kind, level, placeNs } = event;
  const { overtaker, isTwinSent } = facts;
  const heard = [head, overtaker].filter((one) => one !== null);
  const later = heard.filter((one) => one.placeNs > placeNs);
  if (facts.isExpired || (kind === 'point' && isTwinSent)) return 'late';

  // Without recoveries, each point is news of its own, and the receiver keeps no level that it could make wrong.
  if (kind === 'point' && !event.recoverable && later.every((one) => one.placeNs - placeNs < mixedNs)) return 'send';

  // A summary speaks of other events than a later one does, so it is only left out if it would be a false recovery.
  if (kind === 'summary') return level === 'OK' && later.some((one) => one.level !== 'OK') ? 'late' : 'send';
  if (kind === 'correction') return overtaker !== null || later.length > 0 ? 'late' : 'send';
  // Several members may pass one clear on, each with the time of the last event that it knows.
  if (kind === 'cleared' && head?.level === 'OK' && head.placeNs === placeNs) return 'late';

  if (kind !== 'change' && kind !== 'repeat') {
    // A point or a passed-on event. Members may get different points, and all are reported, but only the newest one says
    // what the level is.
    const isOutranked = heard.some((one) => one.placeNs === placeNs && levelRank(one.level) > levelRank(level));
    return isOutranked || later.some((one) => one.level !== level) ? 'late' : 'send';
  }

  if (overtaker !== null || facts.isBegunInLaterPlace || (head !== null && head.placeNs >= placeNs)) return 'late';

  const hasHeadLevel = level === head?.level;
  // It tells nobody anything, but moves the head on, so that a member that lags can't reopen what was held back.
  if (event.isStateOnly) return hasHeadLevel || (level === 'OK' && !isTwinSent) ? 'send' : 'late';
  if (isTwinSent) return 'late';
  if (kind === 'change') return hasHeadLevel && !facts.mayHaveChanged ? 'no-change' : 'send';

  // A repeat that one handler has begun with becomes the head, so the others must not stay on another level.
  if (facts.hasBegun && !hasHeadLevel) return 'send';
  return head !== null && head.placeNs > event.afterNs ? 'no-change' : 'send';
}
