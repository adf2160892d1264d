/**
 * Asks the other members before a refused level of an inline topic is sent again (rule D18). Each member sends such a
 * topic's events by itself, so one that has missed data doesn't know what the others have told the receiver since.
 */
import { joinKey, sourceOf } from '../../alerts/model/event-key.ts';
import { levelRank } from '../../alerts/model/level.ts';
import type { SeenState } from '../../alerts/ownership/seen.ts';
import type { Opinion, Question } from '../../alerts/publishing/opinions.ts';
import { questionAbout } from '../live-tasks/alert-outlooks.ts';
import { CachedOpinions } from '../live-tasks/cached-opinions.ts';
import type { ClockPort } from '../ports.ts';
import type { OpinionPeers } from '../peer-questions/opinion-peers.ts';

/** A member that has not answered by then has no objection. */
const timeoutMs = 2_000;
/** The answers count for this long after the question. */
const answerLastsMs = 4_000;
/** Times of the same data differ by less than this, in seconds. */
const rounding = 1e-3;

export class NewerLevels {
  readonly #peers: OpinionPeers;
  /** This member's own opinion. */
  readonly #opinionOf: (question: Question) => Opinion;
  /** By topic, alert ID and source. Null until the members have answered. */
  readonly #answers: CachedOpinions<readonly Opinion[] | null>;

  constructor(peers: OpinionPeers, clock: ClockPort, opinionOf: (question: Question) => Opinion) {
    this.#peers = { ...peers, delayMs: () => timeoutMs };
    this.#opinionOf = opinionOf;
    this.#answers = new CachedOpinions<readonly Opinion[] | null>({
      clock,
      peersOf: () => this.#peers,
      askAgainMs: answerLastsMs,
      unknown: null,
      judge: (_, opinions) => opinions.filter((opinion) => opinion !== undefined),
    });
  }

  /** Whether another member has found another level in newer data. Null while they are being asked. */
  exist(topic: string, event: string, { level, timeNs, origin }: SeenState): boolean | null {
    if (origin === null || this.#peers.list().length === 0) return false;

    const question = questionAbout(topic, event, origin);
    const key = joinKey([topic, event, sourceOf(origin)]);
    const opinions = this.#answers.get(key, question, answerLastsMs);
    if (opinions === null) return null;

    const rank = levelRank(level);
    const ownTime = Math.max(this.#opinionOf(question).time, Number(timeNs) / 1e9);
    const isNewer = ({ time }: Opinion): boolean => time > ownTime + rounding;
    // A member that is warming up may find too low a level.
    const differs = (other: Opinion): boolean => other.level > rank || (other.level < rank && other.isWarm);
    return opinions.some((other) => isNewer(other) && differs(other));
  }
}
