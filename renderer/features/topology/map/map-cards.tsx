/** The cards at the two ends of the map: where the data comes from, and where the alerts go. */
import { Activity, Plus, Send, type LucideIcon } from 'lucide-react';
import type { ReactElement } from 'react';
import { useCanBreak, useHost, useIsLab } from '../../../shared/app/lab-context.tsx';
import { goTo } from '../../../shared/app/session.ts';
import { useActions } from '../../../shared/app/use-actions.tsx';
import type { Point } from '../../../state/layout/map-geometry.ts';
import { mapCard } from '../../../state/layout/map-places.ts';
import { Button } from '../../../ui/button.tsx';
import { Icon } from '../../../ui/icon.tsx';
import { dataStatus, dataTitle, remoteDataText } from './data-card-texts.ts';
import { LabInbox } from './inbox-card.tsx';
import { ReceiversCard } from './receivers-card.tsx';
import type { MapModel } from './use-map-model.ts';

const card = 'absolute rounded-md bg-raised px-3 py-2.5 -translate-y-1/2';
const quiet = 'block overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-3';

interface CardProps {
  readonly at: Point;
  readonly model: MapModel;
}

export function DataCard(props: CardProps): ReactElement {
  return useIsLab() ? <LabData {...props} /> : <RemoteData at={props.at} />;
}

function RemoteData({ at }: Pick<CardProps, 'at'>): ReactElement {
  const text = useHost(({ members }) => remoteDataText(members));
  return <PlainCard at={at} icon={Activity} title="Data" text={text} />;
}

/** A card that represents a remote cluster's data source or its alert receivers. */
function PlainCard({
  at,
  icon,
  title,
  text,
}: {
  readonly at: Point;
  readonly icon: LucideIcon;
  readonly title: string;
  readonly text: string;
}): ReactElement {
  return (
    <div className={`${card} shadow-line`} style={{ left: at.x, top: at.y, width: mapCard.width }}>
      <span className="flex items-center gap-[5px] font-semibold">
        <Icon of={icon} />
        {title}
      </span>
      <span className={`mt-[3px] ${quiet}`}>{text}</span>
    </div>
  );
}

function LabData({ at, model }: CardProps): ReactElement {
  const data = useHost((host) => host.data);
  // In a partition, the members that don't run have an area too, whose `side` is empty.
  const sideCount = model.places.areas.filter(({ side }) => side.length > 0).length;
  const status = dataStatus(data, { members: model.members, sideCount, isCircle: model.places.kind === 'circle' });

  return (
    <div
      role="group"
      aria-label="Data source"
      className={`${card} shadow-line`}
      style={{ left: at.x, top: at.y, width: mapCard.width }}
    >
      <button type="button" onClick={() => goTo('data')} className="flex items-center gap-[5px] font-semibold">
        <Icon of={Activity} />
        Data
      </button>
      <div className="mt-[3px] overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-2">
        {dataTitle(data)}
      </div>
      <div className={`num ${quiet}`}>{status}</div>
    </div>
  );
}

/** The card for the alerts' destination: the receivers if they are known, and otherwise the lab's inbox. */
export function InboxCard({ at, model: { receivers, scene } }: CardProps): ReactElement {
  const isLab = useIsLab();

  if (receivers !== null) return <ReceiversCard at={at} scene={scene} listing={receivers} />;
  if (isLab) return <LabInbox at={at} scene={scene} />;
  return <PlainCard at={at} icon={Send} title="Handlers" text="to their targets" />;
}

/** Shown when the cluster has only one member. Says that no other member can take over, and offers to add one. */
export function LonelyNote({ at }: { readonly at: Point }): ReactElement {
  const actions = useActions();
  const canAdd = useCanBreak();

  return (
    <div className="absolute -translate-x-1/2 text-center" style={{ left: at.x, top: at.y }}>
      <div className="mb-2 text-xs text-ink-2">No other member can take over.</div>
      {canAdd && (
        <Button icon={Plus} onClick={() => actions.addMember()}>
          Add member
        </Button>
      )}
    </div>
  );
}
