/**
 * The parts of a running task that `give-copy.ts` and `take-copy.ts` work on (rule D49). `run-copy.ts` puts them
 * together. Times are of the member's monotonic clock.
 */
import type { Millis } from '../../../base/time/deadline.ts';
import type { GroupTable } from '../../engine/groups.ts';
import type { Machine } from '../../engine/machine.ts';
import type { Clock } from '../../environment.ts';
import type { WarmUp } from '../warm-up.ts';
import type { CopiedNode } from './copied-nodes.ts';
import type { InputGate } from './input-gate.ts';

/**
 * How far back a run's state reaches. A copy or an edit hands these times on, so they can be before the run's start.
 */
export interface StateAges {
  /** Since when the state has had all data. Each gap moves it to the present. */
  gaplessSinceMs: Millis;
  /** Since when the state has had data, with gaps or without. It is never after `gaplessSinceMs`. */
  heldSinceMs: Millis;
}

/** The parts of a run that giving and taking a copy work on. */
export interface CopiedRun {
  /** The copied nodes, in the same order on every member. Never empty. */
  readonly nodes: readonly CopiedNode[];
  /** One for each edge into those nodes. Empty if only the totals of lambdas are copied. */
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
