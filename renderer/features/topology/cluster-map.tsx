/**
 * The map of the cluster. Data arrives from the left, members gossip in the middle, and alerts leave to the right. The
 * layout is computed for the available space instead of being scaled.
 */
import { useCallback, useLayoutEffect, useRef, useState, type PointerEvent, type ReactElement } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { DeliveryLines } from '../../shared/map/delivery-lines.tsx';
import { glideFromPlaces } from '../../shared/map/glide.ts';
import { PulseLayer } from '../../shared/map/pulse-layer.tsx';
import { select, useSession } from '../../shared/app/session.ts';
import type { LinkFacts } from '../../state/selectors/links.ts';
import { PictureDefs } from '../../ui/glyphs.tsx';
import type { Size } from '../../ui/use-size.ts';
import { DragHint, DragMarks } from './drag-marks.tsx';
import { OutlookBanner } from './failover/outlook-banner.tsx';
import { MapLegend, ZoomButtons } from './map-legend.tsx';
import { FeedLines, HealthyLinks, RowFaults, Sides } from './map-lines.tsx';
import { MapLinks } from './map-links.tsx';
import { MapMembers } from './map-members.tsx';
import { MapOverlay } from './map-overlay.tsx';
import { toMap, useBreaking } from './use-breaking.ts';
import { useMapFocus } from './use-map-focus.ts';
import { useMapMenu } from './map-menu.tsx';
import { useMapModel, type MapModel } from './use-map-model.ts';
import { useMapView } from './use-map-view.ts';
import { useStable } from '../../ui/use-stable.ts';

export function ClusterMap({ size }: { readonly size: Size }): ReactElement {
  const stage = useRef<HTMLDivElement>(null);
  const layer = useRef<HTMLDivElement>(null);
  const model = useMapModel(size);
  useLayoutEffect(() => {
    if (stage.current !== null) glideFromPlaces(stage.current);
  }, []);
  const { isNarrow } = useFrame();
  const { view, zoom, fit } = useMapView(stage);
  const isGossipShown = useSession((state) => state.isGossipShown);
  const [hovered, setHovered] = useState<string | null>(null);
  const { menu, openMenu, openAt } = useMapMenu();
  const drag = useBreaking(model, (x, y) => toMap(layer.current, size, x, y));
  const { links, lit, isSelected } = useShownLinks(model, hovered);
  const focus = useMapFocus({ model, links, stage, onMenu: openMenu });
  const hasLegend = !isNarrow && model.places.kind !== 'row' && model.places.kind !== 'rows';

  return (
    <div
      ref={stage}
      role="application"
      aria-label="Cluster map"
      data-region="canvas"
      tabIndex={-1}
      onPointerDown={(event) => isFreeGround(event) && drag.beginAcross(event.clientX, event.clientY)}
      onKeyDown={focus.onKey}
      className="dotted-canvas relative min-h-0 min-w-0 flex-1 touch-none overflow-hidden outline-none select-none"
    >
      <div
        ref={layer}
        className="absolute top-0 left-0 origin-top-left"
        style={{ ...size, transform: `translate(${view.x}px, ${view.y}px) scale(${view.scale})` }}
      >
        <svg width={size.width} height={size.height} className="absolute inset-0 overflow-visible">
          <PictureDefs id="map" />
          <Sides model={model} />
          <HealthyLinks model={model} />
          <FeedLines model={model} />
          <MapLinks
            model={model}
            links={links}
            drag={drag}
            hovered={hovered}
            isSelected={isSelected}
            isTabStop={focus.isTabStop}
            onHover={setHovered}
            onMenu={openAt}
            onChoose={({ a, b }) => select({ kind: 'link', a, b })}
            onFocusKey={focus.setKey}
          />
          <DeliveryLines routes={model.routes} patternId="map" />
          <RowFaults model={model} />
          <MapMembers model={model} drag={drag} focus={focus} onHover={setHovered} onMenu={openAt} />
          {drag.drag !== null && <DragMarks drag={drag.drag} model={model} />}
        </svg>
        {isGossipShown && model.places.kind !== 'blocks' && <Pulses model={model} links={links} size={size} />}
        <MapOverlay model={model} lit={lit} height={size.height} />
      </div>
      <OutlookBanner topic={model.topic} />
      {hasLegend && <MapLegend isMany={model.places.kind === 'circle'} hasLinks={model.links.length > 0} />}
      <ZoomButtons onZoom={zoom} onFit={fit} />
      {drag.drag !== null && <DragHint drag={drag.drag} links={model.links} />}
      {menu}
    </div>
  );
}

interface ShownLinks {
  readonly links: readonly LinkFacts[];
  /** The member that is hovered or selected. */
  readonly lit: string | null;
  readonly isSelected: (link: LinkFacts) => boolean;
}

/**
 * With up to three members, all links are shown. Larger clusters show only links with something to report, plus the
 * hovered member's links.
 */
export function useShownLinks({ members, links, places }: MapModel, hovered: string | null): ShownLinks {
  const selection = useSession((state) => state.selection);
  const lit = hovered ?? (selection.kind === 'member' ? selection.name : null);
  const isSelected = useCallback(
    (link: LinkFacts): boolean => selection.kind === 'link' && selection.a === link.a && selection.b === link.b,
    [selection],
  );
  const isMeant = ({ key, a, b, there, back }: LinkFacts): boolean =>
    `link:${key}` === hovered || ((a === lit || b === lit) && (there.state !== 'down' || back.state !== 'down'));
  const isShown = (link: LinkFacts): boolean =>
    link.hasFault || link.there.isUnanswered || link.back.isUnanswered || isMeant(link) || isSelected(link);
  // Only some layouts have room to draw the links. In a split cluster, links would overlap the areas drawn around the
  // groups of members. In the row layout, a link would pass behind the members between its two ends.
  const hasRoom = places.kind === 'triangle' || places.kind === 'column' || places.kind === 'circle';
  if (!hasRoom) return { links: links.filter(isSelected), lit, isSelected };
  return { links: members.length <= 3 ? links : links.filter(isShown), lit, isSelected };
}

interface PulsesProps {
  readonly model: MapModel;
  readonly links: readonly LinkFacts[];
  readonly size: Size;
}

/**
 * Shows probes and acks as pulses that travel along the links. A pulse is hidden where it would cross a fault icon, a
 * link's label or the topic label in the centre of the map.
 */
export function Pulses({ model: { places, spots, middleOf }, links, size }: PulsesProps): ReactElement {
  const signed = links.filter((link) => link.sign !== null || (link.label !== null && places.kind === 'triangle'));
  const holes = useStable([...signed.map(middleOf), ...(places.kind === 'circle' ? [places.center] : [])]);
  return <PulseLayer spots={spots} radius={places.radius} width={size.width} height={size.height} holes={holes} />;
}

function isFreeGround(event: PointerEvent<HTMLDivElement>): boolean {
  return (
    event.button === 0 &&
    event.target instanceof Element &&
    event.target.closest('[data-member], [data-grip], button') === null
  );
}
