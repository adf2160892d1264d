/** Chooses the member, the link or the sender that the switches act on. A bolt marks those with a fault. */
import { ChevronDown, Zap } from 'lucide-react';
import type { ReactElement } from 'react';
import { chooseTargets, select } from '../../../shared/app/session.ts';
import {
  defaultValues,
  faultsOnLink,
  memberSwitches,
  receiverFault,
  type Pair,
} from '../../../state/selectors/fault-switches.ts';
import { pairsOf } from '../../../state/selectors/fault-targets.ts';
import { shortLink } from '../../../state/selectors/links.ts';
import { numberOf } from '../../../state/selectors/words.ts';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import type { Switchboard, SwitchGroup } from './use-switchboard.ts';

interface Choice {
  readonly name: string;
  /** The name where there is little room. */
  readonly short: string;
  readonly isChosen: boolean;
  readonly isFaulty: boolean;
  readonly choose: () => void;
}

/** A larger lab gets dropdowns. */
const mostSegments = 3;

export function choicesOf(group: SwitchGroup, { state, targets }: Switchboard): readonly Choice[] {
  if (group === 'link')
    return pairsOf(state.members).map(([a, b]) => ({
      name: `${a} and ${b}`,
      short: shortLink(a, b),
      isChosen: targets.link?.[0] === a && targets.link[1] === b,
      isFaulty: faultsOnLink(state, [a, b]).length > 0,
      choose: () => select({ kind: 'link', a, b }),
    }));
  if (group === 'receiver')
    return [null, ...state.members].map((sender) => ({
      name: `for ${sender ?? 'all members'}`,
      short: `for ${sender ?? 'all members'}`,
      isChosen: targets.sender === sender,
      isFaulty: receiverFault(state, sender) !== undefined,
      choose: () => chooseTargets({ sender }),
    }));
  return state.members.map((name) => ({
    name,
    short: state.members.length > mostSegments ? name : numberOf(name),
    isChosen: targets.member === name,
    isFaulty: memberSwitches(state, name, defaultValues).some(({ isOn }) => isOn),
    choose: () => select({ kind: 'member', name }),
  }));
}

export function MemberChooser({ board }: { readonly board: Switchboard }): ReactElement {
  const Chooser = board.state.members.length > mostSegments ? Dropdown : Segments;
  return <Chooser label="Member" choices={choicesOf('member', board)} />;
}

export function SenderChooser({ board }: { readonly board: Switchboard }): ReactElement {
  return <Dropdown label="Sender" choices={choicesOf('receiver', board)} />;
}

export function LinkChooser({ board, link }: { readonly board: Switchboard; readonly link: Pair }): ReactElement {
  const { state } = board;
  if (state.members.length <= mostSegments) return <Segments label="Link" choices={choicesOf('link', board)} />;
  const ends = (end: string, fixed: string): readonly Choice[] =>
    pairsOf(state.members)
      .filter((pair) => pair.includes(fixed))
      .map(([a, b]) => {
        const name = a === fixed ? b : a;
        return {
          name,
          short: numberOf(name),
          isChosen: name === end,
          isFaulty: faultsOnLink(state, [a, b]).length > 0,
          choose: () => select({ kind: 'link', a, b }),
        };
      });
  return (
    <span className="flex w-(--chooser) gap-1.5">
      <Dropdown label="One end of the link" choices={ends(link[0], link[1])} />
      <Dropdown label="Other end of the link" choices={ends(link[1], link[0])} />
    </span>
  );
}

interface ChooserProps {
  readonly label: string;
  readonly choices: readonly Choice[];
}

const bolt = <Icon of={Zap} size={11} className="text-fault" />;
const spoken = ({ name, isFaulty }: Choice): string => (isFaulty ? `${name} (faulty)` : name);

function Segments({ label, choices }: ChooserProps): ReactElement {
  return (
    <Segmented
      label={label}
      className="h-6! w-(--chooser) p-0! *:flex-1 *:justify-center *:gap-1! *:px-0! *:aria-checked:shadow-[inset_0_0_0_1px_var(--kl-focus)]!"
      value={choices.find(({ isChosen }) => isChosen)?.name ?? ''}
      segments={choices.map((choice) => ({
        value: choice.name,
        name: spoken(choice),
        label: (
          <>
            {choice.short}
            {choice.isFaulty && bolt}
          </>
        ),
      }))}
      onChange={(value) => choices.find(({ name }) => name === value)?.choose()}
    />
  );
}

function Dropdown({ label, choices }: ChooserProps): ReactElement {
  const chosen = choices.find(({ isChosen }) => isChosen);
  const items = choices.map((choice) => ({
    name: spoken(choice),
    isChecked: choice.isChosen,
    isFault: choice.isFaulty,
    run: choice.choose,
    ...(choice.isFaulty && { icon: Zap }),
  }));
  return (
    <ButtonMenu
      label={label}
      isLong
      groups={[items]}
      trigger={
        <button
          type="button"
          aria-label={`${label}: ${chosen?.name ?? ''}`}
          className="flex h-6 w-(--chooser) min-w-0 items-center gap-1 rounded-sm bg-raised pr-1.5 pl-2 text-xs font-medium shadow-line hover:bg-overlay"
        >
          <span className="truncate">{chosen?.short}</span>
          {chosen?.isFaulty === true && bolt}
          <Icon of={ChevronDown} size={13} className="ml-auto" />
        </button>
      }
    />
  );
}
