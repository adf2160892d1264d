/** The inbox on a slide, with its last three arrivals, oldest first. It is the point of every lesson, so its text is large. */
import { Inbox } from 'lucide-react';
import type { ReactElement } from 'react';
import { inboxOutline } from '../../features/topology/map/inbox-card.tsx';
import { useCanBreak, useHost } from '../../shared/app/lab-context.tsx';
import { openFaults } from '../../shared/app/session.ts';
import type { MapPlaces } from '../../state/layout/map-places.ts';
import type { TopicScene } from '../../state/selectors/deliveries.ts';
import { arrivedText, backlogLines, inboxFaultLabel, lastArrivals } from '../../state/selectors/inbox.ts';
import { shortEvent } from '../../state/selectors/topics.ts';
import { classes } from '../../ui/class-names.ts';
import { SeverityGlyph } from '../../ui/glyphs.tsx';
import { Icon } from '../../ui/icon.tsx';
import { useNow } from '../../ui/use-now.ts';

interface StageInboxProps {
  readonly places: MapPlaces;
  readonly scene: TopicScene;
  readonly isSmall: boolean;
}

export function StageInbox({ places: { inbox, card }, scene, isSmall }: StageInboxProps): ReactElement {
  const host = useHost((state) => state);
  const waiting = backlogLines(host, useNow(250));

  // What is waiting takes the place of the oldest arrival.
  const arrivals = lastArrivals(host, waiting.length === 0 ? 3 : 2);
  const fault = inboxFaultLabel(host);
  const iconPx = isSmall ? 17 : 20;
  const canBreak = useCanBreak();

  return (
    <button
      type="button"
      data-stage-inbox
      onClick={canBreak ? () => openFaults('receiver') : undefined}
      className={classes(
        'absolute flex flex-col justify-center gap-1 rounded-[14px] bg-raised pr-2 pl-3.5 [&>*]:max-w-full',
        isSmall ? 'text-[17px] leading-5' : 'text-[20px] leading-6',
        inboxOutline(scene, fault !== null),
      )}
      style={{ left: inbox.x, top: inbox.y - card.height / 2, ...card }}
    >
      <span className={classes('flex items-center gap-2 font-semibold', fault === null ? 'text-ink-2' : 'text-fault')}>
        {fault === null && <Icon of={Inbox} size={iconPx} />}
        Inbox {fault}
      </span>
      {host.lab.deliveries === 0 && waiting.length === 0 && <span className="text-ink-2">nothing yet</span>}
      {arrivals.map((arrived) => (
        <span
          key={`${arrived.event} ${arrived.at}`}
          data-arrived
          className="grid grid-cols-[auto_1fr] items-center gap-x-2"
        >
          <SeverityGlyph of={arrived.level} size={iconPx} />
          <span className="truncate font-semibold">
            {arrived.level} {shortEvent(arrived.event)}
          </span>
          <span className={classes('col-2 truncate', arrived.isInline ? 'text-focus' : 'text-ink-2')}>
            {arrivedText(arrived)}
          </span>
        </span>
      ))}
      {waiting.length > 0 && (
        <span className="grid text-suspect font-semibold">
          {waiting.map((text) => (
            <span key={text} className="truncate">
              {text}
            </span>
          ))}
        </span>
      )}
    </button>
  );
}
