/**
 * Looks at a group's last evaluation again if its dispute with the head has lasted for a delay, and no further data has come
 * (rule D33). The owners may have dropped its event, because that was placed before the head.
 */
import { mayJudgeAgain } from '../../../../alerts/publishing/head-position.ts';
import type { Millis } from '../../../../base/time/deadline.ts';
import type { AlertStates } from '../groups/alert-states.ts';
import type { AlertState } from '../state/alert-state.ts';
import { kept, type Evaluation } from '../state/evaluation.ts';
import { headOf, type LiveScope } from './heads.ts';
import { ranked } from './reconcile.ts';

interface Disputed {
  evaluation: Evaluation;
  /** When it came, by the monotonic clock. */
  atMs: Millis;
}

export class SecondLooks {
  readonly #scope: LiveScope;
  readonly #states: AlertStates;
  readonly #takeAgain: (state: AlertState, evaluation: Evaluation) => void;
  /** Each entry has one timer, which ends when the entry is deleted. */
  readonly #disputed = new WeakMap<AlertState, Disputed>();

  constructor(scope: LiveScope, states: AlertStates, takeAgain: (state: AlertState, evaluation: Evaluation) => void) {
    this.#scope = scope;
    this.#states = states;
    this.#takeAgain = takeAgain;
  }

  /** Call this for each evaluation that has been compared with the head. */
  note(state: AlertState, evaluation: Evaluation, nowMs: Millis): void {
    if (!state.headWatch.isDisputed) return void this.#disputed.delete(state);
    if (evaluation.isAgain === true) return;

    const disputed = { evaluation: kept(evaluation), atMs: nowMs };
    const earlier = this.#disputed.get(state);
    if (earlier !== undefined) return void Object.assign(earlier, disputed);

    this.#disputed.set(state, disputed);
    this.#wait(state, disputed, this.#scope.live.cluster.delayMs());
  }

  #wait(state: AlertState, disputed: Disputed, waitMs: Millis): void {
    const { context, live } = this.#scope;

    live.member.later(waitMs, () => {
      if (this.#disputed.get(state) !== disputed) return;

      const leftMs = disputed.atMs + live.cluster.delayMs() - context.environment.clock.monotonicMs();
      if (leftMs > 0) return this.#wait(state, disputed, leftMs);

      this.#disputed.delete(state);
      context.outside(() => this.#look(state, disputed.evaluation));
    });
  }

  #look(state: AlertState, last: Evaluation): void {
    const isCurrent = this.#states.get(state.group.number) === state;
    const isStillLast = state.data.computed === last.level && state.level.current === last.level;
    if (!isCurrent || !isStillLast || !state.consultation.isIdle) return;

    const head = headOf(this.#scope, state);
    if (head === undefined || !mayJudgeAgain(state.position(), last, ranked(head))) return;

    this.#takeAgain(state, { ...last, isSwapped: false, confirmedNs: null, isAgain: true });
  }
}
