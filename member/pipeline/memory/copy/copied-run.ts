import type { Millis } from '../../../base/deadline.ts';
import type { GroupTable } from '../../engine/groups.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Clock } from '../../environment.ts';
import type { WarmUp } from '../warm-up.ts';
import type { CopiedNode } from './copied-nodes.ts';
import type { InputGate } from './input-gate.ts';

/** How far back a run's state reaches, by the monotonic clock. A copy or an edit hands that on. */
export interface StateAges {
  /** Since when it has had all data. */
  unbrokenSinceMs: Millis;
  /** Since when it has had data, with gaps or without. */
  heldSinceMs: Millis;
}

/** The parts of a run that giving and taking a copy work on. */
export interface CopiedRun {
  readonly nodes: readonly CopiedNode[];
  readonly gates: readonly InputGate[];
  /** All of the run's machines. */
  readonly machines: readonly Machine[];
  readonly groups: GroupTable;
  readonly warmUp: WarmUp;
  readonly clock: Clock;
  readonly ages: StateAges;
  /** True for a task's first run, until it has a gap. */
  hasMissedNothing(): boolean;
}
