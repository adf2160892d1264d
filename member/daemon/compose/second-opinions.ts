/** Asks the other members about levels that this one doubts (rule D33). */
import type { Millis } from '../../base/deadline.ts';
import type { MemberId } from '../../base/ids.ts';
import { weigh, type Doubt } from '../../alerts/publishing/decision.ts';
import { noOpinion } from '../../alerts/publishing/opinions.ts';
import type { OpinionPeers } from './opinion-peers.ts';
import type { ClockPort } from './ports.ts';

export const mostQuestions = 1_000;
/** A member that hasn't judged the interval yet is asked again after this long, and then after twice as long. */
const firstPauseMs = 20;

interface Asked {
  readonly doubt: Doubt;
  /** The members to ask, if not all. */
  readonly only: readonly MemberId[] | null;
  /** Undefined once it has been called. */
  done: ((isOverruled: boolean) => void) | undefined;
  /** The number of members that may still overrule it. */
  awaited: number;
}

export class SecondOpinions {
  readonly #peers: OpinionPeers;
  readonly #clock: ClockPort;
  #fresh: Asked[] = [];

  constructor(peers: OpinionPeers, clock: ClockPort) {
    this.#peers = peers;
    this.#clock = clock;
  }

  /** The doubts from one step of the tasks share their calls. */
  consult(doubt: Doubt, only: Asked['only'], done: (isOverruled: boolean) => void): void {
    if (this.#fresh.push({ doubt, only, done, awaited: 0 }) === 1) this.#clock.afterPendingIo(() => this.#begin());
  }

  #begin(): void {
    const all = this.#fresh;
    this.#fresh = [];
    const members = this.#peers.list();
    const untilMs = this.#clock.nowMs() + this.#peers.delayMs();
    for (const asked of all) {
      asked.awaited = members.filter((member) => isMeantFor(asked, member)).length;
      if (asked.awaited === 0) decide(asked, false);
    }
    for (let start = 0; start < all.length; start += mostQuestions)
      for (const member of members) this.#ask(member, all.slice(start, start + mostQuestions), untilMs, firstPauseMs);
  }

  #ask(member: MemberId, all: readonly Asked[], untilMs: Millis, pauseMs: Millis): void {
    const open = all.filter((asked) => asked.done !== undefined && isMeantFor(asked, member));
    if (open.length === 0) return;
    const request = { kind: 'opinions', questions: open.map(({ doubt }) => doubt), sources: [] } as const;
    this.#peers.call(member, request, Math.max(firstPauseMs, untilMs - this.#clock.nowMs()), (answer) => {
      const leftMs = untilMs - this.#clock.nowMs() - firstPauseMs;
      const early: Asked[] = [];
      for (const [index, asked] of open.entries()) {
        const weight = weigh(asked.doubt, answer?.opinions[index] ?? noOpinion);
        if (weight === 'overruled') decide(asked, true);
        else if (weight === 'early' && leftMs > 0) early.push(asked);
        else if (--asked.awaited === 0) decide(asked, false);
      }
      if (early.length > 0)
        this.#clock.startTimer(Math.min(pauseMs, leftMs), () => this.#ask(member, early, untilMs, 2 * pauseMs));
    });
  }
}

function isMeantFor({ only }: Asked, member: MemberId): boolean {
  return only === null || only.includes(member);
}

function decide(asked: Asked, isOverruled: boolean): void {
  const { done } = asked;
  asked.done = undefined;
  done?.(isOverruled);
}
