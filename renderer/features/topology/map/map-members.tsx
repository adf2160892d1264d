import type { ReactElement } from 'react';
import { select, useSession } from '../../../shared/app/session.ts';
import { useAreSwitchesShown } from '../../../shared/app/use-inspector.ts';
import { useMarkedMember } from '../faults/use-marked-member.ts';
import { MapMember } from './map-member.tsx';
import type { OpenAtPointer } from './map-menu.tsx';
import type { MapDrag } from './use-map-drag.ts';
import type { MapFocus } from './use-map-focus.ts';
import type { MapModel } from './use-map-model.ts';

interface MapMembersProps {
  readonly model: MapModel;
  readonly drag: MapDrag;
  readonly focus: MapFocus;
  readonly onHover: (name: string | null) => void;
  readonly onMenu: OpenAtPointer;
}

/** Draws each member as a ring on the map. A dragged ring follows the pointer, and springs back when released. */
export function MapMembers({ model, drag, focus, onHover, onMenu }: MapMembersProps): ReactElement {
  const selection = useSession((state) => state.selection);
  const selected = selection.kind === 'member' ? selection.name : null;

  // While the fault switches are shown, the member that they act on is marked instead of the selected one.
  const areSwitchesShown = useAreSwitchesShown();
  const faultTarget = useMarkedMember(areSwitchesShown);
  const marked = faultTarget ?? selected;

  const { members, places, spots, ranks, topic } = model;
  const dragged = drag.active?.kind === 'member' ? drag.active : null;

  return (
    <>
      {members.map((member) => {
        const { name } = member;
        const owner = model.ownerOf(name);

        return (
          <MapMember
            key={name}
            facts={member}
            at={dragged?.name === name ? dragged.at : (spots.get(name) ?? places.center)}
            radius={places.radius}
            rank={ranks[name] ?? null}
            topic={topic}
            owner={owner}
            isSender={model.isSender(name)}
            hasRankInName={members.length > 3}
            isSelected={name === marked}
            isStale={model.isLost}
            isHeld={dragged?.name === name}
            tabIndex={focus.isTabStop(`member:${name}`) ? 0 : -1}
            onClick={() => {
              if (!drag.wasDragged()) select({ kind: 'member', name });
            }}
            onContextMenu={(event) => onMenu({ kind: 'member', name }, event)}
            onPointerDown={(event) => {
              if (event.button === 0 && members.length > 1) drag.beginMember(name, event.clientX, event.clientY);
            }}
            onPointerEnter={() => onHover(name)}
            onPointerLeave={() => onHover(null)}
            onFocus={() => focus.noteFocus(`member:${name}`)}
          />
        );
      })}
    </>
  );
}
