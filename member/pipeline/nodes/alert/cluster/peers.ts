/**
 * Asks the other members about one evaluation (rule D33). The group's later evaluations queue meanwhile. When the answer
 * comes, they all go through the reconciler again, in their order.
 */
import { standingLevel, type Doubt } from '../../../../alerts/publishing/decision.ts';
import { isFuture } from '../../../../alerts/publishing/head-position.ts';
import type { Millis } from '../../../../base/time/deadline.ts';
import type { LevelRank } from '../definition/levels.ts';
import type { AlertStates } from '../groups/alert-states.ts';
import type { AlertState } from '../state/alert-state.ts';
import type { OpenQuestion } from '../state/consultation.ts';
import type { Evaluation } from '../state/evaluation.ts';
import { sourceOf, type LiveScope } from './heads.ts';
import { lastPointsOf } from './last-points.ts';
import type { Verdict } from './reconcile.ts';

type VerdictOf<Kind> = Extract<Verdict, { readonly kind: Kind }>;

/** Takes an evaluation that has waited. `isAgreed` is true if the others have had no objection to its level. */
type Resume = (state: AlertState, evaluation: Evaluation, nowMs: Millis, isAgreed: boolean) => void;

/** The others have objected to the level in question, or have let it pass. */
interface Answer {
  readonly level: LevelRank;
  readonly isOverruled: boolean;
  /** True if consent is only for the time in question. */
  readonly isForThen: boolean;
}

export class Peers {
  readonly #scope: LiveScope;
  readonly #states: AlertStates;
  readonly #resume: Resume;

  constructor(scope: LiveScope, states: AlertStates, resume: Resume) {
    this.#scope = scope;
    this.#states = states;
    this.#resume = resume;
  }

  /** Asks whether any member objects to the level. */
  ask(state: AlertState, evaluation: Evaluation, verdict: VerdictOf<'ask'>): void {
    const { context, live, topics } = this.#scope;
    const { isFromBeforeStart, isOldData } = verdict.situation;
    const { consultation } = state;

    const question = consultation.beginAsking(evaluation, verdict.rule.decision);
    const doubt = doubtOf(this.#scope, state, evaluation, verdict);
    const { level, time, isForThen } = doubt;

    // The answer is about an earlier time than the head's, so the wait must not make the level overtake it.
    if (isForThen) state.headWatch.endDispute();

    // A member that objects may still get the same late point. It would then tell the topic, but not this member's own handlers.
    const mayAgreeLater = topics.inlineTopic !== '' && (isFromBeforeStart || isOldData);
    if (isFromBeforeStart || mayAgreeLater) consultation.noteLate(evaluation);

    const settle = (isOverruled: boolean): void =>
      context.outside(() => {
        if (!consultation.isOpen(question)) return;

        consultation.noteAnswer(level, isOverruled, context.environment.clock.monotonicMs());
        this.#resumeQueue(state, question.queue, { level, isOverruled, isForThen });
      });

    live.peers.consult(doubt, (isOverruled) => {
      if (!isOverruled || !mayAgreeLater) return settle(isOverruled);

      const change = { ...sourceOf(this.#scope, state), time, level, hasHadHead: true };
      return live.peers.confirm(change, (isConfirmed) => settle(!isConfirmed));
    });
  }

  /** Asks whether all members have had the change as late. If not, this member lags, or has swapped two points. */
  confirm(state: AlertState, evaluation: Evaluation, { placeNs, hasHadHead }: VerdictOf<'confirm'>): void {
    const { context, live } = this.#scope;
    const question = state.consultation.beginConfirming(evaluation);

    const time = Number(evaluation.timeNs) / 1e9;
    const change = { ...sourceOf(this.#scope, state), time, level: evaluation.level, hasHadHead };
    live.peers.confirm(change, (isConfirmed) =>
      context.outside(() => this.#settleLate(state, question, isConfirmed ? placeNs : null)),
    );
  }

  /** Accepts the levels that wait only because of a hole. Call this before their group is deleted. */
  stopWaiting(state: AlertState): void {
    const queue = state.consultation.questionAboutHole?.queue;
    if (queue === undefined) return;

    this.#resumeQueue(state, queue, { level: queue[0].level, isOverruled: false, isForThen: true });
    this.stopWaiting(state);
  }

  /** `confirmedNs` is the change's new place, or null if it keeps its own. */
  #settleLate(state: AlertState, question: OpenQuestion, confirmedNs: bigint | null): void {
    const { consultation, headWatch } = state;
    if (!consultation.isOpen(question)) return;

    if (confirmedNs === null) {
      consultation.noteRefused();
      headWatch.noteLagging();
    } else {
      headWatch.noteCaughtUp();
    }

    const [late, ...later] = question.queue;
    const placed = { ...late, isSwapped: late.isSwapped && confirmedNs === null, confirmedNs };
    this.#resumeQueue(state, [placed, ...later], null);
  }

  /** An answer also holds for the evaluations that have repeated its level since. Any of the others may ask anew. */
  #resumeQueue(state: AlertState, queue: readonly Evaluation[], answer: Answer | null): void {
    const nowMs = this.#scope.context.environment.clock.monotonicMs();
    state.consultation.close();

    let isCovered = true;
    for (const [index, evaluation] of queue.entries()) {
      isCovered &&= evaluation.level === answer?.level;

      // An earlier evaluation may have met a clear, which replaces or deletes the group's state.
      const current = this.#states.get(state.group.number);
      if (current === undefined) return;
      if (isCovered && answer?.isOverruled === true) continue;

      const isAgreed = isCovered && (index === 0 || answer?.isForThen !== true);
      this.#resume(current, evaluation, nowMs, isAgreed);
    }
  }
}

/** The question as `weigh` will hold it against each answer. */
function doubtOf(
  scope: LiveScope,
  state: AlertState,
  evaluation: Evaluation,
  { rule: { decision }, situation }: VerdictOf<'ask'>,
): Doubt {
  const { clock } = scope.context.environment;
  const nowMs = clock.monotonicMs();
  const { level, timeNs, goneFor = 0, queuedMs = nowMs } = evaluation;

  const isRaising = level > standingLevel(situation);
  const isForThen = decision === 'ask-then' || decision === 'ask-whole';
  // A deadman's proof of a recovery is a point, from the group or from the sibling that has replaced it.
  const lacksProof = situation.isDeadman ? state.data.isSilent && goneFor === 0 : situation.isWorstCase;

  return {
    ...sourceOf(scope, state),
    ...lastPointsOf(scope, state),
    // The others may never reach the time of a wrong clock. Of a group that is gone here, any recent point counts.
    time: isFuture(timeNs, clock.wallNs()) ? 0 : Number(timeNs) / 1e9 - goneFor / 2,
    level,
    isRaising,
    isUnproven: lacksProof && !isRaising,
    isOvertaking: situation.head?.position === 'stuck' || situation.isOldData || situation.isFromBeforeStart,
    isForNewer: decision === 'ask-newer',
    isCold: situation.isCold,
    isRetried: situation.isRetried,
    isForAhead: decision === 'ask-ahead',
    isForThen,
    isForWhole: decision === 'ask-whole',
    waitedMs: isForThen ? nowMs - queuedMs : 0,
    interval: state.data.interval,
  };
}
