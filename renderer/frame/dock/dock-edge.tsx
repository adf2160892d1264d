/** The dock’s top edge. Dragging it, or pressing Up and Down on it, sets the height of the open tab. */
import type { KeyboardEvent, PointerEvent, ReactElement, RefObject } from 'react';
import { dockLimits, session, type DockTab } from '../../shared/app/session.ts';

const keyStepPx = 24;

interface DockEdgeProps {
  /** The dock's element. */
  readonly box: RefObject<HTMLElement | null>;
  readonly tab: DockTab;
}

export function DockEdge({ box, tab }: DockEdgeProps): ReactElement {
  const onPress = (event: PointerEvent): void => {
    if (event.button !== 0 || box.current === null) return;

    event.preventDefault();
    dragEdge(box.current, tab, event.clientY);
  };

  const onKey = (event: KeyboardEvent): void => {
    const step = { ArrowUp: keyStepPx, ArrowDown: -keyStepPx }[event.key];
    if (step === undefined || box.current === null) return;

    event.preventDefault();
    saveHeight(tab, box.current.offsetHeight + step);
  };

  return (
    <div
      role="separator"
      aria-label="Dock height"
      aria-orientation="horizontal"
      aria-valuenow={box.current?.offsetHeight ?? 0}
      tabIndex={0}
      onPointerDown={onPress}
      onKeyDown={onKey}
      className="absolute inset-x-0 -top-1 z-10 h-2 cursor-row-resize hover:bg-focus-soft focus-visible:bg-focus-soft"
    />
  );
}

/** Lets the dock's height follow the pointer until it is released. */
function dragEdge(dock: HTMLElement, tab: DockTab, startY: number): void {
  const startHeight = dock.offsetHeight;
  // A larger text size zooms the page, but not the pointer's coordinates.
  const zoom = dock.getBoundingClientRect().height / Math.max(1, startHeight);

  const onMove = ({ clientY }: MouseEvent): void => saveHeight(tab, startHeight + (startY - clientY) / zoom);
  window.addEventListener('pointermove', onMove);
  window.addEventListener('pointerup', () => window.removeEventListener('pointermove', onMove), { once: true });
}

function saveHeight(tab: DockTab, wantedPx: number): void {
  const height = Math.min(dockLimits.largest, Math.max(dockLimits.smallest, Math.round(wantedPx)));
  session.setState({ dockHeights: { ...session.getState().dockHeights, [tab]: height } });
}
