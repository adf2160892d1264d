/** When each fault began and ended. The host and the page both derive this from the list of active faults. */
import type { ActiveFault } from './state.ts';

export interface FaultSpan {
  readonly id: string;
  readonly kind: ActiveFault['kind'];
  readonly members: readonly string[];
  readonly from: number;
  /** Null while the fault is active. */
  readonly to: number | null;
}

/** How many spans are kept. */
export const spanLimit = 500;

/** Ends the spans whose faults are no longer active at the given time, and adds one for each new fault. */
export function recordFaults(
  known: readonly FaultSpan[],
  active: readonly ActiveFault[],
  at: number,
): readonly FaultSpan[] {
  const ids = new Set(active.map((fault) => fault.id));
  const kept = known.map((fault) => (fault.to === null && !ids.has(fault.id) ? { ...fault, to: at } : fault));
  const open = new Set(kept.filter((fault) => fault.to === null).map((fault) => fault.id));
  const begun = active
    .filter((fault) => !open.has(fault.id))
    .map(({ id, kind, members, since }) => ({ id, kind, members, from: since, to: null }));
  return [...kept, ...begun].slice(-spanLimit);
}
