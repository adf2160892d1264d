/** Shares the window’s height between the dock and the screen above it. */
import { useEffect, type CSSProperties, type RefObject } from 'react';
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useHost, useIsPast } from '../../shared/app/lab-context.tsx';
import { dockLimits, session, setPane, useSession } from '../../shared/app/session.ts';

/**
 * The dock's minimum height while the timeline shows the past. It leaves room for the overview of the last hour below
 * the timeline.
 */
const pastTimelinePx = 300;

/** The height that the dock leaves to the screen above it, by what that screen shows. */
const screenPx = {
  /** The header and a few rows. */
  list: 244,
  /** The header, the headline, and 296 px for the map. */
  map: 400,
  /** The header, the editor's bar, and 15 lines of text. A rule's headline and chart need as much. */
  editor: 448,
  /** A lesson's card is taller than the map beside it. */
  lessonBesideMap: 448,
  /** In a slim window, the card lies below the map. */
  lessonBelowMap: 568,
};

/** The least height of the terminals in an exercise. The student works in them, so they get twelve lines first. */
const exerciseTerminalsHeight = 'min(310px, 100% - 48px)';

/** The dock's height, as a CSS style. */
export function useDockSize(
  dock: RefObject<HTMLElement | null>,
  { isOpen, isMaximised }: { readonly isOpen: boolean; readonly isMaximised: boolean },
): CSSProperties {
  const tab = useSession((state) => state.dockTab);
  const chosenPx = useSession((state) => state.dockHeights[state.dockTab]);
  const hasEditor = useSession(({ screen }) => screen === 'tasks' || screen === 'configuration');
  const isExercise = useHost((host) => host.exercise !== undefined);
  const isPast = useIsPast();

  const reservedPx = useReservedPx(hasEditor);
  useRoomForLesson(dock, reservedPx);

  if (!isOpen) return { height: dockLimits.closed };
  if (isMaximised) return { flex: '1 1 0' };

  return {
    height: isPast && tab === 'timeline' ? Math.max(chosenPx, pastTimelinePx) : chosenPx,
    maxHeight: `calc(100% - ${reservedPx}px)`,
    minHeight: isExercise && tab === 'terminals' && !hasEditor ? exerciseTerminalsHeight : dockLimits.smallest,
  };
}

function useReservedPx(hasEditor: boolean): number {
  const { isSlim } = useFrame();
  const isOnMap = useSession(({ screen }) => screen === 'topology');
  const hasLesson = useHost((host) => host.scenario !== null);

  if (!isOnMap) return hasEditor ? screenPx.editor : screenPx.list;
  if (hasLesson) return isSlim ? screenPx.lessonBelowMap : screenPx.lessonBesideMap;
  return screenPx.map;
}

/** Closes the dock if a lesson doesn't fit above it. The user may open it again. */
function useRoomForLesson(dock: RefObject<HTMLElement | null>, reservedPx: number): void {
  const isOnMap = useSession(({ screen }) => screen === 'topology');
  const isLessonShown = useHost((host) => host.scenario !== null) && isOnMap;
  const { isLow } = useFrame();

  useEffect(() => {
    if (!isLessonShown) return;

    session.setState({ isDockMaximised: false });
    const roomPx = dock.current?.parentElement?.clientHeight ?? Infinity;
    if (isLow && roomPx < reservedPx + dockLimits.smallest) setPane({ isDockOpen: false });
  }, [dock, isLessonShown, isLow, reservedPx]);
}
