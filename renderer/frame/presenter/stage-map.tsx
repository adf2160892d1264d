/**
 * The map in presenter mode. It draws the members at a large size, and shows the inbox and which owners are waiting or
 * have taken over. It scales with the screen. The presenter can inject faults here just as on the regular map.
 */
import { useRef, useState, type ReactElement, type ReactNode } from 'react';
import { useMarkedMember } from '../../features/topology/faults/use-marked-member.ts';
import { DragHint, DragMarks } from '../../features/topology/map/drag-marks.tsx';
import { HealthyLinks, RowFaults } from '../../features/topology/map/link-summaries.tsx';
import { MapLinks } from '../../features/topology/map/map-links.tsx';
import { useMapMenu } from '../../features/topology/map/map-menu.tsx';
import { Sides } from '../../features/topology/map/partition-sides.tsx';
import { pageToMap, useFaultDrag } from '../../features/topology/map/use-fault-drag.ts';
import { needsFaultLine } from '../../features/topology/map/use-shown-links.ts';
import { useSession } from '../../shared/app/session.ts';
import { DeliveryLines } from '../../shared/map/delivery-lines.tsx';
import { MapLabel } from '../../shared/map/map-labels.tsx';
import { MemberRing, type RingHandlers } from '../../shared/map/member-ring.tsx';
import { PulseLayer } from '../../shared/map/pulse-layer.tsx';
import { deliveryRoutes } from '../../state/layout/delivery-routes.ts';
import type { Point } from '../../state/layout/map-geometry.ts';
import type { Owner } from '../../state/selectors/deliveries.ts';
import { beliefAcross, ownerLabel } from '../../state/selectors/member-words.ts';
import type { MemberFacts } from '../../state/selectors/members.ts';
import { PictureDefs } from '../../ui/glyphs.tsx';
import { useNow } from '../../ui/use-now.ts';
import { useSize, type Size } from '../../ui/use-size.ts';
import { StageInbox } from './stage-inbox.tsx';
import { useStageModel, type StageModel } from './use-stage-model.ts';

/** A narrower map is not drawn. */
const leastWidthPx = 200;
/** Up to this many members are drawn large, with all their links. */
const fewMembers = 3;

export function StageMap({ isSmall }: { readonly isSmall: boolean }): ReactElement {
  const box = useRef<HTMLDivElement>(null);
  const size = useSize(box);

  return (
    <div ref={box} className="relative min-h-0 min-w-0 flex-1">
      {size !== null && size.width > leastWidthPx && <SizedMap size={size} isSmall={isSmall} />}
    </div>
  );
}

function SizedMap({ size, isSmall }: { readonly size: Size; readonly isSmall: boolean }): ReactElement | null {
  const layer = useRef<HTMLDivElement>(null);
  const model = useStageModel(size, isSmall);
  const [hovered, setHovered] = useState<string | null>(null);
  const drag = useFaultDrag(model, (x, y) => pageToMap(layer.current, size, x, y));

  // On the stage, any click opens the fault switches, as a right click does on the regular map.
  const { element: menu, openAtPointer } = useMapMenu();
  const areSwitchesShown = useSession((state) => state.areFaultsOnStage);
  const faultTarget = useMarkedMember(areSwitchesShown);

  const { members, links, places, scene } = model;
  const isFew = members.length <= fewMembers;

  // A larger cluster shows only its faulty links.
  const shownLinks = links.filter((link) => isFew || needsFaultLine(link, places));
  const dragged = drag.active?.kind === 'member' ? drag.active : null;

  return (
    <div ref={layer} data-stage className="absolute inset-0 touch-none select-none" onPointerDown={drag.onGroundPress}>
      <svg width={size.width} height={size.height} className="absolute inset-0 overflow-visible font-sans">
        <PictureDefs id="stage" />
        <Sides model={model} isLarge />
        <HealthyLinks model={model} />
        <RowFaults model={model} />
        <MapLinks
          model={model}
          links={shownLinks}
          drag={drag}
          hovered={hovered}
          isSelected={() => false}
          isTabStop={() => false}
          onHover={setHovered}
          onMenu={openAtPointer}
          onChoose={({ a, b }, event) => openAtPointer({ kind: 'link', a, b }, event)}
          isLarge
        />
        <DeliveryLines
          routes={deliveryRoutes(places, scene.owners, scene.inlineSenders)}
          patternId="stage"
          isLarge={isFew}
        />
        {members.map((member) => (
          <StageRing
            key={member.name}
            facts={member}
            at={dragged?.name === member.name ? dragged.at : (places.spots.get(member.name) ?? places.center)}
            isSelected={member.name === faultTarget}
            isHeld={dragged?.name === member.name}
            radius={places.radius}
            owner={scene.owners.find((owner) => owner.name === member.name)}
            onPointerDown={(event) => {
              if (event.button === 0 && members.length > 1) drag.beginMember(member.name, event.clientX, event.clientY);
            }}
            onClick={(event) => {
              if (!drag.wasDragged()) openAtPointer({ kind: 'member', name: member.name }, event);
            }}
            onContextMenu={(event) => openAtPointer({ kind: 'member', name: member.name }, event)}
          />
        ))}
        {drag.active !== null && <DragMarks drag={drag.active} model={model} />}
      </svg>
      {places.kind !== 'blocks' && (
        <PulseLayer spots={places.spots} radius={places.radius} width={size.width} height={size.height} />
      )}
      <StageLabels model={model} isSmall={isSmall} />
      <StageInbox places={places} scene={scene} isSmall={isSmall || !isFew} />
      {drag.active !== null && <DragHint drag={drag.active} links={links} />}
      {menu}
    </div>
  );
}

function StageLabels({ model, isSmall }: { readonly model: StageModel; readonly isSmall: boolean }): ReactNode {
  const { host, members, places, scene } = model;
  const isFew = members.length <= fewMembers;

  return members.map((member) => {
    const owner = scene.owners.find(({ name }) => name === member.name);
    return (
      <MapLabel
        key={member.name}
        facts={member}
        spot={places.spots.get(member.name)}
        radius={places.radius}
        look={places.label}
        owner={owner}
        hasArc={owner !== undefined && (owner.role === 'waits' || owner.tookOver !== null)}
        scale={isSmall || !isFew ? 'small-stage' : 'stage'}
        belief={isFew ? beliefAcross(host, member.name) : null}
      />
    );
  });
}

interface StageRingProps extends RingHandlers {
  readonly facts: MemberFacts;
  readonly at: Point;
  readonly isSelected: boolean;
  /** Whether the presenter is dragging it. */
  readonly isHeld: boolean;
  readonly radius: number;
  readonly owner: Owner | undefined;
}

function StageRing({ facts, owner, ...ring }: StageRingProps): ReactElement {
  const hasCountdown = facts.deadAt !== null || owner?.role === 'waits';
  const now = useNow(hasCountdown ? 100 : 1000);

  return (
    <MemberRing
      {...ring}
      facts={facts}
      rank={owner?.rank ?? null}
      wait={owner?.wait ?? null}
      isSender={owner !== undefined && owner.tookOver !== null}
      label={ownerLabel(facts, owner, null, now)}
      patternId="stage"
    />
  );
}
