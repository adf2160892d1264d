import type { Cell } from '../../../tick/lambda/column.ts';

/** A sentinel for results that aren't tied to a point. They get the batch's timestamp. */
export const noPoint = -1;
/**
 * A sentinel for results that get the timestamp 0 (the Unix epoch) if `usePointTimes` is set, as in Kapacitor 1.5.4.
 * The result of `sum` is an example.
 */
export const epochPoint = -2;
/** A sentinel for results that have their own timestamp, stored in `timesNs`. */
export const ownTime = -3;

/** The results of an aggregate function for a batch. Each has a value and an associated point. */
export class Reduced {
  count = 0;
  readonly values: Cell[] = [];
  /** For each result, the index of its point in the `FieldValues`, or `noPoint`, `epochPoint` or `ownTime`. */
  readonly points: number[] = [];
  /** Timestamps for results marked `ownTime`, in nanoseconds since 1970. */
  readonly timesNs: bigint[] = [];

  /** Why no result could be calculated. Undefined on success. */
  failure: string | undefined;

  /**
   * Whether the result uses the timestamp of the selected point. False for percentiles of integers, as in Kapacitor
   * 1.5.4.
   */
  hasPointTime = true;

  reset(): void {
    this.count = 0;
    this.failure = undefined;
    this.hasPointTime = true;
  }

  add(value: Cell, point: number): void {
    this.values[this.count] = value;
    this.points[this.count] = point;
    this.count++;
  }

  addAt(value: Cell, timeNs: bigint): void {
    this.timesNs[this.count] = timeNs;
    this.add(value, ownTime);
  }
}
