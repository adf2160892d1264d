import { createStore } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { useIsLab, useIsPast } from '../../shared/app/lab-context.tsx';

export type RangeName = '15 s' | '2 min' | '15 min' | '1 h';

/** For each zoom level: the length of the visible range, and the fraction of it that lies in the future. */
export const ranges: Readonly<Record<RangeName, { readonly ms: number; readonly aheadPart: number }>> = {
  '15 s': { ms: 16_300, aheadPart: 0.264 },
  '2 min': { ms: 132_000, aheadPart: 0.125 },
  '15 min': { ms: 15.5 * 60_000, aheadPart: 0.1 },
  '1 h': { ms: 62 * 60_000, aheadPart: 0.03 },
};

export const rangeNames = Object.keys(ranges) as readonly RangeName[];

export interface View {
  readonly range: RangeName;
  /** The time at the left edge during playback. It stays fixed as long as the selected time is visible. */
  readonly from: number;
}

/** This state lives outside the pane, so that it survives a tab change. */
export const rangeStore = createStore<View>(() => ({ range: '2 min', from: 0 }));

/** Whether the timeline is shown as a list of the members' events. Until the user chooses, a connection's is. */
export const listChoice = createStore<boolean | null>(() => null);

export function useIsList(): boolean {
  const [choice, isLab, isPast] = [useStore(listChoice), useIsLab(), useIsPast()];
  return !isPast && (choice ?? !isLab);
}

export function useRange(): RangeName {
  return useStore(rangeStore, (state) => state.range);
}

/**
 * Scrolls the timeline, if necessary, so that the time `at` is visible. Returns the time at its left edge. `present` is
 * the current time.
 */
export function viewFrom({ range, from }: View, at: number, present: number): number {
  const { ms, aheadPart } = ranges[range];
  if (at >= from && at <= from + ms) return from;
  const live = present - ms * (1 - aheadPart);
  return at >= live ? live : at - ms / 3;
}
