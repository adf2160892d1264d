import { createContext, useContext } from 'react';

/** How much room the window has. A narrow window gets a small sidebar, a drawer and shorter text. */
export interface Frame {
  readonly isNarrow: boolean;
  /** Whether panes are stacked instead of side by side. */
  readonly isSlim: boolean;
  /** Even a list and its detail are stacked. Stacking costs height, so they stay side by side as long as possible. */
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
