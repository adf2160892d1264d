/** Recognises a write that this member has had, when another member gets it later. */
import { quickHash } from '../../alerts/history/terms.ts';
import type { WriteBody } from '../../influx/block.ts';

const keptWrites = 64;

/** A write's size, and the series and time of its last point. It is hashed only on request, because writes are frequent. */
type Outline = readonly unknown[];

const checksumOf = (outline: Outline): number => quickHash(JSON.stringify(outline));

export class RecentWrites {
  /** Null stands for a write of which no task reads a point. */
  readonly #outlines: (Outline | null)[] = [];

  add(body: WriteBody): void {
    if (this.#outlines.push(outlineOf(body)) > keptWrites) this.#outlines.shift();
  }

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
