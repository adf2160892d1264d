/** Pan and zoom: the middle button or two fingers pan the map, and Ctrl+wheel zooms at the pointer. */
import { useEffect, useState, type RefObject } from 'react';

/** The map’s offset in pixels, and its scale. */
interface MapView {
  readonly x: number;
  readonly y: number;
  readonly scale: number;
}

const fitted: MapView = { x: 0, y: 0, scale: 1 };
const limits = { least: 0.4, most: 3 };

/** Zooms so that the point (x, y) stays where it is. */
function zoomAbout(view: MapView, factor: number, x: number, y: number): MapView {
  const scale = Math.min(limits.most, Math.max(limits.least, view.scale * factor));
  const ratio = scale / view.scale;
  return { scale, x: x - (x - view.x) * ratio, y: y - (y - view.y) * ratio };
}

export interface MapViewControl {
  readonly view: MapView;
  readonly zoom: (factor: number) => void;
  readonly fit: () => void;
}

export function useMapView(stage: RefObject<HTMLElement | null>): MapViewControl {
  const [view, setView] = useState(fitted);

  useEffect(() => {
    if (stage.current === null) return undefined;
    return followGestures(stage.current, setView);
  }, [stage]);

  const zoom = (factor: number): void => {
    if (stage.current === null) return;

    const { clientWidth, clientHeight } = stage.current;
    setView((before) => zoomAbout(before, factor, clientWidth / 2, clientHeight / 2));
  };

  return { view, zoom, fit: () => setView(fitted) };
}

const middleButton = 1;

/** Listens to the wheel and the middle button. Returns the function that stops listening. */
function followGestures(element: HTMLElement, update: (change: (view: MapView) => MapView) => void): () => void {
  const pan = (x: number, y: number): void => update((view) => ({ ...view, x: view.x + x, y: view.y + y }));

  const onWheel = (event: WheelEvent): void => {
    event.preventDefault();
    if (!event.ctrlKey && !event.metaKey) return pan(-event.deltaX, -event.deltaY);

    const box = element.getBoundingClientRect();
    const factor = Math.exp(-event.deltaY / 300);
    update((view) => zoomAbout(view, factor, event.clientX - box.left, event.clientY - box.top));
  };

  const onMove = (event: PointerEvent): void => pan(event.movementX, event.movementY);
  const onRelease = (): void => element.removeEventListener('pointermove', onMove);

  const onPress = (event: PointerEvent): void => {
    if (event.button !== middleButton) return;

    event.preventDefault();
    element.setPointerCapture(event.pointerId);
    element.addEventListener('pointermove', onMove);
    element.addEventListener('pointerup', onRelease, { once: true });
  };

  element.addEventListener('wheel', onWheel, { passive: false });
  element.addEventListener('pointerdown', onPress);

  return () => {
    element.removeEventListener('wheel', onWheel);
    element.removeEventListener('pointerdown', onPress);
  };
}
