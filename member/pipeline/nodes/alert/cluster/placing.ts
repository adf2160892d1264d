/**
 * Chooses the place of an evaluation's event (rule D16). The owners drop an event whose place is not after the head's.
 *
 * A node that has taken its level from the topic takes that event's place too, once it evaluates the same data. Why:
 * after a wrong clock, its next change would be late.
 *
 * A node whose alert the other members have ended without it gives its own OK the place of theirs, so the owners drop
 * it. A higher level gets a place of its own. Why: a rolling restart must not repeat OKs, but a repeated CRITICAL may
 * restore a page.
 */
import type { SeenState } from '../../../../alerts/ownership/seen.ts';
import type { Head } from '../../../../alerts/publishing/decision.ts';
import { overrules } from '../../../../alerts/publishing/head-position.ts';
import { nextPlace } from '../../../../alerts/publishing/place.ts';
import type { Millis } from '../../../../base/time/deadline.ts';
import type { Placement } from '../events/alert-events.ts';
import type { AlertState } from '../state/alert-state.ts';
import type { Evaluation } from '../state/evaluation.ts';

export interface ClusterFacts {
  /** Whether there are other members. */
  readonly isClustered: boolean;
  /** `[alert] delay-per-member`. */
  readonly delayMs: Millis;
}

/** For a replay or a preview. */
export const noCluster: ClusterFacts = { isClustered: false, delayMs: 0 };

/** The place that follows from the node's own data: the evaluation's time, or just after the node's last place. */
export function ownPlace({ published }: AlertState, evaluation: Evaluation, { isClustered }: ClusterFacts): bigint {
  const { level, timeNs, isSwapped, confirmedNs = null } = evaluation;
  if (confirmedNs !== null) return confirmedNs;

  const isSwappedLowering = isClustered && isSwapped && level < published.sent;
  return nextPlace(timeNs, published.placeNs, isSwappedLowering);
}

/** What `placeAgainstHead` needs of the comparison that `reconcile` has made. */
export interface Comparison {
  readonly ownPlaceNs: bigint;
  /** Undefined if the shared topic has no event of this node. */
  readonly head: SeenState | undefined;
  /** See `Situation`. */
  readonly standing: Head | null;
}

/** The final place of an accepted evaluation. A head that it overtakes counts as dealt with. */
export function placeAgainstHead(state: AlertState, evaluation: Evaluation, comparison: Comparison): Placement {
  const { published } = state;
  const { ownPlaceNs, head, standing } = comparison;
  const differsFromHead = overrules(evaluation.level, standing);

  if (head === undefined) return { placeNs: ownPlaceNs, differsFromHead: differsFromHead && published.isUntold };

  if (differsFromHead) {
    published.pass(head.placeNs);
    return { placeNs: ownPlaceNs > head.placeNs ? ownPlaceNs : head.placeNs + 1n, differsFromHead };
  }

  // The owed event is the head's twin. A later place would be the one that the others give their next late point.
  const isOwedTwin =
    published.owedTopics !== undefined && head.timeNs === evaluation.eventNs && evaluation.level === published.sent;
  // The others have ended the alert without this member. In a later place, its OK could be sent once more.
  const isEnding = evaluation.level === 0 && published.sent !== 0;
  const isEndedAlready = isEnding && head.level === 'OK' && standing?.position === 'reached';

  return { placeNs: isOwedTwin || isEndedAlready ? head.placeNs : ownPlaceNs, differsFromHead };
}
