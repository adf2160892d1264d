/** Shares the Topology screen’s area between the map and the inspector. */
import { useFrame } from '../../shared/app/frame-context.tsx';
import { useCanBreak } from '../../shared/app/lab-context.tsx';
import { useInspectorOpen } from '../../shared/app/use-inspector.ts';
import type { Size } from '../../ui/use-size.ts';

/** An area below this height is low. A slim window needs more, because its cards lie below the map. */
const lowBelowPx = { usual: 220, slim: 300 };

/** One column of faults would scroll below this height. Two columns and the map together need this width. */
const twoColumns = { belowHeight: 509, fromWidth: 1_060 };

interface InspectorLayout {
  readonly isAreaLow: boolean;
  readonly isInspectorShown: boolean;
  /** Whether the inspector is widened for two columns of fault switches. */
  readonly hasTwoColumns: boolean;
}

/** `area` is null until it has been measured. */
export function useInspectorLayout(area: Size | null): InspectorLayout {
  const { isNarrow, isSlim } = useFrame();
  const isOpen = useInspectorOpen();
  const hasFaultSwitches = useCanBreak();

  const leastHeight = isSlim ? lowBelowPx.slim : lowBelowPx.usual;
  const isAreaLow = area !== null && area.height < leastHeight;

  // A low map takes the inspector's width too, unless the inspector is needed. It is needed for fault switches, and in
  // a narrow window, where it is open only because the user has asked for it.
  const isNeeded = hasFaultSwitches || isNarrow;
  const isInspectorShown = isOpen && (isNeeded || !isAreaLow);

  const suitsTwoColumns = area !== null && area.height < twoColumns.belowHeight && area.width >= twoColumns.fromWidth;
  return { isAreaLow, isInspectorShown, hasTwoColumns: hasFaultSwitches && isInspectorShown && suitsTwoColumns };
}
