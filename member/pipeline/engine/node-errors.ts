/** A node's last error, and whether the node fails on every point. */
import { FoundNames } from './found-names.ts';

export interface PointError {
  readonly error: string;
  /** The field or tag whose absence is the cause. */
  readonly missing?: string | undefined;
}

export interface LastError extends PointError {
  readonly message: string;
  readonly timeNs: bigint;
}

/** How many points a node has got, passed on and failed on. */
export interface PointCounts {
  readonly received: number;
  readonly emitted: number;
  readonly failed: number;
}

/** One bad point says nothing about the script. */
const fewestFailures = 2;

export class NodeErrors {
  last: LastError | undefined;
  readonly names = new FoundNames();
  /** The counts from before the current series of failures. */
  private start: PointCounts | undefined;

  /** `before` doesn't include the points that the node is working on. */
  add(error: LastError, before: PointCounts): void {
    this.last = error;
    if (error.missing !== undefined) this.names.noteMissing(error.missing);
    if (!this.hasOnlyFailed(before, 0)) this.start = before;
  }

  isFailing(counts: PointCounts): boolean {
    return this.hasOnlyFailed(counts, fewestFailures);
  }

  private hasOnlyFailed({ received, emitted, failed }: PointCounts, least: number): boolean {
    const { start } = this;
    return start?.emitted === emitted && failed - start.failed >= Math.max(least, received - start.received);
  }
}
