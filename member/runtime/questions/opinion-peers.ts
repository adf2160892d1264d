import type { OpinionsAnswer, OpinionsRequest } from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/deadline.ts';
import type { MemberId } from '../../base/ids.ts';
import type { PeerQuestion } from './questions.ts';

/** The other members, as far as second opinions need them (rule D33). */
export interface OpinionPeers {
  /** The living members that are new enough to be asked. */
  list(): readonly MemberId[];
  /** Whether `list` has all other members. */
  canAskAll(): boolean;
  /** Whether some living member is too old to be asked. */
  hasOld(): boolean;
  /** False for a member of 0.3.0 or earlier. */
  sharesHeld(id: MemberId): boolean;
  /** False for a member of 0.8.0 or earlier. */
  givesCopies(id: MemberId): boolean;
  /** `[alert] delay-per-member`. */
  delayMs(): Millis;
  /** `done` gets null if the call has failed or timed out. */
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

/** Asks all members, and calls `done` with their answers, in the order of their arrival. */
export function askAll<Answer>(
  peers: OpinionPeers,
  question: PeerQuestion<Answer>,
  done: (answers: readonly (Answer | null)[]) => void,
  timeoutMs: Millis = peers.delayMs(),
): void {
  const asked = peers.list();
  const answers: (Answer | null)[] = [];
  if (asked.length === 0) return done(answers);

  for (const to of asked)
    askOne(peers, to, question, timeoutMs, (answer) => {
      if (answers.push(answer) === asked.length) done(answers);
    });
}
