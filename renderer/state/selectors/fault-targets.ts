/** What the fault switches act on. */
import { faultsOnLink, receiverFault, type FaultState, type Pair } from './fault-switches.ts';

export interface FaultTargets {
  readonly member: string;
  /** Null in a lab with one member. */
  readonly link: Pair | null;
  /** The member for which the receiver fails. Null stands for all members. */
  readonly sender: string | null;
}

export function pairsOf(members: readonly string[]): readonly Pair[] {
  return members.flatMap((a, index) => members.slice(index + 1).map((b): Pair => [a, b]));
}

/** The chosen member for as long as it exists, and otherwise the first owner. */
export function targetMember({ members, owners }: FaultState, chosen: string | undefined): string {
  return [chosen, ...owners, ...members].find((name) => name !== undefined && members.includes(name)) ?? '';
}

/** Until the user has chosen a link or a sender, one with a fault is shown. */
export function faultTargets(state: FaultState, chosen: Partial<FaultTargets>): FaultTargets {
  const pairs = pairsOf(state.members);
  const senders = [null, ...state.members];
  const link =
    pairs.find((pair) => pair.every((name) => chosen.link?.includes(name) === true)) ??
    pairs.find((pair) => faultsOnLink(state, pair).length > 0) ??
    pairs[0];
  const sender = senders.some((name) => name === chosen.sender)
    ? chosen.sender
    : senders.find((name) => receiverFault(state, name) !== undefined);
  return { member: targetMember(state, chosen.member), link: link ?? null, sender: sender ?? null };
}
