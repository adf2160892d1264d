/**
 * The map of the cluster. Data arrives from the left, members gossip in the middle, and alerts leave to the right. The
 * layout is computed for the available space instead of being scaled.
 */
import { useLayoutEffect, useRef, useState, type ReactElement } from 'react';
import { useFrame } from '../../../shared/app/frame-context.tsx';
import { select, useSession } from '../../../shared/app/session.ts';
import { DeliveryLines } from '../../../shared/map/delivery-lines.tsx';
import { glideFromPlaces } from '../../../shared/map/glide.ts';
import { PictureDefs } from '../../../ui/glyphs.tsx';
import type { Size } from '../../../ui/use-size.ts';
import { OutlookBanner } from '../failover/outlook-banner.tsx';
import { MapLegend, ZoomButtons } from '../map-legend.tsx';
import { DragHint, DragMarks } from './drag-marks.tsx';
import { FeedLines } from './feed-lines.tsx';
import { Pulses } from './gossip-pulses.tsx';
import { HealthyLinks, RowFaults } from './link-summaries.tsx';
import { MapLinks } from './map-links.tsx';
import { MapMembers } from './map-members.tsx';
import { useMapMenu } from './map-menu.tsx';
import { MapOverlay } from './map-overlay.tsx';
import { Sides } from './partition-sides.tsx';
import { pageToMap, useFaultDrag } from './use-fault-drag.ts';
import { useMapFocus } from './use-map-focus.ts';
import { useMapModel } from './use-map-model.ts';
import { useMapView } from './use-map-view.ts';
import { useShownLinks } from './use-shown-links.ts';

export function ClusterMap({ size }: { readonly size: Size }): ReactElement {
  const stage = useRef<HTMLDivElement>(null);
  const layer = useRef<HTMLDivElement>(null);
  const model = useMapModel(size);

  // If the previous screen showed the members too, they glide here from where they were.
  useLayoutEffect(() => {
    if (stage.current !== null) glideFromPlaces(stage.current);
  }, []);

  const { isNarrow } = useFrame();
  const { view, zoom, fit } = useMapView(stage);
  const isGossipShown = useSession((state) => state.isGossipShown);
  const [hovered, setHovered] = useState<string | null>(null);

  const menu = useMapMenu();
  const drag = useFaultDrag(model, (x, y) => pageToMap(layer.current, size, x, y));
  const { links, highlighted, isSelected } = useShownLinks(model, hovered);
  const focus = useMapFocus({ model, links, stage, onMenu: menu.openFromKeyboard });

  // A map that is low lays its members out in rows, and has no room for a legend.
  const isInRows = model.places.kind === 'row' || model.places.kind === 'rows';
  const hasLegend = !isNarrow && !isInRows;

  return (
    <div
      ref={stage}
      role="application"
      aria-label="Cluster map"
      data-region="canvas"
      tabIndex={-1}
      onPointerDown={drag.onGroundPress}
      onKeyDown={focus.onKeyDown}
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
            onMenu={menu.openAtPointer}
            onChoose={({ a, b }) => select({ kind: 'link', a, b })}
            onFocusKey={focus.noteFocus}
          />
          <DeliveryLines routes={model.routes} patternId="map" />
          <RowFaults model={model} />
          <MapMembers model={model} drag={drag} focus={focus} onHover={setHovered} onMenu={menu.openAtPointer} />
          {drag.active !== null && <DragMarks drag={drag.active} model={model} />}
        </svg>
        {isGossipShown && model.places.kind !== 'blocks' && <Pulses model={model} links={links} size={size} />}
        <MapOverlay model={model} highlighted={highlighted} height={size.height} />
      </div>
      <OutlookBanner topic={model.topic} />
      {hasLegend && <MapLegend isCircle={model.places.kind === 'circle'} hasLinks={model.links.length > 0} />}
      <ZoomButtons onZoom={zoom} onFit={fit} />
      {drag.active !== null && <DragHint drag={drag.active} links={model.links} />}
      {menu.element}
    </div>
  );
}
