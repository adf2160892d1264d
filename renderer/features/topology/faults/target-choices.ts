/** Lists the members, links and senders that the fault switches can act on. */
import { chooseTargets, select } from '../../../shared/app/session.ts';
import { defaultValues, faultsOnLink, memberSwitches, receiverFault } from '../../../state/selectors/fault-switches.ts';
import { pairsOf } from '../../../state/selectors/fault-targets.ts';
import { shortLink } from '../../../state/selectors/links.ts';
import { numberOf } from '../../../state/selectors/words.ts';
import type { Switchboard, SwitchGroup } from './use-switchboard.ts';

export interface Choice {
  readonly name: string;
  /** The name where there is little room. */
  readonly short: string;
  readonly isChosen: boolean;
  readonly isFaulty: boolean;
  readonly choose: () => void;
}

/** Up to this many members are shown side by side. A larger lab gets dropdowns. */
export const mostSegments = 3;

/** What a group of switches can act on. A partition acts on a member. */
export function targetChoices(group: SwitchGroup, board: Switchboard): readonly Choice[] {
  if (group === 'link') return linkChoices(board);
  if (group === 'receiver') return senderChoices(board);
  return memberChoices(board);
}

export function linkChoices({ state, targets }: Switchboard): readonly Choice[] {
  return pairsOf(state.members).map(([a, b]) => ({
    name: `${a} and ${b}`,
    short: shortLink(a, b),
    isChosen: targets.link?.[0] === a && targets.link[1] === b,
    isFaulty: faultsOnLink(state, [a, b]).length > 0,
    choose: () => select({ kind: 'link', a, b }),
  }));
}

/** The members whose alerts a fault of the receiver can affect. The first choice, null, stands for all of them. */
export function senderChoices({ state, targets }: Switchboard): readonly Choice[] {
  return [null, ...state.members].map((sender) => ({
    name: `for ${sender ?? 'all members'}`,
    short: `for ${sender ?? 'all members'}`,
    isChosen: targets.sender === sender,
    isFaulty: receiverFault(state, sender) !== undefined,
    choose: () => chooseTargets({ sender }),
  }));
}

export function memberChoices({ state, targets }: Switchboard): readonly Choice[] {
  return state.members.map((name) => ({
    name,
    short: state.members.length > mostSegments ? name : numberOf(name),
    isChosen: targets.member === name,
    isFaulty: memberSwitches(state, name, defaultValues).some(({ isOn }) => isOn),
    choose: () => select({ kind: 'member', name }),
  }));
}

/** The members that can be one end of a link, while its other end stays. */
export function linkEndChoices({ state }: Switchboard, chosenEnd: string, otherEnd: string): readonly Choice[] {
  const links = pairsOf(state.members).filter((pair) => pair.includes(otherEnd));

  return links.map(([a, b]) => {
    const name = a === otherEnd ? b : a;
    return {
      name,
      short: numberOf(name),
      isChosen: name === chosenEnd,
      isFaulty: faultsOnLink(state, [a, b]).length > 0,
      choose: () => select({ kind: 'link', a, b }),
    };
  });
}
