import type { OpinionsAnswer, OpinionsRequest } from '../../alerts/publishing/opinions.ts';
import type { Millis } from '../../base/deadline.ts';
import type { MemberId } from '../../base/ids.ts';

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

/** Asks all members, and calls `done` with their answers. */
export function askAll(
  peers: OpinionPeers,
  request: OpinionsRequest,
  done: (answers: readonly (OpinionsAnswer | null)[]) => void,
  timeoutMs: Millis = peers.delayMs(),
): void {
  const asked = peers.list();
  const answers: (OpinionsAnswer | null)[] = [];
  if (asked.length === 0) return done(answers);
  for (const to of asked)
    peers.call(to, request, timeoutMs, (answer) => {
      if (answers.push(answer) === asked.length) done(answers);
    });
}
