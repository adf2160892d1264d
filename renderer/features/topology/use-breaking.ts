import { useCanBreak } from '../../shared/app/lab-context.tsx';
import { cutFault, useActions } from '../../shared/app/use-actions.tsx';
import type { Point } from '../../state/layout/map-geometry.ts';
import type { Size } from '../../ui/use-size.ts';
import { useMapDrag, type MapDrag } from './use-map-drag.ts';
import type { MapModel } from './use-map-model.ts';

/**
 * Lets the user inject faults by dragging on the map. Dragging across links cuts them, dragging along a link cuts one
 * direction, and dragging a member away isolates it. The fault is applied when the pointer is released.
 */
export function useBreaking(
  model: Pick<MapModel, 'spots' | 'links' | 'places'>,
  at: (x: number, y: number) => Point,
): MapDrag {
  const actions = useActions();
  const canBreak = useCanBreak();
  return useMapDrag(
    // If faults aren't allowed, pass no drag targets, so that dragging can't inject one.
    {
      spots: canBreak ? model.spots : new Map(),
      links: canBreak ? model.links : [],
      center: model.places.center,
      toMap: at,
    },
    {
      onCutAcross: (crossed) =>
        void actions.faultLinks(
          crossed.map((link) => [link.a, link.b] as const),
          cutFault,
        ),
      onCutAlong: ({ a, b }, towards) => {
        const [from, to] = towards === 'there' ? [a, b] : [b, a];
        void actions.faultLink(from, to, cutFault, true);
      },
      onIsolate: (name) => void actions.isolate(name),
    },
  );
}

/** Converts page coordinates to map pixels, accounting for zoom and text size. */
export function toMap(layer: HTMLElement | null, size: Size, x: number, y: number): Point {
  const box = layer?.getBoundingClientRect();
  if (box === undefined || box.width === 0) return { x, y };
  return { x: ((x - box.left) * size.width) / box.width, y: ((y - box.top) * size.height) / box.height };
}
