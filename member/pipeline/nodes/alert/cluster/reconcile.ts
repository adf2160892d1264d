/**
 * Decides what becomes of one evaluation, given the group's state and the *head*: the last event that any member has
 * published for that group (rules D32, D33 and D35). It reads no clock and calls no port, and it changes only what the
 * state knows of the head. `reconciler.ts` gathers its facts, and carries out its verdict.
 *
 * The conversations in `testdata/` show each rule at work. The rules for a change of level are in `level-rules.ts`.
 */
import { levelRank } from '../../../../alerts/model/level.ts';
import type { SeenState } from '../../../../alerts/ownership/seen.ts';
import type { Head, Situation } from '../../../../alerts/publishing/decision.ts';
import {
  compareWithHead,
  isBehindHead,
  isClearAhead,
  isEndedByClear,
  isFromBeforeStart,
  isOldData,
  isStuck,
  isSuperseded,
  type Ranked,
} from '../../../../alerts/publishing/head-position.ts';
import { ruleFor, type LevelRule } from '../../../../alerts/publishing/level-rules.ts';
import type { Millis } from '../../../../base/time/deadline.ts';
import { zeroTimeNs } from '../../../../base/time/rfc3339.ts';
import type { AlertTraits } from '../definition/node-traits.ts';
import type { AlertState } from '../state/alert-state.ts';
import type { Evaluation } from '../state/evaluation.ts';
import { ownPlace, type ClusterFacts, type Comparison } from './placing.ts';

/** All that the verdict depends on, beside the state and the evaluation. */
export interface Facts {
  /** Undefined if no other member shares the topic, or if that has no event of this node. */
  readonly head: SeenState | undefined;
  readonly hasSharedTopic: boolean;
  readonly cluster: ClusterFacts;
  readonly traits: AlertTraits;
  /** Why this member's result may be wrong. */
  readonly data: Pick<
    Situation,
    | 'isCold'
    | 'hasMissedData'
    | 'mayLackSeries'
    | 'isLackingAndInhibited'
    | 'mayHaveHole'
    | 'followsGap'
    | 'mayHaveShortRun'
    | 'isOutdated'
  >;
  /** True if the others were asked about this level, and none has objected. */
  readonly isAgreed: boolean;
  /** The time of the first data since the task has started. */
  readonly firstDataNs: bigint;
  readonly nowMs: Millis;
  readonly wallNs: bigint;
}

export type Verdict =
  /** Somebody has cleared the group's alert, so the group is forgotten. */
  | { readonly kind: 'forget'; readonly clearNs: bigint }
  /** The result of a retried query contradicts a newer event (rule D47). */
  | { readonly kind: 'superseded' }
  /** The change would be placed before the head. It gets `placeNs` if all members have had it as late. */
  | { readonly kind: 'confirm'; readonly placeNs: bigint; readonly hasHadHead: boolean }
  /** The node acts as if it had not computed the level. */
  | { readonly kind: 'drop'; readonly rule: LevelRule }
  /** The level is accepted unless another member objects. */
  | { readonly kind: 'ask'; readonly rule: LevelRule; readonly situation: Situation }
  /** The level is accepted. It has an event if it is a change, a repeat that is due, or not what the head has. */
  | ({ readonly kind: 'publish'; readonly rule: LevelRule } & Comparison);

export function reconcile(state: AlertState, evaluation: Evaluation, facts: Facts): Verdict {
  const { head, cluster, nowMs } = facts;
  const { consultation, headWatch, published } = state;
  headWatch.noteCompared(nowMs);

  // 1. The head may settle the matter. If it doesn't, the node learns from it.
  const settled = head === undefined ? undefined : meetHead(state, evaluation, head, facts.wallNs);
  if (settled !== undefined) return settled;
  if (head !== undefined || !facts.hasSharedTopic) published.noteTold();

  // 2. A change that the owners would drop for its place may be from data that is out of order everywhere.
  const ownPlaceNs = ownPlace(state, evaluation, cluster);
  if (head !== undefined && ownPlaceNs > head.placeNs) headWatch.noteCaughtUp();
  if (needsConfirmation(state, evaluation, ownPlaceNs, facts)) return confirmation(state, head);

  // 3. May the node act alone?
  const standing = locateHead(state, evaluation, ownPlaceNs, facts);
  const situation = situationOf(state, evaluation, standing, facts);
  const rule = ruleFor(situation);
  if (rule.decision === 'drop') return { kind: 'drop', rule };

  // One flush closes several windows. An objection to one says nothing about those after the next change.
  const isInDoubt = situation.mayLackSeries || situation.mayHaveHole || situation.followsGap;
  if (isInDoubt) consultation.endObjectionUnless(evaluation.level, nowMs);

  if (rule.decision === 'accept' || facts.isAgreed) return { kind: 'publish', rule, ownPlaceNs, head, standing };
  return consultation.isOverruled(evaluation.level, nowMs) ? { kind: 'drop', rule } : { kind: 'ask', rule, situation };
}

export function ranked({ level, placeNs }: SeenState): Ranked {
  return { level: levelRank(level), placeNs };
}

/** Returns a verdict if the head alone decides. */
function meetHead(state: AlertState, evaluation: Evaluation, head: SeenState, wallNs: bigint): Verdict | undefined {
  const { published } = state;

  if (head.origin?.isCleared === true) {
    if (isEndedByClear(state.position(), head.placeNs)) return { kind: 'forget', clearNs: head.placeNs };

    published.pass(head.placeNs);
    if (isClearAhead(head.placeNs, evaluation.timeNs, wallNs)) published.usePlace(head.placeNs);
  }

  if (isSuperseded(evaluation, ranked(head))) return { kind: 'superseded' };
  if (isTwin(state, evaluation, head) && head.placeNs > published.placeNs) published.followTwin(head.placeNs);
  return undefined;
}

/**
 * Whether the head is the node's own last event. Another member may have given that a later place, because it has had other
 * data before it. An adopted event counts once the node evaluates the same data.
 */
function isTwin({ level, published }: AlertState, evaluation: Evaluation, head: SeenState): boolean {
  const isSameData = evaluation.eventNs === head.timeNs && evaluation.level === published.sent;
  const hasHadData = published.placeNs !== zeroTimeNs || isSameData;
  return hasHadData && head.timeNs === level.lastEventNs && levelRank(head.level) === published.sent;
}

function needsConfirmation(state: AlertState, evaluation: Evaluation, placeNs: bigint, facts: Facts): boolean {
  const { head, cluster } = facts;
  const canAsk = facts.hasSharedTopic && cluster.isClustered;
  if (!canAsk || evaluation.confirmedNs !== undefined) return false;

  return isBehindHead(state.position(), { level: evaluation.level, placeNs }, head === undefined ? null : ranked(head));
}

function confirmation({ published }: AlertState, head: SeenState | undefined): Verdict {
  const hasHadHead = head === undefined || head.placeNs <= published.placeNs;
  return { kind: 'confirm', hasHadHead, placeNs: (hasHadHead ? published.placeNs : head.placeNs) + 1n };
}

/** Finds where the head lies, and notes whether it is in dispute with this evaluation. */
function locateHead(state: AlertState, evaluation: Evaluation, placeNs: bigint, facts: Facts): Head | null {
  const { head, cluster, nowMs } = facts;
  const { headWatch, published } = state;
  // After a join, a topic that has no event of this source has told its handlers nothing.
  if (head === undefined) return published.isUntold ? { level: 0, position: 'reached' } : null;

  const { level, isSwapped } = evaluation;
  const computed = { level, placeNs, isSwapped, isAgain: evaluation.isAgain === true };
  const position = compareWithHead(state.position(), computed, ranked(head));

  if (position === 'disputed') headWatch.noteDispute(nowMs);
  else headWatch.endDispute();

  const headLevel = levelRank(head.level);
  if (position === 'reached') return { level: headLevel, position };
  return {
    level: headLevel,
    position: isStuck(headWatch.disputedForMs(nowMs), cluster.delayMs, isSwapped) ? 'stuck' : 'apart',
  };
}

function situationOf(state: AlertState, evaluation: Evaluation, head: Head | null, facts: Facts): Situation {
  const { data, traits } = facts;
  const position = state.position();

  return {
    level: evaluation.level,
    current: position.level,
    sent: position.sent,
    head,
    isClustered: facts.cluster.isClustered,
    isCold: data.isCold,
    isWorstCase: evaluation.isWorstCase === true,
    hasMissedData: data.hasMissedData,
    mayLackSeries: data.mayLackSeries,
    isLackingAndInhibited: data.isLackingAndInhibited,
    mayHaveHole: data.mayHaveHole,
    followsGap: data.followsGap,
    mayHaveShortRun: data.mayHaveShortRun,
    isRetried: evaluation.isRetried === true,
    isLastChance: evaluation.isLastChance === true,
    isAdopted: state.published.isAdopted,
    isOldData: evaluation.wasHeld === true || isOldData(position, evaluation.timeNs, facts.wallNs),
    isFromBeforeStart: isFromBeforeStart(position, evaluation, facts.firstDataNs),
    isDeadman: traits.isDeadman,
    isStateChangesOnly: traits.isStateChangesOnly,
    isOutdated: data.isOutdated,
  };
}
