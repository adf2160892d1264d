/** A list whose items are made only as they are read, so that a long one costs its time and memory bit by bit. */
export class LazyList<Item> implements Iterable<Item> {
  readonly length: number;
  private readonly itemAt: (index: number) => Item;

  private constructor(length: number, itemAt: (index: number) => Item) {
    this.length = length;
    this.itemAt = itemAt;
  }

  /** `sources` must not change afterwards. */
  static of<Source, Item>(sources: readonly Source[], make: (source: Source) => Item): LazyList<Item> {
    // The cast is safe, because the index is below the length.
    return new LazyList(sources.length, (index) => make(sources[index] as Source));
  }

  map<Other>(make: (item: Item) => Other): LazyList<Other> {
    return new LazyList(this.length, (index) => make(this.itemAt(index)));
  }

  *[Symbol.iterator](): Iterator<Item> {
    for (let index = 0; index < this.length; index++) yield this.itemAt(index);
  }
}

export function isList(value: unknown): value is readonly unknown[] | LazyList<unknown> {
  return Array.isArray(value) || value instanceof LazyList;
}
