/** The inbox on a slide. It is the point of every lesson, so its text is as large as the slide's own. */
import { Inbox } from 'lucide-react';
import type { ReactElement } from 'react';
import { inboxOutline } from '../../features/topology/inbox-card.tsx';
import { InboxFaultMenu } from '../../features/topology/inbox-menu.tsx';
import { useHost } from '../../shared/app/lab-context.tsx';
import type { MapPlaces } from '../../state/layout/map-places.ts';
import type { TopicScene } from '../../state/selectors/deliveries.ts';
import { arrivedText, backlogLines, backlogOf, inboxFaultLabel, latestArrivals } from '../../state/selectors/inbox.ts';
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
  const backlog = backlogOf(host, useNow(250));
  const arrivals = latestArrivals(host).slice(0, 2);
  const fault = inboxFaultLabel(host);
  const [shown] = arrivals;
  const [head, loud] = isSmall ? [20, 'text-[22px] leading-7'] : [24, 'text-[28px] leading-9'];
  const trigger = (
    <button
      type="button"
      data-stage-inbox
      className={classes(
        'absolute flex flex-col justify-center rounded-[14px] bg-raised pr-2 pl-3.5 whitespace-nowrap [&>*]:max-w-full [&>*]:truncate',
        isSmall ? 'text-[18px] leading-6' : 'text-[22px] leading-[30px]',
        inboxOutline(scene, fault !== null),
      )}
      style={{ left: inbox.x, top: inbox.y - card.height / 2, ...card }}
    >
      <span className={classes('flex items-center gap-2 font-semibold', fault === null ? 'text-ink-2' : 'text-fault')}>
        {fault === null && <Icon of={Inbox} size={head} />}
        Inbox {fault}
      </span>
      {backlog !== null ? (
        backlogLines(backlog).map((text, index) => (
          <span key={index} className={classes('text-suspect', index === 0 && `font-semibold ${loud}`)}>
            {text}
          </span>
        ))
      ) : shown === undefined ? (
        host.lab.deliveries === 0 && <span className="text-ink-2">nothing yet</span>
      ) : (
        <>
          <span className={classes('flex items-center gap-2 font-semibold', loud)}>
            <SeverityGlyph of={shown.level} size={head} />
            {shown.level}
          </span>
          <span className="font-semibold">{shortEvent(shown.event)}</span>
          {arrivals.map((arrived) => (
            <span key={arrived.event} className={arrived.isInline ? 'text-focus' : undefined}>
              {arrivedText(arrived)}
            </span>
          ))}
        </>
      )}
    </button>
  );
  return <InboxFaultMenu trigger={trigger} />;
}
