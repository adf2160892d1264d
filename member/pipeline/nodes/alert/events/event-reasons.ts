/** Decides whether an accepted evaluation has an event, of which kind, and for which topics. Nothing here changes state. */
import type { NodeKind } from '../../../../alerts/model/publication.ts';
import type { NodeTopics } from '../../../ports/attached-run.ts';
import type { AlertTraits } from '../definition/node-traits.ts';
import type { AlertState } from '../state/alert-state.ts';
import type { Evaluation } from '../state/evaluation.ts';

/** Why there is an event. At least one of these holds. */
export interface EventReasons {
  /** Kapacitor 1.5.4 would have an event. Only then is the point or batch passed on to the nodes below. */
  readonly isDue: boolean;
  /** The level has changed while its event was held back. */
  readonly isOwed: boolean;
  /** The shared topic was last told another level. */
  readonly isDisputed: boolean;
  /** The topic's receivers may have been told another level through another topic. */
  readonly isRepeatOwed: boolean;
  /** See `Published`. */
  readonly owedTopics: readonly string[] | undefined;
}

/** Call this once the evaluation is the group's level. Undefined if it has no event. */
export function findReasons(
  state: AlertState,
  evaluation: Evaluation,
  differsFromHead: boolean,
  traits: AlertTraits,
): EventReasons | undefined {
  const { isFlapping } = state.level;
  const { sent, owedTopics } = state.published;

  const isDue = evaluation.isAgain !== true && isDueInOriginal(state, evaluation, traits);
  const isOwed = evaluation.level !== sent && !isFlapping;
  const isDisputed = differsFromHead && !isFlapping;
  const isFound = evaluation.isAgain !== true && evaluation.isWorstCase !== true;
  const isRepeatOwed = state.published.isRepeatOwed && evaluation.level !== 0 && isFound && !isFlapping;

  return isDue || isOwed || isDisputed || isRepeatOwed || owedTopics !== undefined
    ? { isDue, isOwed, isDisputed, isRepeatOwed, owedTopics }
    : undefined;
}

function isDueInOriginal({ level }: AlertState, evaluation: Evaluation, traits: AlertTraits): boolean {
  // As in Kapacitor 1.5.4, the recovery of a batch is sent even while the alert is flapping.
  if (evaluation.level === 0 && (evaluation.batch !== undefined || !level.hasChanged)) return level.hasChanged;
  if (level.isFlapping) return false;

  return level.hasChanged || !traits.isStateChangesOnly || level.isRepeatDue(evaluation.eventNs, traits.repeatEveryNs);
}

/** The owners drop and merge events by their kind (rule D16). */
export function kindOf(
  state: AlertState,
  evaluation: Evaluation,
  reasons: EventReasons,
  traits: AlertTraits,
): NodeKind {
  if (evaluation.isAgain === true) return 'change';
  if (evaluation.level !== 0 && traits.reportsPoints) return 'point';

  const isOnlyForOwedTopics = !reasons.isDue && reasons.owedTopics !== undefined;
  const isUnchanged = evaluation.level === state.published.sent && !reasons.isDisputed && !isOnlyForOwedTopics;
  return isUnchanged ? 'repeat' : 'change';
}

/** Whether the level has only returned to the last one sent while it was inhibited, so that the handlers have missed nothing. */
export function isNoNews({ level, published }: AlertState, traits: AlertTraits): boolean {
  const isRepeatedAnyway = level.current !== 0 && !traits.isStateChangesOnly;
  return published.wasInhibited && level.hasChanged && level.current === published.sent && !isRepeatedAnyway;
}

/** Whether this topic gets the event. One that only corrects the shared topics leaves out this member's own handlers. */
export function isMeantFor(topic: string, reasons: EventReasons, topics: NodeTopics): boolean {
  if (reasons.isDue || reasons.isOwed || (reasons.isRepeatOwed && topic === topics.topic)) return true;
  return reasons.owedTopics?.includes(topic) === true || (reasons.isDisputed && topic !== topics.inlineTopic);
}
