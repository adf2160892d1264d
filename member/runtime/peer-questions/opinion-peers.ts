/**
 * Sends one of the questions in `questions.ts` to one other member, or to all. The member's wiring implements
 * `OpinionPeers`.
 */
import type { OpinionsAnswer, OpinionsRequest } from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/time/deadline.ts';
import type { MemberId } from '../../base/cluster/ids.ts';
import type { PeerQuestion } from './questions.ts';

/** The other members, as far as the tasks need them. */
export interface OpinionPeers {
  /** The living members. */
  list(): readonly MemberId[];
  /** Whether `list` has all other members. */
  canAskAll(): boolean;
  /** `[alert] delay-per-member`: how long one member waits for another. It is the usual timeout of a question. */
  delayMs(): Millis;
  /** `done` gets null if the call has failed or timed out. Use `askOne` or `askAll` instead. */
  call(to: MemberId, request: OpinionsRequest, timeoutMs: Millis, done: (answer: OpinionsAnswer | null) => void): void;
}

/** `done` gets null if the call has failed or timed out. */
export function askOne<Answer>(
  peers: OpinionPeers,
  to: MemberId,
  { request, read }: PeerQuestion<Answer>,
  timeoutMs: Millis,
  done: (answer: Answer | null) => void,
): void {
  peers.call(to, request, timeoutMs, (answer) => done(answer === null ? null : read(answer)));
}

/** Asks all members, and calls `done` with their answers, in the order of their arrival. A failed call gives null. */
export function askAll<Answer>(
  peers: OpinionPeers,
  question: PeerQuestion<Answer>,
  done: (answers: readonly (Answer | null)[]) => void,
  timeoutMs: Millis = peers.delayMs(),
): void {
  const asked = peers.list();
  const answers: (Answer | null)[] = [];
  if (asked.length === 0) return done(answers);

  for (const to of asked) {
    askOne(peers, to, question, timeoutMs, (answer) => {
      answers.push(answer);
      if (answers.length === asked.length) done(answers);
    });
  }
}
