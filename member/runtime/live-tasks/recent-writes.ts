/**
 * Remembers the last writes to one source, for `DataGaps`. Another member may get the same write later than this one.
 * Its checksum then shows that this member has missed nothing.
 */
import { quickHash } from '../../alerts/history/terms.ts';
import type { WriteBody } from '../../influx/block.ts';

const keptWrites = 64;

/** A write's size, and the series and time of its last point. It is hashed only on request, because writes are frequent. */
type Outline = readonly [
  rowCount: number,
  measurement: string,
  tagValues: readonly string[],
  seconds: number | undefined,
  nanos: number | undefined,
];

const checksumOf = (outline: Outline): number => quickHash(JSON.stringify(outline));

export class RecentWrites {
  /** The last `keptWrites` writes, oldest first. Null stands for a write of which no task reads a point. */
  readonly #outlines: (Outline | null)[] = [];

  add(body: WriteBody): void {
    this.#outlines.push(outlineOf(body));
    if (this.#outlines.length > keptWrites) this.#outlines.shift();
  }

  /** Null before the first write, and if no task has read the last one. */
  lastChecksum(): number | null {
    const last = this.#outlines.at(-1);
    return last ? checksumOf(last) : null;
  }

  has(checksum: number): boolean {
    return this.#outlines.findLast((outline) => outline !== null && checksumOf(outline) === checksum) !== undefined;
  }
}

function outlineOf({ blocks, rowCount }: WriteBody): Outline | null {
  const block = blocks.at(-1);
  if (block === undefined || block.length === 0) return null;
  const row = block.length - 1;
  return [rowCount, block.name, block.tagTable.at(block.tagIds[row] ?? 0).values, block.seconds[row], block.nanos[row]];
}
