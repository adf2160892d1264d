/**
 * Stores the state of a complete event as the *head* of its source, if it is the newer one. Members learn of
 * completions in any order, so the two states' sends and followers are merged, whichever wins. The merge also notices
 * if this member's own send was overtaken, which `ownership/corrections.ts` then corrects (rule D31).
 *
 * The event with the later place wins (rule D23). Ties go to the later arrival, then the higher level, then the higher
 * member ID. When a topic is deleted, members share the time of the deletion; an event that reaches an owner afterwards
 * stays, whatever the clocks say. On a standalone member, the last event to arrive wins.
 */
import type { Publication } from '../model/publication.ts';
import type { Register } from '../model/register.ts';
import { coversSends, hasSendAfter, joinSends, type OwnSend } from '../model/sends.ts';
import type { StepContext } from '../step/state.ts';
import { endHeld } from './held.ts';
import type { TopicsState } from './state.ts';
import { compareRegisters, findHead, mergeRegister, rewriteRegister } from './topics.ts';

export interface Merged {
  /** True if the new state has become the head. */
  readonly isStored: boolean;
  /** This member's send of another level, which the new state's sender did not know of. Usually null. */
  readonly overtaken: OwnSend | null;
}

/** Stores the state of a complete event, unless a newer one is known. */
export function mergeHead(context: StepContext<TopicsState>, topic: string, event: string, register: Register): Merged {
  const { state, out } = context;
  if (state.held.size > 0) endHeld(context, { topic, event }, register);

  const known = findHead(state, topic, event, register.source);
  if (known === undefined) return { isStored: mergeRegister(state, out, topic, event, register), overtaken: null };

  const isNewer = compareRegisters(register, known) > 0;
  const [winner, loser] = isNewer ? [register, known] : [known, register];
  if (adoptFollowers(winner, loser) && !isNewer) rewriteRegister(state, out, topic, event, known);

  if (known.level === register.level) {
    // It doesn't matter in which order two sends of the same level have arrived.
    const before = winner.sends;
    winner.sends = joinSends(before, loser.sends);
    if (!isNewer && winner.sends !== before) rewriteRegister(state, out, topic, event, known);
  }

  const own = known.ownSend;
  // Each send is judged once, by the first later state with another level. Otherwise its correction would be corrected.
  const isJudged = own !== null && own.level !== register.level && !hasSendAfter(own.sends, register.placeNs);
  if (own !== null && !isJudged)
    register.ownSend =
      own.level === register.level ? joinOwnSends(register.ownSend, own) : joinOwnSends(own, register.ownSend);

  const isStored = isNewer && mergeRegister(state, out, topic, event, register);
  return { isStored, overtaken: isStored && isJudged && isUnknownTo(register, own) ? own : null };
}

/** Notes a send of this member in the head of its source. If it had the head's own level, others are told of it too. */
export function addOwnSend(
  { state, out }: StepContext<TopicsState>,
  { topic, event }: Pick<Publication, 'topic' | 'event'>,
  head: Register,
  own: OwnSend,
  isOfHead: boolean,
): void {
  head.ownSend = joinOwnSends(own, head.ownSend);
  if (isOfHead) head.sends = joinSends(head.sends, own.sends);
  rewriteRegister(state, out, topic, event, head);
}

/** On the other side of a split, a handler may have begun to follow the alert (rule D43). Returns true if one was added. */
function adoptFollowers(winner: Register, loser: Register): boolean {
  if (loser.followers.length === 0 || winner.level === 'OK' || coversSends(winner.sends, loser.sends)) return false;
  const added = loser.followers.filter((id) => !winner.followers.includes(id));
  if (added.length > 0) winner.followers = [...winner.followers, ...added];
  return added.length > 0;
}

/** Whether the state's sender didn't know of this member's send. */
export function isUnknownTo({ sends }: Register, own: OwnSend): boolean {
  return !coversSends(sends, own.sends);
}

function joinOwnSends(newer: OwnSend | null, older: OwnSend | null): OwnSend | null {
  if (newer === null || older === null) return newer ?? older;
  // A further send of the same level doesn't undo `unchangedAfter`.
  return { ...(older.level === newer.level && older), ...newer, sends: joinSends(older.sends, newer.sends) };
}

/** See `Register.isOutdated`. */
export function markOutdated(head: Pick<Register, 'isOutdated'>): void {
  head.isOutdated = true;
}

/** Does nothing unless this member has sent the level of the dropped change. */
export function markUnchanged(head: Register, unchangedAfter: NonNullable<OwnSend['unchangedAfter']>): void {
  if (head.ownSend?.level === unchangedAfter.publication.level) head.ownSend = { ...head.ownSend, unchangedAfter };
}
