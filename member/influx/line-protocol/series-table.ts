import { grown } from '../../base/values/grown.ts';
import { TagTable } from '../tag-table.ts';
import { space } from './bytes.ts';
import { areSame, viewOf } from './same-bytes.ts';

const firstCapacity = 8;

/**
 * Looks up a measurement's series by the bytes of its key, without creating a string. It is an open-addressing hash table
 * that stores the bytes for comparison. A key written in several ways (with tags in a different order) has one entry
 * per variant, all with the same tag set.
 */
export class SeriesTable {
  readonly tags = new TagTable();
  private tagIdOf = new Uint32Array(firstCapacity);
  /** Where each entry's bytes start in `pool`. They end where the next entry starts. */
  private starts = new Uint32Array(firstCapacity + 1);
  private pool = new Uint8Array(64);
  private view = viewOf(this.pool);
  private hashes = new Int32Array(firstCapacity);
  /**
   * For each series, the series that followed it last time. Clients tend to send series in the same order, so `guess`
   * tries the follower first.
   */
  private followers = new Int32Array(firstCapacity);
  private slots = new Int32Array(2 * firstCapacity).fill(-1);
  private count = 0;
  private previous = 0;
  /** 1 for each entry that was used since `takeUnusedCount`. */
  private used = new Uint8Array(firstCapacity);

  get size(): number {
    return this.count;
  }

  get keyBytes(): number {
    return this.starts[this.count] ?? 0;
  }

  /** Notes that a line has this series, and returns the ID of its tags. */
  use(entry: number): number {
    this.followers[this.previous] = entry;
    this.previous = entry;
    this.used[entry] = 1;
    return this.tagIdOf[entry] ?? 0;
  }

  /** How many entries have not been used since the last call. */
  takeUnusedCount(): number {
    const unused = this.used.reduce((rest, isUsed) => rest - isUsed, this.count);
    this.used.fill(0);
    return unused;
  }

  /**
   * Guesses this line's series from the previous one, assuming the same order as last time. Returns the guessed entry
   * if its key is in the buffer at `position`, followed by a space. Otherwise returns -1.
   */
  guess(buffer: Uint8Array, view: DataView, position: number): number {
    if (this.count === 0) return -1;
    const entry = this.followers[this.previous] ?? 0;
    const start = this.starts[entry] ?? 0;
    const length = (this.starts[entry + 1] ?? 0) - start;
    // Check for the space after the key first. If it is there, the whole key lies within the buffer, so the comparison
    // can't read past the end.
    return buffer[position + length] === space && areSame(this.view, start, view, position, length) ? entry : -1;
  }

  keyLength(entry: number): number {
    return (this.starts[entry + 1] ?? 0) - (this.starts[entry] ?? 0);
  }

  /** Finds the entry for the key from `position` to `end` with the given hash. Returns -1 if it is new. */
  find(view: DataView, position: number, end: number, hash: number): number {
    const mask = this.slots.length - 1;
    const length = end - position;
    for (let slot = hash & mask; ; slot = (slot + 1) & mask) {
      const entry = this.slots[slot] ?? -1;
      if (entry < 0) return -1;
      if (this.hashes[entry] !== hash || this.keyLength(entry) !== length) continue;
      if (areSame(this.view, this.starts[entry] ?? 0, view, position, length)) return entry;
    }
  }

  /**
   * Adds the series key found in `buffer` from `position` to `end`. `tagKeys` and `tagValues` are its parsed tags, with
   * the keys in byte order. Both lists are copied, so the caller may reuse them.
   */
  add(
    buffer: Uint8Array,
    position: number,
    end: number,
    hash: number,
    tagKeys: readonly string[],
    tagValues: readonly string[],
  ): number {
    const entry = this.count++;
    const length = end - position;
    this.reserve(length);
    const start = this.starts[entry] ?? 0;
    const pool = this.pool;
    // For short keys, a loop is faster than a native copy.
    for (let i = 0; i < length; i++) pool[start + i] = buffer[position + i] ?? 0;
    this.starts[entry + 1] = start + length;
    this.hashes[entry] = hash;
    // Copy the values, because the tag table keeps the array. The copy is also smaller: `slice` allocates the exact
    // length, whereas V8 reserves at least 17 elements for an array grown with `push`.
    this.tagIdOf[entry] = this.tags.number(tagKeys, tagValues.slice());
    this.followers[entry] = entry;
    this.place(entry);
    return entry;
  }

  private place(entry: number): void {
    if (2 * this.count > this.slots.length) {
      this.slots = new Int32Array(2 * this.slots.length).fill(-1);
      for (let other = 0; other < entry; other++) this.fill(other);
    }
    this.fill(entry);
  }

  private fill(entry: number): void {
    const mask = this.slots.length - 1;
    let slot = (this.hashes[entry] ?? 0) & mask;
    while ((this.slots[slot] ?? -1) >= 0) slot = (slot + 1) & mask;
    this.slots[slot] = entry;
  }

  private reserve(keyLength: number): void {
    if (this.count > this.hashes.length) {
      const capacity = 2 * this.hashes.length;
      this.hashes = grown(this.hashes, capacity);
      this.followers = grown(this.followers, capacity);
      this.tagIdOf = grown(this.tagIdOf, capacity);
      this.used = grown(this.used, capacity);
      this.starts = grown(this.starts, capacity + 1);
    }
    const used = this.starts[this.count - 1] ?? 0;
    if (used + keyLength > this.pool.length) {
      this.pool = grown(this.pool, 2 * this.pool.length + keyLength);
      this.view = viewOf(this.pool);
    }
  }
}
