import { grown } from '../../base/grown.ts';
import { costs } from './allowance.ts';
import { space } from './bytes.ts';
import { Measurement } from './measurement.ts';
import { areSame, viewOf } from './same-bytes.ts';

/**
 * Looks up a line's series by the bytes of its key, without creating a string. This is an open-addressing hash table
 * that stores the bytes for comparison. A key written in several ways (with tags in a different order) has one entry
 * per variant, all with the same tag set.
 */
export class SeriesTable {
  private readonly measurements = new Map<string, Measurement>();
  private readonly measurementOf: Measurement[] = [];
  private tagIdOf = new Uint32Array(1024);
  /** Where each entry's bytes start in `pool`. They end where the next entry starts. */
  private starts = new Uint32Array(1025);
  private pool = new Uint8Array(32 * 1024);
  private view = viewOf(this.pool);
  private hashes = new Int32Array(1024);
  /**
   * For each series, the series that followed it last time. Clients tend to send series in the same order, so `guess`
   * tries the follower first.
   */
  private followers = new Int32Array(1024);
  private slots = new Int32Array(4096).fill(-1);
  private count = 0;
  /** Estimated memory for series and measurements, in bytes. */
  weight = 0;

  get size(): number {
    return this.count;
  }

  measurementAt(entry: number): Measurement {
    const found = this.measurementOf[entry];
    if (found === undefined) throw new RangeError(`no series ${entry}`);
    return found;
  }

  tagIdAt(entry: number): number {
    return this.tagIdOf[entry] ?? 0;
  }

  /**
   * Guesses this line's series from the previous line's (`previous`), assuming the same order as last time. Returns the
   * guessed entry if its key is in the buffer at `position`, followed by a space. Otherwise returns -1.
   */
  guess(previous: number, buffer: Uint8Array, view: DataView, position: number): number {
    if (previous < 0) return -1;
    const entry = this.followers[previous] ?? 0;
    const start = this.starts[entry] ?? 0;
    const length = (this.starts[entry + 1] ?? 0) - start;
    // Check for the space after the key first. If it is there, the whole key lies within the buffer, so the comparison
    // can't read past the end.
    return buffer[position + length] === space && areSame(this.view, start, view, position, length) ? entry : -1;
  }

  keyLength(entry: number): number {
    return (this.starts[entry + 1] ?? 0) - (this.starts[entry] ?? 0);
  }

  setFollower(previous: number, entry: number): void {
    this.followers[previous] = entry;
  }

  /** Finds the entry for the key from `position` to `end` with the given hash. Returns -1 if it is new. */
  find(buffer: Uint8Array, position: number, end: number, hash: number): number {
    const mask = this.slots.length - 1;
    const length = end - position;
    for (let slot = spread(hash) & mask; ; slot = (slot + 1) & mask) {
      const entry = this.slots[slot] ?? -1;
      if (entry < 0) return -1;
      if (this.hashes[entry] === hash && this.keyLength(entry) === length && this.isKey(entry, buffer, position))
        return entry;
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
    measurement: string,
    tagKeys: readonly string[],
    tagValues: readonly string[],
  ): number {
    const entry = this.count++;
    const length = end - position;
    this.weight += costs.series + 2 * length;
    this.reserve(length);
    const start = this.starts[entry] ?? 0;
    const pool = this.pool;
    // For short keys, a loop is faster than a native copy.
    for (let i = 0; i < length; i++) pool[start + i] = buffer[position + i] ?? 0;
    this.starts[entry + 1] = start + length;
    this.hashes[entry] = hash;
    const owner = this.measurement(measurement);
    this.measurementOf.push(owner);
    // Copy the values, because the tag table keeps the array. The copy is also smaller: `slice` allocates the exact
    // length, whereas V8 reserves at least 17 elements for an array grown with `push`.
    this.tagIdOf[entry] = owner.tagTable.number(tagKeys, tagValues.slice());
    this.followers[entry] = entry;
    this.place(entry);
    return entry;
  }

  private measurement(name: string): Measurement {
    let found = this.measurements.get(name);
    if (found === undefined) {
      found = new Measurement(name);
      this.weight += costs.measurement;
      this.measurements.set(name, found);
    }
    return found;
  }

  private isKey(entry: number, buffer: Uint8Array, position: number): boolean {
    const start = this.starts[entry] ?? 0;
    const length = this.keyLength(entry);
    const pool = this.pool;
    let i = 0;
    while (i < length && pool[start + i] === buffer[position + i]) i++;
    return i === length;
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
    let slot = spread(this.hashes[entry] ?? 0) & mask;
    while ((this.slots[slot] ?? -1) >= 0) slot = (slot + 1) & mask;
    this.slots[slot] = entry;
  }

  private reserve(keyLength: number): void {
    if (this.count > this.hashes.length) {
      const capacity = 2 * this.hashes.length;
      this.hashes = grown(this.hashes, capacity);
      this.followers = grown(this.followers, capacity);
      this.tagIdOf = grown(this.tagIdOf, capacity);
      this.starts = grown(this.starts, capacity + 1);
    }
    const used = this.starts[this.count - 1] ?? 0;
    if (used + keyLength > this.pool.length) {
      this.pool = grown(this.pool, 2 * this.pool.length + keyLength);
      this.view = viewOf(this.pool);
    }
  }
}

/**
 * Mixes the bits of a hash. This is needed because FNV gives similar low bits to keys that differ only in their last
 * byte.
 */
function spread(hash: number): number {
  const mixed = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return mixed ^ (mixed >>> 13);
}

export const hashStart = 0x811c9dc5 | 0;

/** FNV-1a. The fast path in `parse.ts` computes the same hash inline. */
export function hashOf(bytes: Uint8Array): number {
  let hash = hashStart;
  for (const byte of bytes) hash = Math.imul(hash ^ byte, 0x01000193);
  return hash;
}
