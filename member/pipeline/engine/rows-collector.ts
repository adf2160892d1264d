import { assert } from '../../base/errors/assert.ts';
import type { KeptPoint } from './kept-points.ts';
import { pointsOf, wholeOf } from './rows.ts';
import type { Rows, RowSelection } from './rows.ts';
import { RowsBuilder } from './rows-builder.ts';

/**
 * Collects points, in order, into as few blocks as possible. A new block starts when a point doesn't fit the current
 * one, for example because a field has a different type.
 */
export class RowsCollector {
  protected builder: RowsBuilder | undefined;
  private readonly finished: RowSelection[] = [];
  private readonly capacity: number | undefined;

  /** `capacity` is the expected number of rows, if known. */
  constructor(capacity?: number) {
    this.capacity = capacity;
  }

  add(rows: Rows, row: number, group: number): void {
    if (this.builder?.isSparse === false && this.builder.copyRow(rows, row, group)) return;
    const isCopied = this.begin(rows).copyRow(rows, row, group);
    assert(isCopied, 'a row must fit into an empty block');
  }

  take(): RowSelection[] {
    this.finishBuilder();
    return this.finished.splice(0);
  }

  /** Returns the points sorted by time. Points with equal timestamps keep their order. */
  sortedByTime(): readonly RowSelection[] {
    const parts = this.take();
    const points = pointsOf(parts);
    const compare = (a: KeptPoint, b: KeptPoint): number =>
      (a.rows.seconds[a.row] ?? 0) - (b.rows.seconds[b.row] ?? 0) ||
      (a.rows.nanos[a.row] ?? 0) - (b.rows.nanos[b.row] ?? 0);
    if (points.every((point, index) => index === 0 || compare(points[index - 1] ?? point, point) <= 0)) return parts;
    points.sort(compare);
    const sorted = new RowsCollector();
    for (const { rows, row } of points) sorted.add(rows, row, rows.groups[row] ?? 0);
    return sorted.take();
  }

  protected begin(like: ConstructorParameters<typeof RowsBuilder>[0]): RowsBuilder {
    this.finishBuilder();
    // If each of many blocks had room for all rows, they would cost the square of their number.
    this.builder = new RowsBuilder(like, this.finished.length === 0 ? this.capacity : undefined);
    return this.builder;
  }

  private finishBuilder(): void {
    if (this.builder !== undefined && this.builder.length > 0) this.finished.push(wholeOf(this.builder.finish()));
    this.builder = undefined;
  }
}
