import { useLayoutEffect, type RefObject } from 'react';
import { isMotionReduced } from '../app/appearance.ts';
import { wallNow } from '../../ui/clock.ts';
import { useHeldTime } from '../../ui/use-now.ts';

/**
 * Lets the browser animate a countdown arc between two timestamps, so that React doesn't have to redraw it. The
 * deadline may move, for example when another member confirms a suspicion. The animation then restarts with the time
 * that is left. With reduced motion, the arc moves once a second. During playback it follows the selected time.
 */
export function useRunOut(ref: RefObject<SVGCircleElement | null>, radius: number, from: number, until: number): void {
  const held = useHeldTime();
  useLayoutEffect(() => {
    const arc = ref.current;
    if (arc === null) return undefined;
    const around = 2 * Math.PI * radius;
    const now = held ?? wallNow();
    const left = Math.max(0, until - now);
    const fraction = Math.min(1, left / Math.max(1, until - from));
    const dash = (part: number): string => `${around * part} ${around}`;
    arc.style.strokeDasharray = dash(fraction);
    if (held !== null || left === 0 || typeof arc.animate !== 'function') return undefined;
    const easing = isMotionReduced() ? `steps(${Math.max(1, Math.ceil(left / 1000))}, jump-start)` : 'linear';
    const running = arc.animate([{ strokeDasharray: dash(fraction) }, { strokeDasharray: dash(0) }], {
      duration: left,
      easing,
      fill: 'forwards',
    });
    if (isStill()) running.pause();
    return () => running.cancel();
  }, [ref, radius, from, until, held]);
}

/** Whether the clock is stopped for a screenshot, in which case the arcs must not move either. */
function isStill(): boolean {
  return document.documentElement.dataset['still'] === 'yes';
}
