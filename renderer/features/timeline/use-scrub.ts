import { useEffect, type PointerEvent, type RefObject } from 'react';
import { useLab } from '../../shared/app/lab-context.tsx';
import { rangeNames, ranges, rangeStore } from './range.ts';
import { labelColumn } from './timeline-grid.tsx';

/**
 * Scrubs to the time under the pointer while the mouse button is held down. `timeAt` converts an x position (0 to
 * `width`) to a time. Alerts on the timeline remain clickable.
 */
export function useScrub(width: number, timeAt: (x: number) => number): (event: PointerEvent<SVGSVGElement>) => void {
  const { replay } = useLab().feed;
  return (event) => {
    const isAlert = event.target instanceof Element && event.target.closest('[data-alert]') !== null;
    const box = event.currentTarget.getBoundingClientRect();
    const xOf = (clientX: number): number => ((clientX - box.left) * width) / Math.max(1, box.width);
    if (event.button !== 0 || isAlert || xOf(event.clientX) < labelColumn) return;
    replay.pause();
    const move = (moved: { readonly clientX: number }): void => replay.goTo(timeAt(xOf(moved.clientX)));
    const up = (): void => {
      window.removeEventListener('pointermove', move);
      window.removeEventListener('pointerup', up);
    };
    window.addEventListener('pointermove', move);
    window.addEventListener('pointerup', up);
    move(event);
  };
}

/** Ctrl+wheel changes the range. During playback, the time under the pointer stays in place. */
export function useWheelZoom(box: RefObject<HTMLElement | null>): void {
  useEffect(() => {
    const element = box.current;
    const zoom = (event: WheelEvent): void => {
      if (!(event.ctrlKey || event.metaKey)) return;
      event.preventDefault();
      const { range, from } = rangeStore.getState();
      const next = rangeNames[rangeNames.indexOf(range) + Math.sign(event.deltaY)];
      if (next === undefined || element === null) return;
      const { left, width } = element.getBoundingClientRect();
      const part = Math.max(0, (event.clientX - left - labelColumn) / Math.max(1, width - labelColumn));
      rangeStore.setState({ range: next, from: from + part * (ranges[range].ms - ranges[next].ms) });
    };
    // Use a native listener, because React's wheel listeners can't prevent the browser from zooming.
    element?.addEventListener('wheel', zoom, { passive: false });
    return () => element?.removeEventListener('wheel', zoom);
  }, [box]);
}
