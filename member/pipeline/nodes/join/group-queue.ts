import { remembered } from '../../../base/values/remembered.ts';
import { Queue } from '../../engine/queue.ts';

/** The items of one group, since it was last deleted. */
interface Share {
  count: number;
  isDeleted: boolean;
}

/** A queue with the items of many groups. Deleting a group takes no longer if more groups wait. */
export class GroupQueue<Item extends { readonly group: number }> implements Iterable<Item> {
  /** Has items of deleted groups too, but never as the first, and never more of them than of the others. */
  private readonly entries = new Queue<{ readonly item: Item; readonly share: Share }>();
  private readonly shares = new Map<number, Share>();
  private deletedCount = 0;

  get first(): Item | undefined {
    return this.entries.first?.item;
  }

  push(item: Item): void {
    const share = remembered(this.shares, item.group, emptyShare);
    share.count++;
    this.entries.push({ item, share });
  }

  shift(): void {
    const entry = this.entries.shift();
    if (entry !== undefined) entry.share.count--;
    this.tidy();
  }

  delete(group: number): void {
    const share = this.shares.get(group);
    if (share === undefined) return;
    this.shares.delete(group);
    share.isDeleted = true;
    this.deletedCount += share.count;
    this.tidy();
  }

  *[Symbol.iterator](): Iterator<Item> {
    for (const { item, share } of this.entries) if (!share.isDeleted) yield item;
  }

  private tidy(): void {
    const { entries } = this;
    for (; entries.first?.share.isDeleted === true; entries.shift()) this.deletedCount--;
    if (2 * this.deletedCount <= entries.length) return;

    for (const entry of entries.takeAll()) if (!entry.share.isDeleted) entries.push(entry);
    this.deletedCount = 0;
  }
}

function emptyShare(): Share {
  return { count: 0, isDeleted: false };
}
