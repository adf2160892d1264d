/** Chooses the member, the link or the sender that the switches act on. A bolt marks those with a fault. */
import { ChevronDown, Zap } from 'lucide-react';
import type { ReactElement } from 'react';
import type { Pair } from '../../../state/selectors/fault-switches.ts';
import { Icon } from '../../../ui/icon.tsx';
import { ButtonMenu } from '../../../ui/menu.tsx';
import { Segmented } from '../../../ui/segmented.tsx';
import {
  linkChoices,
  linkEndChoices,
  memberChoices,
  mostSegments,
  senderChoices,
  type Choice,
} from './target-choices.ts';
import type { Switchboard } from './use-switchboard.ts';

export function MemberChooser({ board }: { readonly board: Switchboard }): ReactElement {
  const Chooser = board.state.members.length > mostSegments ? Dropdown : Segments;
  return <Chooser label="Member" choices={memberChoices(board)} />;
}

export function SenderChooser({ board }: { readonly board: Switchboard }): ReactElement {
  return <Dropdown label="Sender" choices={senderChoices(board)} />;
}

export function LinkChooser({ board, link }: { readonly board: Switchboard; readonly link: Pair }): ReactElement {
  if (board.state.members.length <= mostSegments) return <Segments label="Link" choices={linkChoices(board)} />;

  const [a, b] = link;

  return (
    <span className="flex w-(--chooser) gap-1.5">
      <Dropdown label="One end of the link" choices={linkEndChoices(board, a, b)} />
      <Dropdown label="Other end of the link" choices={linkEndChoices(board, b, a)} />
    </span>
  );
}

interface ChooserProps {
  readonly label: string;
  readonly choices: readonly Choice[];
}

const bolt = <Icon of={Zap} size={11} className="text-fault" />;
const spokenName = ({ name, isFaulty }: Choice): string => (isFaulty ? `${name} (faulty)` : name);

function Segments({ label, choices }: ChooserProps): ReactElement {
  return (
    <Segmented
      label={label}
      className="h-6! w-(--chooser) p-0! *:flex-1 *:justify-center *:gap-1! *:px-0! *:aria-checked:shadow-[inset_0_0_0_1px_var(--kl-focus)]!"
      value={choices.find(({ isChosen }) => isChosen)?.name ?? ''}
      segments={choices.map((choice) => ({
        value: choice.name,
        name: spokenName(choice),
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
    name: spokenName(choice),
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
