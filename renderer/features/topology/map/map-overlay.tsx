/** The labels and cards that lie on top of the map’s drawing. */
import { Clock } from 'lucide-react';
import type { ReactElement } from 'react';
import { useWorld } from '../../../shared/app/lab-context.tsx';
import { MapLabel } from '../../../shared/map/map-labels.tsx';
import { useShownName } from '../../../shared/text/use-shown-names.ts';
import { staleness } from '../../../state/selectors/member-words.ts';
import { memberOf } from '../../../state/selectors/names.ts';
import { clock } from '../../../state/selectors/words.ts';
import { Icon } from '../../../ui/icon.tsx';
import { useNow } from '../../../ui/use-now.ts';
import { TopicHub } from '../topic-choice.tsx';
import { DataCard, InboxCard, LonelyNote } from './map-cards.tsx';
import type { MapModel } from './use-map-model.ts';

interface MapOverlayProps {
  readonly model: MapModel;
  /** The highlighted member. Its name is shown even if the map is too crowded to show the others' names. */
  readonly highlighted: string | null;
  readonly height: number;
}

/** The height of `LonelyNote`. The note is hidden if the map is too short to fit it. */
const noteHeight = 52;

export function MapOverlay({ model, highlighted, height }: MapOverlayProps): ReactElement {
  const { members, places, spots, topic } = model;
  const shownName = useShownName();
  const staleMsOf = useStaleness();

  // A single member that can't be reached may have others that the app doesn't know of.
  const isAlone = members.length === 1 && members[0]?.process !== 'unreachable';

  // A low map puts the note right below the member's ring and label.
  const noteOffset = places.label.isLow ? places.radius + 44 : 130;
  const noteAt = { x: places.center.x, y: places.center.y + noteOffset };
  const hasRoomForNote = noteAt.y + noteHeight <= height;

  return (
    <>
      {members.map((member) => (
        <MapLabel
          key={member.name}
          facts={member}
          name={shownName(member.name)}
          spot={spots.get(member.name)}
          radius={places.radius}
          look={places.label}
          owner={model.ownerOf(member.name)}
          isLit={member.name === highlighted}
          hasArc={model.isSender(member.name) || model.ownerOf(member.name)?.role === 'waits'}
          staleMs={staleMsOf(member.name)}
          isPast={model.isLost}
        />
      ))}
      {places.kind === 'circle' && topic !== null && <TopicHub at={places.center} sender={deliveringOwner(model)} />}
      {places.data !== null && <DataCard at={places.data} model={model} />}
      <InboxCard at={places.inbox} model={model} />
      {isAlone && hasRoomForNote && <LonelyNote at={noteAt} />}
      <LastUpdated />
    </>
  );
}

function deliveringOwner({ scene }: MapModel): string | null {
  return scene.owners.find((owner) => owner.role === 'delivers')?.name ?? null;
}

/** Shows how stale the map is when the host is not responding. */
function LastUpdated(): ReactElement | null {
  const since = useWorld((world) => (world.connection === 'lost' ? world.connectionSince : null));
  if (since === null) return null;

  return (
    <div className="num absolute top-4 left-5 flex h-6 items-center gap-1.5 rounded-sm bg-suspect-soft pr-2.5 pl-2 text-xs text-suspect">
      <Icon of={Clock} size={12} />
      Last updated at {clock(since)}
    </div>
  );
}

/**
 * Returns a function that gives the age of a member's view of the cluster. That function returns null unless the member
 * is unreachable or has not reported for a long time.
 */
function useStaleness(): (name: string) => number | null {
  const host = useWorld((world) => world.host);
  const lanes = useWorld((world) => world.facts.lanes);
  const isConnected = useWorld((world) => world.connection === 'live');
  const now = useNow(1000);

  // A lane is one direction of a link, with the key `FROM>TO`. The time is 0 if the member has never probed.
  const lastProbeBy = (name: string): number => {
    const outgoing = Object.entries(lanes).filter(([key]) => key.startsWith(`${name}>`));
    const probeTimes = outgoing.flatMap(([, lane]) => [lane.answeredAt, lane.failedAt ?? 0]);
    return Math.max(0, ...probeTimes);
  };

  return (name) => {
    if (host === null || host.members.length < 2) return null;

    const member = memberOf(host.members, name);
    if (member === undefined) return null;

    // A member that still probes others is not stale.
    return staleness(member.seenAt, member.process, isConnected, lastProbeBy(name), now);
  };
}
