/** `Array.shift` is quick for so few items. For tens of thousands, it moves them all. */
const fewItems = 64;

/** A list whose first item can be removed without moving the others. */
export class Queue<Item> implements Iterable<Item> {
  /** Those before `start` have been removed. */
  private items: (Item | undefined)[] = [];
  private start = 0;

  get length(): number {
    return this.items.length - this.start;
  }

  get first(): Item | undefined {
    return this.items[this.start];
  }

  get last(): Item | undefined {
    return this.items.at(-1);
  }

  at(index: number): Item | undefined {
    return this.items[this.start + index];
  }

  push(item: Item): void {
    this.items.push(item);
  }

  insert(index: number, item: Item): void {
    // `splice` allocates an array of removed items.
    if (index === this.length) this.items.push(item);
    else this.items.splice(this.start + index, 0, item);
  }

  shift(): Item | undefined {
    const { items, start } = this;
    if (start === 0 && items.length <= fewItems) return items.shift();

    const item = items[start];
    items[this.start++] = undefined;
    if (this.start >= this.length) {
      this.items = items.slice(this.start);
      this.start = 0;
    }
    return item;
  }

  /** Empties the queue, and returns what it has held. */
  takeAll(): readonly Item[] {
    const all = [...this];
    this.clear();
    return all;
  }

  clear(): void {
    this.items = [];
    this.start = 0;
  }

  [Symbol.iterator](): Iterator<Item> {
    return this.items.filter((item) => item !== undefined).values();
  }
}
