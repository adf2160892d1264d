/** The fault switches, beside the map and in a presentation. */
import { memo, use, useEffect, useRef, type ReactElement, type ReactNode, type RefObject } from 'react';
import { isInboxFault } from '../../../../electron/contract/inbox-faults.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { session, useSession } from '../../../shared/app/session.ts';
import { useActions } from '../../../shared/app/use-actions.tsx';
import { bypassText, faultState, type FaultState } from '../../../state/selectors/fault-switches.ts';
import { classes } from '../../../ui/class-names.ts';
import { useStable } from '../../../ui/use-stable.ts';
import { bypassesInbox, receiversTitle, ShownReceivers } from '../shown-receivers.ts';
import { FaultRow } from './fault-row.tsx';
import { onPanelKey } from './panel-keys.ts';
import { LinkChooser, MemberChooser, SenderChooser } from './target-choosers.tsx';
import { useSwitchboard, type Switchboard, type SwitchGroup } from './use-switchboard.ts';

export function FaultPanel({ hasTwoColumns = false }: { readonly hasTwoColumns?: boolean }): ReactElement {
  const topic = useSession((state) => state.topic);
  const host = useHost((state) => state);
  const listing = use(ShownReceivers);

  const state = useStable({ ...faultState(host, topic), bypassesInbox: bypassesInbox(listing) });
  const hasReceivers = listing !== null && listing.receivers.length > 0;
  const receiver = hasReceivers ? receiversTitle(listing) : 'Inbox';

  return <Switches state={state} hasTwoColumns={hasTwoColumns} receiver={receiver} />;
}

interface SwitchesProps {
  readonly state: FaultState;
  /** The name of the receivers on the map, such as `Inbox` or `Slack`. */
  readonly receiver: string;
  readonly hasTwoColumns: boolean;
}

/** The host's state changes many times a second, but this is drawn again only when a switch changes. */
const Switches = memo(function Switches({ state, receiver, hasTwoColumns }: SwitchesProps): ReactElement {
  const board = useSwitchboard(state);
  const actions = useActions();
  const panel = useRef<HTMLDivElement>(null);
  useRequestedFocus(panel);

  const { member, link } = board.targets;
  const shared = { board, isShort: hasTwoColumns };

  // A lab with one member has no link, and can't be partitioned.
  const clusterGroup = link !== null && (
    <Group {...shared} id="split" label="Faults for the cluster" title={hasTwoColumns ? 'Cluster' : undefined} />
  );

  return (
    <div
      ref={panel}
      onKeyDown={(event) => onPanelKey(event, board, actions)}
      className={classes(
        'divide-line-1 text-sm',
        hasTwoColumns ? 'grid flex-1 grid-cols-2 divide-x [--chooser:142px]' : 'divide-y [--chooser:150px]',
      )}
    >
      <div>
        <Group
          {...shared}
          id="member"
          label={`Faults for ${member}`}
          title="Member"
          chooser={<MemberChooser board={board} />}
        />
        {hasTwoColumns && clusterGroup}
      </div>
      <div>
        {link !== null && (
          <Group
            {...shared}
            id="link"
            label={`Faults for the link between ${link.join(' and ')}`}
            title="Link"
            chooser={<LinkChooser board={board} link={link} />}
          />
        )}
        {!hasTwoColumns && clusterGroup}
        <ReceiverGroup {...shared} receiver={receiver} />
      </div>
    </div>
  );
});

/** Moves the focus to the group of switches that `openFaults` has asked for. */
function useRequestedFocus(panel: RefObject<HTMLElement | null>): void {
  const wanted = useSession((state) => state.wantedSwitches);

  useEffect(() => {
    if (wanted === null) return;

    const group = panel.current?.querySelector<HTMLElement>(`[data-group="${wanted}"]`);
    const firstSwitch = group?.querySelector<HTMLElement>('[role="switch"]');

    // In a presentation, Space must go on meaning Next until the presenter picks a switch.
    const target = session.getState().isPresenting ? group : firstSwitch;

    target?.focus();
    session.setState({ wantedSwitches: null });
  }, [panel, wanted]);
}

interface GroupProps {
  readonly id: SwitchGroup;
  readonly board: Switchboard;
  readonly isShort: boolean;
  /** The name for screen readers. */
  readonly label: string;
  readonly title?: ReactNode;
  /** The control that chooses what the switches act on. */
  readonly chooser?: ReactNode;
}

function Group({ id, board, isShort, label, title, chooser }: GroupProps): ReactElement {
  const hasChoice = board.state.members.length > 1;

  return (
    <div
      role="group"
      aria-label={label}
      data-group={id}
      tabIndex={-1}
      className="border-b border-line-1 px-2 py-1 outline-none last:border-b-0"
    >
      {title !== undefined && (
        <div className="flex h-[33px] items-center gap-2 px-2">
          <h2 className="mr-auto min-w-0 truncate font-semibold">{title}</h2>
          {hasChoice && chooser}
        </div>
      )}
      {board.rows[id].map((row) => (
        <FaultRow key={row.id} row={row} board={board} isShort={isShort} />
      ))}
    </div>
  );
}

function ReceiverGroup({
  board,
  isShort,
  receiver,
}: Pick<GroupProps, 'board' | 'isShort'> & Pick<SwitchesProps, 'receiver'>): ReactElement {
  const { state, targets } = board;
  const isBypassed = state.bypassesInbox === true;

  // Even if no alert uses the inbox, the chooser must lead to a fault that is on for one member.
  const hasChooser = !isBypassed || state.faults.some(({ kind }) => isInboxFault(kind));

  // Without a sender, the faults apply to all members.
  const label = targets.sender === null ? 'Faults for the inbox' : `Faults for the inbox, when ${targets.sender} sends`;

  const title = (
    <>
      Receiver{' '}
      <span className={classes('ml-1 text-xs font-normal text-ink-3', isShort && !isBypassed && 'sr-only')}>
        {isBypassed ? bypassText : receiver}
      </span>
    </>
  );

  return (
    <Group
      id="receiver"
      board={board}
      isShort={isShort}
      label={label}
      title={title}
      chooser={hasChooser && <SenderChooser board={board} />}
    />
  );
}
