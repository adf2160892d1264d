/**
 * One task's wish for a copy of its state (rule D49): what the other members have offered, whom to ask, and when.
 * `StateCopies` creates it, and `CopyRequester` makes the calls and records their results here.
 *
 * A *pass* is one walk through the donor's state. Times are of the monotonic clock.
 */
import type { CopyOffer } from '../../alerts/publishing/copy-messages.ts';
import type { Source } from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { CopyableRun } from '../../pipeline/ports/attached-run.ts';

/** A run whose state can be copied. */
export interface RunningTask {
  readonly task: string;
  readonly run: CopyableRun;
  /** The databases that it reads. Empty for a batch task. */
  readonly sources: readonly Source[];
  /** When the run has started. */
  readonly startMs: Millis;
  /** Runs the work inside the task, so that an error stops only that task. */
  readonly runInTask: (work: () => void) => void;
}

/**
 * Why a task lacks data. `start` is the member's start, or its joining a cluster. `definition` is a task that was given
 * to a member which was running already.
 */
export type CopyReason = 'start' | 'definition' | 'gap';

/** A member whose state is better than this one's. */
export interface Donor {
  readonly member: MemberId;
  /** Since when its state has had all data, by this member's monotonic clock. */
  readonly sinceMs: Millis;
}

/** How long a member that hasn't answered may keep the others from being asked. It may have the better copy. */
const patienceMs = 10_000;
/** Two ages that are this close count as equal. */
export const sameAgeMs = 2_000;

export class WantedCopy {
  readonly running: RunningTask;
  readonly reason: CopyReason;
  readonly wantedAtMs: Millis;
  /** Whether some other member runs the same nodes. */
  isKnownElsewhere = false;
  /** True from the first pass on. */
  hasBegun = false;
  /** Whether some groups were taken so soon after the run's start that they may lack a point. */
  isEarly = false;
  /** Whether such a copy is complete, and only waits to be replaced. */
  isRepeating = false;
  /** True while pages are being fetched. */
  isInPass = false;
  /** No pass begins before this time. */
  nextPassMs: Millis = 0;
  /** Only a state from before this time can have what the member has missed. */
  readonly #missedAtMs: Millis;
  /** The answer of each member that has given one. Null for a member that has nothing better than this one. */
  readonly #answers = new Map<MemberId, Donor | null>();
  /** The members whose answer no longer holds. */
  readonly #outdated = new Set<MemberId>();
  /** It lengthens the pause, and moves on to the next donor. */
  #failedPasses = 0;

  constructor(running: RunningTask, reason: CopyReason, missedAtMs: Millis, nowMs: Millis) {
    this.running = running;
    this.reason = reason;
    this.wantedAtMs = nowMs;
    this.#missedAtMs = missedAtMs;
  }

  mustAsk(member: MemberId): boolean {
    return !this.#answers.has(member) || this.#outdated.has(member);
  }

  /** The member has failed to give a page. It is not chosen again before it has made a new offer. */
  askAgain(member: MemberId): void {
    this.#outdated.add(member);
  }

  noteOffer(member: MemberId, { ageMs }: CopyOffer, nowMs: Millis): void {
    const { run } = this.running;
    const isBetter = ageMs !== null && ageMs >= run.leastDonorAgeMs() && nowMs - ageMs < this.#missedAtMs;

    this.isKnownElsewhere ||= ageMs !== null;
    this.#outdated.delete(member);
    this.#answers.set(member, isBetter ? { member, sinceMs: nowMs - ageMs } : null);
    if (isBetter && this.reason !== 'gap') run.noteLate();
  }

  /** Whether one of these members has offered a copy. */
  hasDonor(living: readonly MemberId[]): boolean {
    return living.some((member) => this.#answers.get(member));
  }

  /** Whether one of these members has offered a copy, or has not answered yet. */
  mayHaveDonor(living: readonly MemberId[]): boolean {
    return living.some((member) => this.#answers.get(member) !== null);
  }

  /**
   * The member with the oldest state. After a failed pass, it is the next one that is as good. Undefined means wait.
   */
  chooseDonor(living: readonly MemberId[], nowMs: Millis): Donor | undefined {
    const donors = living.flatMap((member) => this.#answers.get(member) ?? []).sort((a, b) => a.sinceMs - b.sinceMs);
    const [oldest] = donors;
    if (oldest === undefined) return undefined;

    const warmSinceMs = nowMs - this.running.run.fullAfterMs;
    const mayGetBetter = oldest.sinceMs > warmSinceMs && living.some((member) => !this.#answers.has(member));
    if (mayGetBetter && nowMs - this.wantedAtMs < patienceMs) return undefined;

    const goodSinceMs = Math.max(warmSinceMs, oldest.sinceMs + sameAgeMs);
    const good = donors.filter(({ member, sinceMs }) => sinceMs <= goodSinceMs && !this.#outdated.has(member));
    return good[this.#failedPasses % good.length];
  }

  /** An early copy keeps the state alive if the donor is stopped next. A second one replaces it. */
  beginAgain(atMs: Millis): void {
    this.isEarly = false;
    this.isRepeating = true;
    this.nextPassMs = atMs;
    this.running.run.beginTaking(true);
  }

  /** Passes that keep failing come ever less often, and take at most a fifth of the time. */
  noteFailedPass(beganMs: Millis, nowMs: Millis): void {
    this.#failedPasses++;
    this.nextPassMs = nowMs + Math.max(100 * this.#failedPasses, 4 * (nowMs - beganMs));
  }
}
