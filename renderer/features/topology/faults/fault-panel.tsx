/** The fault switches, beside the map and in a presentation. */
import { memo, use, useEffect, useRef, type ReactElement, type ReactNode } from 'react';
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
import { useSwitchboard, type SwitchGroup } from './use-switchboard.ts';

export function FaultPanel({ hasTwoColumns = false }: { readonly hasTwoColumns?: boolean }): ReactElement {
  const topic = useSession((state) => state.topic);
  const host = useHost((state) => state);
  const all = use(ShownReceivers);
  const state = useStable({ ...faultState(host, topic), bypassesInbox: bypassesInbox(all) });
  return (
    <Switches
      state={state}
      hasTwoColumns={hasTwoColumns}
      receiver={all === null || all.receivers.length === 0 ? 'Inbox' : receiversTitle(all)}
    />
  );
}

const Switches = memo(function Switches({
  state,
  receiver,
  hasTwoColumns,
}: {
  readonly state: FaultState;
  readonly receiver: string;
  readonly hasTwoColumns: boolean;
}): ReactElement {
  const board = useSwitchboard(state);
  const actions = useActions();
  const panel = useRef<HTMLDivElement>(null);
  const wanted = useSession((current) => current.wantedSwitches);
  useEffect(() => {
    if (wanted === null) return;
    const group = panel.current?.querySelector<HTMLElement>(`[data-group="${wanted}"]`);
    // In a presentation, Space must go on meaning Next until the presenter picks a switch.
    (session.getState().isPresenting ? group : group?.querySelector<HTMLElement>('[role="switch"]'))?.focus();
    session.setState({ wantedSwitches: null });
  }, [wanted]);

  const { member, link, sender } = board.targets;
  const group = (id: SwitchGroup, label: string, title?: ReactNode, chooser?: ReactNode): ReactElement => (
    <div
      role="group"
      aria-label={label}
      data-group={id}
      tabIndex={-1}
      className="border-b border-line-1 px-2 py-[5px] outline-none last:border-b-0"
    >
      {title !== undefined && (
        <div className="flex h-[33px] items-center gap-2 px-2">
          <h2 className="mr-auto min-w-0 truncate font-semibold">{title}</h2>
          {link !== null && chooser}
        </div>
      )}
      {board.rows[id].map((row) => (
        <FaultRow key={row.id} row={row} board={board} isShort={hasTwoColumns} />
      ))}
    </div>
  );

  const memberGroup = group('member', `Faults for ${member}`, 'Member', <MemberChooser board={board} />);
  const linkGroup =
    link !== null &&
    group(
      'link',
      `Faults for the link between ${link.join(' and ')}`,
      'Link',
      <LinkChooser board={board} link={link} />,
    );
  const clusterGroup = link !== null && group('split', 'Faults for the cluster', hasTwoColumns ? 'Cluster' : undefined);

  const isBypassed = state.bypassesInbox === true;
  const receiverGroup = group(
    'receiver',
    sender === null ? 'Faults for the inbox' : `Faults for the inbox, when ${sender} sends`,
    <>
      Receiver{' '}
      <span className={classes('ml-1 text-xs font-normal text-ink-3', hasTwoColumns && !isBypassed && 'sr-only')}>
        {isBypassed ? bypassText : receiver}
      </span>
    </>,
    // The chooser leads to a fault that is on for one member.
    (!isBypassed || state.faults.some(({ kind }) => isInboxFault(kind))) && <SenderChooser board={board} />,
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
        {memberGroup}
        {hasTwoColumns && clusterGroup}
      </div>
      <div>
        {linkGroup}
        {!hasTwoColumns && clusterGroup}
        {receiverGroup}
      </div>
    </div>
  );
});
