/**
 * Some nodes keep points from each group until later points arrive. A kept point pins its whole block in memory, so a
 * few inactive groups could pin many blocks. To prevent that, all kept points are periodically copied into new blocks.
 */
import { assert } from '../../base/assert.ts';
import type { Rows } from './rows.ts';
import { RowsBuilder } from './rows-builder.ts';

/** A point, identified by its row in a block. `rehouse` may move it to another block. */
export interface KeptPoint {
  rows: Rows;
  row: number;
}

/**
 * Kept points are copied into new blocks each time `4 * kept + spareRows` new rows have arrived, where `kept` is the
 * number of kept points.
 */
const spareRows = 262_144;

export class RehousingTurn {
  private arrived = 0;

  /**
   * Call this with every block. Returns whether it is time to call `rehouse`. `kept` is the approximate number of kept
   * points.
   */
  isDue(rows: number, kept: number): boolean {
    this.arrived += rows;
    if (this.arrived < spareRows + 4 * kept) return false;
    this.arrived = 0;
    return true;
  }
}

/**
 * Copies kept points into new blocks, so that the old ones can be freed. Consecutive points share a block if their
 * types are compatible.
 */
export function rehouse(points: Iterable<KeptPoint>): void {
  let builder: RowsBuilder | undefined;
  let moved: KeptPoint[] = [];
  const settle = (): void => {
    const rows = builder?.finish();
    if (rows !== undefined) moved.forEach((point, row) => Object.assign(point, { rows, row }));
    moved = [];
  };
  for (const point of points) {
    if (builder?.copyRow(point.rows, point.row, groupOf(point)) !== true) {
      settle();
      builder = new RowsBuilder(point.rows);
      const isCopied = builder.copyRow(point.rows, point.row, groupOf(point));
      assert(isCopied, 'a row must fit into an empty block');
    }
    moved.push(point);
  }
  settle();
}

function groupOf({ rows, row }: KeptPoint): number {
  return rows.groups[row] ?? 0;
}
