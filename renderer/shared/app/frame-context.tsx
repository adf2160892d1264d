import { createContext, useContext } from 'react';

/**
 * How much room the app has. When it is narrow, it uses a small sidebar, a drawer for the inspector, and shorter text.
 */
export interface Frame {
  readonly isNarrow: boolean;
  /** Whether panes are stacked instead of side by side. */
  readonly isSlim: boolean;
  /**
   * Whether the app is so narrow that even a list and its detail pane are stacked. This breakpoint is narrower than the
   * one for `isSlim`, because stacking these two panes uses a lot of height.
   */
  readonly isStacked: boolean;
  readonly isLow: boolean;
}

export const narrowBelow = 1180;
export const lowBelow = 780;
export const slimBelow = 860;
export const stackedBelow = 760;

export const FrameContext = createContext<Frame>({ isNarrow: false, isSlim: false, isStacked: false, isLow: false });

export function useFrame(): Frame {
  return useContext(FrameContext);
}
