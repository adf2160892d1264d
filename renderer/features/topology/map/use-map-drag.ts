/** Follows the pointer during a drag on the map. `drag-rules.ts` says what the drag has reached. */
import { useEffect, useLayoutEffect, useRef, useState, type PointerEvent as ReactPointerEvent } from 'react';
import type { Point } from '../../../state/layout/map-geometry.ts';
import type { LinkFacts } from '../../../state/selectors/links.ts';
import { dragAcross, dragAlong, dragMember, type Drag, type DragTargets } from './drag-rules.ts';

/** The drag that is under way, and the ways to begin one. Positions are in page coordinates. */
export interface MapDrag {
  readonly active: Drag | null;
  /** Begins a stroke across the links, unless the press is on a member, a link's handle or a button. */
  readonly onGroundPress: (event: ReactPointerEvent) => void;
  readonly beginAlong: (link: LinkFacts, x: number, y: number) => void;
  readonly beginMember: (name: string, x: number, y: number) => void;
  /** True right after a drag. The click that ends a drag must be ignored. */
  readonly wasDragged: () => boolean;
}

interface DragOptions {
  readonly targets: DragTargets;
  /** Converts page coordinates to map pixels. */
  readonly toMap: (x: number, y: number) => Point;
  /** Called when the pointer is released, but not if Escape has cancelled the drag. */
  readonly onDrop: (drag: Drag) => void;
}

/** Says what a drag has reached. Null while the movement is still a click. */
type DragRule = (targets: DragTargets, from: Point, to: Point) => Drag | null;

type DragEnd = 'dropped' | 'cancelled';

export function useMapDrag(options: DragOptions): MapDrag {
  const [active, setActive] = useState<Drag | null>(null);
  const hasMoved = useRef(false);

  // The map may change during a drag, so the listeners read the latest options.
  const latest = useRef(options);
  useLayoutEffect(() => {
    latest.current = options;
  });

  const stopListening = useRef<(() => void) | null>(null);
  useEffect(() => () => stopListening.current?.(), []);

  const begin = (x: number, y: number, rule: DragRule): void => {
    const from = latest.current.toMap(x, y);
    let reached: Drag | null = null;
    hasMoved.current = false;

    const onMove = (event: PointerEvent): void => {
      const { targets, toMap } = latest.current;
      reached = rule(targets, from, toMap(event.clientX, event.clientY));
      if (reached !== null) hasMoved.current = true;
      setActive(reached);
    };

    const onEnd = (how: DragEnd): void => {
      stopListening.current?.();
      setActive(null);
      if (how === 'dropped' && reached !== null) latest.current.onDrop(reached);
    };

    stopListening.current = followPointer(onMove, onEnd);
  };

  return {
    active,
    onGroundPress: (event) => {
      if (isOnGround(event)) begin(event.clientX, event.clientY, dragAcross);
    },
    beginAlong: (link, x, y) => begin(x, y, (targets, from, to) => dragAlong(targets, link, from, to)),
    beginMember: (name, x, y) => begin(x, y, (targets, from, to) => dragMember(targets, name, from, to)),
    wasDragged: () => hasMoved.current,
  };
}

/** Reports the pointer's moves, and its release or Escape. Returns the function that stops listening. */
function followPointer(onMove: (event: PointerEvent) => void, onEnd: (how: DragEnd) => void): () => void {
  const onRelease = (): void => onEnd('dropped');
  const onKey = (event: KeyboardEvent): void => {
    if (event.key === 'Escape') onEnd('cancelled');
  };

  window.addEventListener('pointermove', onMove);
  window.addEventListener('pointerup', onRelease);
  window.addEventListener('keydown', onKey, { capture: true });

  return () => {
    window.removeEventListener('pointermove', onMove);
    window.removeEventListener('pointerup', onRelease);
    window.removeEventListener('keydown', onKey, { capture: true });
  };
}

function isOnGround({ button, target }: ReactPointerEvent): boolean {
  return button === 0 && target instanceof Element && target.closest('[data-member], [data-grip], button') === null;
}
