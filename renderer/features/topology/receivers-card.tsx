/** The receivers on the map, unless all of them are the lab's inbox. */
import { BellOff, Inbox } from 'lucide-react';
import type { ReactElement } from 'react';
import type { ListedReceivers } from '../../../member/api/receivers.ts';
import { useCanBreak, useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import { goTo, openDock, openFaults } from '../../shared/app/session.ts';
import { handlerIcon } from '../../shared/icons/handler-icons.ts';
import type { Point } from '../../state/layout/map-geometry.ts';
import { mapCard } from '../../state/layout/map-places.ts';
import type { TopicScene } from '../../state/selectors/deliveries.ts';
import { backlogLines, inboxFaultLabel } from '../../state/selectors/inbox.ts';
import { classes } from '../../ui/class-names.ts';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';
import { CardLines, inboxOutline, line } from './inbox-card.tsx';
import { lastAccepted, placeText, receiverNames, receiversTitle } from './shown-receivers.ts';

interface ReceiversCardProps {
  readonly at: Point;
  readonly scene: TopicScene;
  readonly all: ListedReceivers;
}

export function ReceiversCard({ at, scene, all }: ReceiversCardProps): ReactElement {
  const host = useHost((state) => state);
  const [isLab, canBreak] = [useIsLab(), useCanBreak()];
  const [first] = all.receivers;
  const usesInbox = isLab && all.places['inbox'] !== undefined;
  const fault = usesInbox ? inboxFaultLabel(host) : null;
  const backlog = backlogLines(
    host,
    useNow(1000),
    all.receivers.map(({ topic }) => topic),
  );
  const last = backlog.length > 0 ? null : lastAccepted(host, all);
  const [names, place] = [receiverNames(all), placeText(all, isLab)];
  const footInk =
    fault !== null ? 'font-semibold text-fault' : place?.isWarning === true ? 'text-suspect' : 'text-ink-3';
  return (
    <div className="absolute -translate-y-1/2" style={{ left: at.x, top: at.y, width: mapCard.width }}>
      <button
        type="button"
        data-receivers
        title={all.receivers.map(({ kind, handler, topic }) => `${handler} of ${topic} (${kind})`).join('\n')}
        onClick={() => (usesInbox ? openDock('inbox') : goTo('topics'))}
        onContextMenu={(event) => {
          event.preventDefault();
          if (canBreak) openFaults('receiver');
        }}
        className={classes('block w-full rounded-md bg-raised hover:bg-overlay', inboxOutline(scene, fault !== null))}
      >
        <span className="block py-2.5 pr-2 pl-3">
          <span className="flex items-center gap-[5px] font-semibold">
            <Icon of={first === undefined ? BellOff : handlerIcon(first.kind)} className="shrink-0" />
            <span className="truncate">{receiversTitle(all)}</span>
          </span>
          <span className={classes(line, 'mt-[3px] text-ink-2')}>{names}</span>
          <CardLines
            level={last?.level ?? null}
            lines={[backlog[0] ?? last?.text ?? (first === undefined ? '' : 'nothing lately')]}
            isBacklog={backlog.length > 0}
          />
        </span>
        {place !== null && (
          <span
            className={classes(
              'mx-px flex items-center gap-1 border-t border-line-1 py-1.5 pr-1 pl-[11px] text-2xs',
              footInk,
            )}
          >
            {usesInbox && !place.isWarning && <Icon of={Inbox} size={11} className="shrink-0" />}
            <span className="truncate">{fault === null ? place.text : `inbox: ${fault}`}</span>
          </span>
        )}
      </button>
    </div>
  );
}
