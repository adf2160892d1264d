/**
 * Raises a step's work budget (see `spend`) for the data that the step is given: what enters the task, and what its nodes
 * have held since earlier steps. Points that the step itself multiplies add nothing, so a runaway script is still
 * stopped. The budget rises only as the data is passed on, so that such a script is stopped at the first batch.
 */
import { allowMore, currentAllowance } from '../../base/cores/work.ts';

/** Enough for a long chain of nodes, several of which copy the point. */
const pointWork = 20_000;
const cellWork = 2_000;
/** Each copy of a block makes its columns anew. */
const columnWork = 10_000;
/** A batch may become an alert, whose templates are rendered. */
const batchWork = 500_000;
/** For a point that a step's overlapping windows pass on once more: enough to read it, and to copy it. */
const repeatedCellWork = 350;

/** For `count` points of up to `width` fields. */
export function allowPoints(count: number, width: number): void {
  allowMore(count * (pointWork + cellWork * width) + columnWork * width);
}

export function allowBatch(count: number, width: number): void {
  allowMore(batchWork);
  allowPoints(count, width);
}

/** A count that begins at 0 in each step. */
export class StepCount {
  private step: object | undefined;
  private count = 0;

  /** Returns the sum so far. */
  add(count: number): number {
    const step = currentAllowance();
    this.count = step === this.step ? this.count + count : count;
    this.step = step;
    return this.count;
  }
}

/** Counts the points that wait in a node which passes each of them on once, and the oldest first. */
export class HeldPoints {
  count = 0;
  private readonly added = new StepCount();

  add(count: number): void {
    this.count += count;
    this.added.add(count);
  }

  /** Call this before the work on the points begins. Those from earlier steps raise the budget. */
  release(count: number, width: number, allowFor = allowPoints): void {
    const earlier = Math.min(count, this.count - this.added.add(0));
    this.drop(count);
    if (earlier > 0) allowFor(earlier, width);
  }

  drop(count: number): void {
    this.count = Math.max(0, this.count - count);
  }
}

/** Raises the budget for the batches of a `window` node, which may pass a point on many times. */
export class WindowAllowance {
  private readonly batches = new StepCount();
  private readonly points = new StepCount();

  /** `held` is the number of points in all windows. A step has no `reasons` for more batches, unless it multiplies points. */
  release(count: number, width: number, held: number, reasons: number): void {
    if (this.batches.add(1) > reasons) return;
    if (this.points.add(count) <= held) allowBatch(count, width);
    else allowMore(batchWork + (count * repeatedCellWork + columnWork) * (1 + width));
  }
}
