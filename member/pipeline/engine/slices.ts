/**
 * Lets a task take a large write in slices. A row that raises an alert costs hundreds of times as much as another, and a
 * member that is busy with thousands of them must still answer the other owners (rule D18).
 */
import type { Block } from '../../influx/block.ts';

export type RowRange = readonly [block: Block, start: number, end: number];

/** Where a task has stopped in a write. It stays valid if the task is reloaded meanwhile. */
export interface Bookmark {
  /** The rows that the task has yet to take, last first. Empty before it begins, and when it is done. */
  readonly rest: RowRange[];
}

export const sliceRows = 250;

/** Takes the next slice out of the bookmark. */
export function nextSlice({ rest }: Bookmark): readonly RowRange[] {
  const slice: RowRange[] = [];
  let room = sliceRows;
  for (let range = rest.pop(); range !== undefined; range = room > 0 ? rest.pop() : undefined) {
    const [block, start, end] = range;
    const cut = Math.min(end, start + room);
    slice.push([block, start, cut]);
    if (cut < end) rest.push([block, cut, end]);
    room -= cut - start;
  }
  return slice;
}
