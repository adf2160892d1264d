import { narrowBelow, useFrame } from './frame-context.tsx';
import { session, setPane, useSession } from './session.ts';
import { useCanBreak } from './lab-context.tsx';

/** True if the inspector is open, either as a side panel (if there is room) or as a drawer. */
export function useInspectorOpen(): boolean {
  const { isNarrow } = useFrame();
  return useSession((state) => (isNarrow ? state.isDrawerOpen : state.panes[state.screen].isInspectorOpen));
}

/** True if the fault switches are beside the map. */
export function useAreSwitchesShown(): boolean {
  const isOpen = useInspectorOpen();
  const canBreak = useCanBreak();
  return useSession((state) => state.inspectorTab === 'faults') && isOpen && canBreak;
}

export function setInspector({ isOpen, isNarrow }: { readonly isOpen: boolean; readonly isNarrow: boolean }): void {
  if (isNarrow) session.setState({ isDrawerOpen: isOpen });
  else setPane({ isInspectorOpen: isOpen });
}

export function toggleInspector(): void {
  const { isDrawerOpen, panes, screen } = session.getState();
  const isNarrow = window.innerWidth < narrowBelow;
  setInspector({ isOpen: isNarrow ? !isDrawerOpen : !panes[screen].isInspectorOpen, isNarrow });
}
