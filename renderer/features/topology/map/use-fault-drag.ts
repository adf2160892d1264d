/**
 * Lets the user cause faults by dragging on the map. Dragging across links cuts them, dragging along a link cuts one
 * direction, and dragging a member away isolates it.
 */
import { useCanBreak } from '../../../shared/app/lab-context.tsx';
import { cutFault, useActions, type Actions } from '../../../shared/app/use-actions.tsx';
import type { Point } from '../../../state/layout/map-geometry.ts';
import type { Size } from '../../../ui/use-size.ts';
import type { Drag, DragTargets } from './drag-rules.ts';
import { useMapDrag, type MapDrag } from './use-map-drag.ts';
import type { MapModel } from './use-map-model.ts';

/** `toMap` converts page coordinates to map pixels. The fault begins when the pointer is released. */
export function useFaultDrag(
  { spots, links, places }: Pick<MapModel, 'spots' | 'links' | 'places'>,
  toMap: (x: number, y: number) => Point,
): MapDrag {
  const actions = useActions();
  const canBreak = useCanBreak();

  // Where faults aren't allowed, there is nothing to drag.
  const { center } = places;
  const targets: DragTargets = canBreak ? { spots, links, center } : { spots: new Map(), links: [], center };

  return useMapDrag({ targets, toMap, onDrop: (drag) => void causeFault(drag, targets.links, actions) });
}

async function causeFault(drag: Drag, links: DragTargets['links'], actions: Actions): Promise<void> {
  if (drag.kind === 'member') {
    if (drag.isFar) await actions.isolate(drag.name);
    return;
  }

  if (drag.kind === 'across') {
    const crossed = links.filter(({ key }) => drag.crossed.includes(key));
    const pairs = crossed.map(({ a, b }) => [a, b] as const);
    await actions.faultLinks(pairs, cutFault);
    return;
  }

  const link = links.find(({ key }) => key === drag.link);
  if (link === undefined) return;

  const isOneWay = true;
  if (drag.towards === 'there') await actions.faultLink(link.a, link.b, cutFault, isOneWay);
  if (drag.towards === 'back') await actions.faultLink(link.b, link.a, cutFault, isOneWay);
}

/** Converts page coordinates to map pixels, accounting for zoom and text size. */
export function pageToMap(layer: HTMLElement | null, size: Size, x: number, y: number): Point {
  const box = layer?.getBoundingClientRect();
  if (box === undefined || box.width === 0) return { x, y };
  return { x: ((x - box.left) * size.width) / box.width, y: ((y - box.top) * size.height) / box.height };
}
