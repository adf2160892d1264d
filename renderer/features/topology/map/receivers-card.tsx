/** The receivers on the map, unless all of them are the lab's inbox. */
import { BellOff, Inbox } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ListedReceivers } from '../../../../member/api/receivers.ts';
import { useCanBreak, useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { goTo, openDock, openFaults } from '../../../shared/app/session.ts';
import { handlerIcon } from '../../../shared/icons/handler-icons.ts';
import type { Point } from '../../../state/layout/map-geometry.ts';
import { mapCard } from '../../../state/layout/map-places.ts';
import type { TopicScene } from '../../../state/selectors/deliveries.ts';
import { backlogLines, inboxFaultLabel } from '../../../state/selectors/inbox.ts';
import { classes } from '../../../ui/class-names.ts';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { lastAccepted, placeText, receiverNames, receiversTitle, type PlaceText } from '../shown-receivers.ts';
import { cardLine, CardLines, inboxOutline } from './inbox-card.tsx';

interface ReceiversCardProps {
  readonly at: Point;
  readonly scene: TopicScene;
  readonly listing: ListedReceivers;
}

export function ReceiversCard({ at, scene, listing }: ReceiversCardProps): ReactElement {
  const host = useHost((state) => state);
  const isLab = useIsLab();
  const canBreak = useCanBreak();
  const now = useNow(1000);

  const { receivers } = listing;
  const [first] = receivers;
  const hasReceivers = first !== undefined;

  // `places` counts the receivers by where a lab sends their alerts.
  const usesInbox = isLab && listing.places['inbox'] !== undefined;
  const fault = usesInbox ? inboxFaultLabel(host) : null;
  const footText = placeText(listing, isLab);

  // What is waiting matters more than what was sent last.
  const topics = receivers.map(({ topic }) => topic);
  const [backlog] = backlogLines(host, now, topics);
  const lastSent = backlog === undefined ? lastAccepted(host, listing) : null;
  const idleText = hasReceivers ? 'nothing lately' : '';

  return (
    <div className="absolute -translate-y-1/2" style={{ left: at.x, top: at.y, width: mapCard.width }}>
      <button
        type="button"
        data-receivers
        title={receivers.map(({ kind, handler, topic }) => `${handler} of ${topic} (${kind})`).join('\n')}
        onClick={() => (usesInbox ? openDock('inbox') : goTo('topics'))}
        onContextMenu={(event) => {
          event.preventDefault();
          if (canBreak) openFaults('receiver');
        }}
        className={classes('block w-full rounded-md bg-raised hover:bg-overlay', inboxOutline(scene, fault !== null))}
      >
        <span className="block py-2.5 pr-2 pl-3">
          <span className="flex items-center gap-[5px] font-semibold">
            <Icon of={hasReceivers ? handlerIcon(first.kind) : BellOff} className="shrink-0" />
            <span className="truncate">{receiversTitle(listing)}</span>
          </span>
          <span className={classes(cardLine, 'mt-[3px] text-ink-2')}>{receiverNames(listing)}</span>
          <CardLines
            level={lastSent?.level ?? null}
            lines={[backlog ?? lastSent?.text ?? idleText]}
            isBacklog={backlog !== undefined}
          />
        </span>
        {footText !== null && <CardFoot {...footText} fault={fault} usesInbox={usesInbox} />}
      </button>
    </div>
  );
}

interface CardFootProps extends PlaceText {
  /** The inbox's fault, which is shown in place of the text. */
  readonly fault: string | null;
  readonly usesInbox: boolean;
}

/** Says where the alerts really end up. */
function CardFoot({ text, isWarning, fault, usesInbox }: CardFootProps): ReactElement {
  const textInk = isWarning ? 'text-suspect' : 'text-ink-3';
  const ink = fault === null ? textInk : 'font-semibold text-fault';

  return (
    <span
      className={classes('mx-px flex items-center gap-1 border-t border-line-1 py-1.5 pr-1 pl-[11px] text-2xs', ink)}
    >
      {usesInbox && !isWarning && <Icon of={Inbox} size={11} className="shrink-0" />}
      <span className="truncate">{fault === null ? text : `inbox: ${fault}`}</span>
    </span>
  );
}
