import { byteOrder } from '../base/go/byte-order.ts';
import { grown } from '../base/values/grown.ts';
import { setOwn } from '../base/values/own-members.ts';

/** The tags of a series. Keys are unique and in byte order. A value can be empty only if a pipeline node set it. */
export class TagSet {
  /** The tag set's ID in the table. */
  readonly id: number;
  readonly keys: readonly string[];
  readonly values: readonly string[];

  constructor(id: number, keys: readonly string[], values: readonly string[]) {
    this.id = id;
    this.keys = keys;
    this.values = values;
  }

  get(key: string): string | undefined {
    const index = this.keys.indexOf(key);
    return index < 0 ? undefined : this.values[index];
  }

  toRecord(): Record<string, string> {
    const record: Record<string, string> = {};
    this.keys.forEach((key, index) => {
      setOwn(record, key, this.values[index] ?? '');
    });
    return record;
  }
}

/**
 * Assigns an ID to each tag set, so that rows store only the ID and nodes can keep per-series data in arrays. Blocks
 * from the same measurement share a table. IDs are valid only within one table, so anything cached by ID must be
 * dropped when a block with a different table arrives.
 *
 * The sets are stored in an open-addressing hash table. A `Map` would need a string key for each set, and resizing it
 * would take a seventh of the time spent on points from new series.
 */
export class TagTable {
  /** Keys and values, indexed by tag set ID. Sets with the same keys share one key list. */
  readonly #keysOf: (readonly string[])[] = [];
  readonly #valuesOf: (readonly string[])[] = [];
  /** The `TagSet` objects by ID. They are created lazily, because for most series only the ID is ever used. */
  readonly #sets: (TagSet | undefined)[] = [];
  /** All distinct key lists. */
  readonly #shapes: (readonly string[])[] = [];
  /**
   * Maps each key list, as a single string, to its index in `#shapes`. Used once there are too many lists for a linear
   * search.
   */
  readonly #shapeNumbers = new Map<string, number>();
  #hashes = new Int32Array(64);
  /** Tag set IDs, or -1 for a free slot. The size is a power of two, and at most half of the slots are used. */
  #slots = new Int32Array(128).fill(-1);
  /**
   * The cache for `valuesBySet`: for each tag key, its value in each set. Sets created since the key was last requested
   * are not included yet.
   */
  readonly #byKey = new Map<string, (string | undefined)[]>();

  get size(): number {
    return this.#sets.length;
  }

  at(id: number): TagSet {
    const known = this.#sets[id];
    if (known !== undefined) return known;
    const set = new TagSet(id, this.keysOf(id), this.valuesOf(id));
    this.#sets[id] = set;
    return set;
  }

  keysOf(id: number): readonly string[] {
    return this.#keysOf[id] ?? noSet(id);
  }

  valuesOf(id: number): readonly string[] {
    return this.#valuesOf[id] ?? noSet(id);
  }

  has(set: TagSet): boolean {
    return this.#sets[set.id] === set;
  }

  /**
   * Returns the shared `TagSet` for these tags. The keys must be unique and in byte order. The table copies `keys` but
   * keeps `values` as is, so the caller must not modify `values` afterwards.
   */
  intern(keys: readonly string[], values: readonly string[]): TagSet {
    return this.at(this.number(keys, values));
  }

  /** The ID of the set that `intern` would return. */
  number(keys: readonly string[], values: readonly string[]): number {
    const shape = this.#shapeOf(keys);
    const sharedKeys = this.#shapes[shape] ?? keys;
    const hash = hashOf(shape, values);
    const mask = this.#slots.length - 1;
    let slot = hash & mask;
    for (; ; slot = (slot + 1) & mask) {
      const known = this.#slots[slot] ?? -1;
      if (known < 0) break;
      if (this.#hashes[known] !== hash || this.#keysOf[known] !== sharedKeys) continue;
      if (areEqual(this.#valuesOf[known] ?? [], values)) return known;
    }
    const id = this.#sets.push(undefined) - 1;
    this.#keysOf.push(sharedKeys);
    this.#valuesOf.push(values);
    this.#slots[slot] = id;
    this.#keepHash(id, hash);
    return id;
  }

  /** Whether any tag set in this table might have this tag key. */
  mayHave(key: string): boolean {
    return this.#shapes.some((keys) => keys.includes(key));
  }

  /**
   * This tag key's value in every tag set, indexed by tag set ID. Undefined for sets without the key. The array is
   * valid until the next call to `intern`.
   */
  valuesBySet(key: string): readonly (string | undefined)[] {
    let values = this.#byKey.get(key);
    if (values === undefined) {
      values = [];
      this.#byKey.set(key, values);
    }
    for (let id = values.length; id < this.#sets.length; id++) {
      const index = this.#keysOf[id]?.indexOf(key) ?? -1;
      values.push(index < 0 ? undefined : this.#valuesOf[id]?.[index]);
    }
    return values;
  }

  internRecord(tags: Readonly<Record<string, string>>): TagSet {
    const keys = Object.keys(tags).sort(byteOrder);
    return this.intern(
      keys,
      keys.map((key) => tags[key] ?? ''),
    );
  }

  #shapeOf(keys: readonly string[]): number {
    const shapes = this.#shapes;
    const few = Math.min(shapes.length, fewShapes);
    for (let shape = 0; shape < few; shape++) if (areEqual(shapes[shape] ?? [], keys)) return shape;
    if (shapes.length < fewShapes) return shapes.push(keys.slice()) - 1;
    const text = JSON.stringify(keys);
    const known = this.#shapeNumbers.get(text);
    if (known !== undefined) return known;
    const shape = shapes.push(keys.slice()) - 1;
    this.#shapeNumbers.set(text, shape);
    return shape;
  }

  #keepHash(id: number, hash: number): void {
    if (id === this.#hashes.length) this.#hashes = grown(this.#hashes, 2 * id);
    this.#hashes[id] = hash;
    if (2 * this.#sets.length <= this.#slots.length) return;
    const slots = new Int32Array(2 * this.#slots.length).fill(-1);
    const mask = slots.length - 1;
    for (let other = 0; other <= id; other++) {
      let slot = (this.#hashes[other] ?? 0) & mask;
      while ((slots[slot] ?? -1) >= 0) slot = (slot + 1) & mask;
      slots[slot] = other;
    }
    this.#slots = slots;
  }
}

/**
 * Up to this many distinct lists of tag keys are found by linear search. Any further lists are looked up in a `Map`.
 * Most tables never need the map, because series in the same measurement tend to have the same keys.
 */
const fewShapes = 16;

function noSet(id: number): never {
  throw new RangeError(`no tag set ${id}`);
}

export function areEqual(a: readonly string[], b: readonly string[]): boolean {
  if (a.length !== b.length) return false;
  for (let i = 0; i < a.length; i++) if (a[i] !== b[i]) return false;
  return true;
}

/**
 * FNV-1a over the UTF-16 code units, with a terminator after each value. A final step mixes the high bits into the low
 * ones, because only the low bits select the slot.
 */
function hashOf(shape: number, values: readonly string[]): number {
  let hash = 0x811c9dc5 ^ shape;
  for (let index = 0; index < values.length; index++) {
    const value = values[index] ?? '';
    for (let i = 0; i < value.length; i++) hash = Math.imul(hash ^ value.charCodeAt(i), 0x01000193);
    hash = Math.imul(hash ^ 0x110000, 0x01000193);
  }
  hash = Math.imul(hash ^ (hash >>> 15), 0x2c1b3c6d);
  return hash ^ (hash >>> 13);
}
