import { Activity, Plus, Send, type LucideIcon } from 'lucide-react';
import type { ReactElement } from 'react';
import { incidentText } from '../../../electron/contract/sample-data.ts';
import { isPaused } from '../../../electron/contract/stoppage.ts';
import { useCanBreak, useHost, useIsLab } from '../../shared/app/lab-context.tsx';
import { useActions } from '../../shared/app/use-actions.tsx';
import { goTo } from '../../shared/app/session.ts';
import type { Point } from '../../state/layout/map-geometry.ts';
import { mapCard } from '../../state/layout/map-places.ts';
import { counted, figure, inWords } from '../../state/selectors/words.ts';
import { Button } from '../../ui/button.tsx';
import { Icon } from '../../ui/icon.tsx';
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
  const text = useHost(({ members }) => {
    const counts = members.flatMap(({ process, report }) => (process === 'running' ? (report?.tasks ?? []) : []));
    if (counts.every(({ running }) => running === 0)) return 'not reported';
    return counts.some(({ fed }) => fed > 0) ? 'arriving' : 'none lately';
  });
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
  const [unsteady, ...others] = data.hosts.filter((host) => host.incident !== null);
  const title =
    unsteady === undefined
      ? data.own === undefined
        ? data.title
        : counted(data.own.measurements, 'measurement')
      : others.length > 0
        ? `${others.length + 1} hosts changed`
        : `${unsteady.host} ${incidentText(unsteady.incident ?? '')}`;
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
      <div className="mt-[3px] overflow-hidden text-xs text-ellipsis whitespace-nowrap text-ink-2">{title}</div>
      <div className={`num ${quiet}`}>{useDataLine(model)}</div>
    </div>
  );
}

/** The status line on the data source's card, such as `no data`, `to both sides` or `20 points/s`. */
function useDataLine({ members, places }: MapModel): string {
  const data = useHost((host) => host.data);
  if (data.state === 'failed' || data.state === 'starting') return data.state;
  if (data.kind === 'none' && data.own === undefined) return 'no data';
  if (isPaused(data) && data.own === undefined) return 'paused';
  const readers = members.filter(({ process, faults }) => process === 'running' && !faults.isDataCut);
  if (readers.length === 0) return 'unread';
  if (members.some(({ faults }) => faults.isDataCut)) return `to ${readers.length} of ${members.length}`;
  const sides = places.areas.filter(({ side }) => side.length > 0).length;
  if (sides > 1) return sides === 2 ? 'to both sides' : `to all ${inWords(sides)} sides`;
  if (places.kind === 'circle' && members.length > 12) return `to all ${members.length}`;
  return `${figure(data.pointsPerSecond + (data.own?.pointsPerSecond ?? 0))} points/s`;
}

export function InboxCard(props: CardProps): ReactElement {
  const [{ receivers, scene }, isLab] = [props.model, useIsLab()];
  if (receivers !== null) return <ReceiversCard at={props.at} scene={scene} all={receivers} />;
  return isLab ? (
    <LabInbox at={props.at} scene={props.model.scene} />
  ) : (
    <PlainCard at={props.at} icon={Send} title="Handlers" text="to their targets" />
  );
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
