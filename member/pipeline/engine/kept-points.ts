/**
 * Some nodes keep points from each group until later points arrive. A kept point pins its whole block in memory, so a
 * few inactive groups could pin many blocks. To prevent that, all kept points are periodically copied into new blocks.
 */
import { present } from '../../base/errors/assert.ts';
import { uncounted } from '../../base/cores/work.ts';
import type { Rows } from './rows.ts';
import { RowsCollector } from './rows-collector.ts';

/** A point, identified by its row in a block. `rehouse` may move it to another block. */
export interface KeptPoint {
  rows: Rows;
  row: number;
}

const spareRows = 262_144;

/** Decides when to call `rehouse`: each time `4 * kept + spareRows` new rows have arrived. */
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
  const kept = [...points];
  const copies = new RowsCollector();
  uncounted(() => {
    for (const { rows, row } of kept) copies.add(rows, row, rows.groups[row] ?? 0);
  });
  let index = 0;
  for (const { rows, count } of copies.take()) {
    for (let row = 0; row < count; row++) Object.assign(present(kept[index++], 'kept point'), { rows, row });
  }
}
