/** The lab's inbox on the map: what has arrived, and what is waiting. */
import { Inbox } from 'lucide-react';
import type { ReactElement } from 'react';
import { useCanBreak, useHost } from '../../../shared/app/lab-context.tsx';
import { openDock, openFaults } from '../../../shared/app/session.ts';
import type { Point } from '../../../state/layout/map-geometry.ts';
import { mapCard } from '../../../state/layout/map-places.ts';
import type { TopicScene } from '../../../state/selectors/deliveries.ts';
import { inboxFaults, inboxLines } from '../../../state/selectors/inbox.ts';
import { classes } from '../../../ui/class-names.ts';
import { SeverityGlyph } from '../../../ui/glyphs.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';

export const cardLine = 'num block overflow-hidden text-xs text-ellipsis whitespace-nowrap';

/** The card's border says whether the inbox has a fault, may get duplicates, or has just got an alert after a takeover. */
export function inboxOutline({ mayDouble, owners }: TopicScene, hasFault: boolean): string {
  if (hasFault) return 'shadow-[inset_0_0_0_2px_var(--kl-fault)]';
  if (mayDouble) return 'shadow-[inset_0_0_0_1.5px_var(--kl-suspect)]';

  const hasTakeover = owners.some((owner) => owner.tookOver !== null);
  return hasTakeover ? 'shadow-[inset_0_0_0_2px_var(--kl-ink-1)]' : 'shadow-line';
}

export function LabInbox({ at, scene }: { readonly at: Point; readonly scene: TopicScene }): ReactElement {
  const host = useHost((state) => state);
  const canBreak = useCanBreak();
  const { state, level, lines, isBacklog } = inboxLines(host, useNow(1000));
  const hasFault = inboxFaults(host).length > 0;

  return (
    <div className="absolute -translate-y-1/2" style={{ left: at.x, top: at.y, width: mapCard.width }}>
      <button
        type="button"
        data-inbox
        onClick={() => openDock('inbox')}
        onContextMenu={(event) => {
          event.preventDefault();
          if (canBreak) openFaults('receiver');
        }}
        className={classes(
          'block w-full rounded-md bg-raised py-2.5 pr-2 pl-3 hover:bg-overlay',
          inboxOutline(scene, hasFault),
        )}
      >
        <span className="flex items-center gap-[5px] font-semibold">
          <Icon of={Inbox} />
          Inbox
        </span>
        <span className={classes(cardLine, 'mt-[3px]', hasFault ? 'font-semibold text-fault' : 'text-ink-2')}>
          {state}
        </span>
        <CardLines level={level} lines={lines} isBacklog={isBacklog} />
      </button>
    </div>
  );
}

/** The last lines of a card: the latest delivery with its level, or what is waiting. */
export function CardLines({ level, lines, isBacklog }: Omit<ReturnType<typeof inboxLines>, 'state'>): ReactElement {
  return (
    <>
      {lines.map((text, index) => (
        <span key={index} className={classes(cardLine, isBacklog ? 'text-suspect' : 'text-ink-3')}>
          {index === 0 && level !== null && (
            <span className="mr-1 inline-block align-[-1px]">
              <SeverityGlyph of={level} size={10} />
              <span className="sr-only">{level}</span>
            </span>
          )}
          {text}
        </span>
      ))}
    </>
  );
}
