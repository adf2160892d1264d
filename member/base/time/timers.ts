import { never, type Millis } from './deadline.ts';

interface Entry<Task, Id = unknown> {
  readonly id: Id;
  readonly atMs: Millis;
  readonly order: number;
  readonly task: Task;
}

/** How many outdated entries the heap may hold, beyond one for each timer. */
const spareEntries = 1_000;

/**
 * Named deadlines, sorted by time and then by the order in which they were set. Reusing a name reschedules its
 * deadline. The old heap entry is skipped when it reaches the top.
 */
export class Timers<Task, Id = string> {
  readonly #heap: Entry<Task, Id>[] = [];
  readonly #current = new Map<Id, Entry<Task, Id>>();
  #order = 0;

  get size(): number {
    return this.#current.size;
  }

  set(id: Id, atMs: Millis, task: Task): void {
    const entry: Entry<Task, Id> = { id, atMs, order: this.#order++, task };
    this.#current.set(id, entry);
    this.#push(entry);
    if (this.#heap.length > 2 * this.size + spareEntries) this.#rebuild();
  }

  clear(id: Id): void {
    this.#current.delete(id);
  }

  nextMs(): Millis {
    this.#dropCancelled();
    return this.#heap[0]?.atMs ?? never;
  }

  /** The payload of the earliest timer, whether or not it is due. */
  peek(): Task | undefined {
    this.#dropCancelled();
    return this.#heap[0]?.task;
  }

  /** The payloads of all timers, in no particular order. */
  tasks(): readonly Task[] {
    return Array.from(this.#current.values(), ({ task }) => task);
  }

  /** Removes the earliest timer that is due and returns its payload (`task`). Returns undefined if none is due. */
  take(nowMs: Millis): Task | undefined {
    this.#dropCancelled();
    const first = this.#heap[0];
    if (first === undefined || first.atMs > nowMs) return undefined;
    this.#pop();
    this.#current.delete(first.id);
    return first.task;
  }

  /** A distant deadline that moves with every point would otherwise fill the heap. */
  #rebuild(): void {
    this.#heap.length = 0;
    for (const entry of this.#current.values()) this.#push(entry);
  }

  #dropCancelled(): void {
    for (let first = this.#heap[0]; first !== undefined && this.#current.get(first.id) !== first; first = this.#heap[0])
      this.#pop();
  }

  #push(entry: Entry<Task, Id>): void {
    const heap = this.#heap;
    let at = heap.length;
    heap.push(entry);
    while (at > 0) {
      const parent = (at - 1) >> 1;
      const above = heap[parent];
      if (above === undefined || isBefore(above, entry)) break;
      heap[at] = above;
      at = parent;
    }
    heap[at] = entry;
  }

  #pop(): void {
    const heap = this.#heap;
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    let at = 0;
    for (;;) {
      let child = 2 * at + 1;
      const left = heap[child];
      if (left === undefined) break;
      const right = heap[child + 1];
      let smallest = left;
      if (right !== undefined && isBefore(right, left)) {
        smallest = right;
        child++;
      }
      if (isBefore(last, smallest)) break;
      heap[at] = smallest;
      at = child;
    }
    heap[at] = last;
  }
}

function isBefore<Task>(a: Entry<Task>, b: Entry<Task>): boolean {
  return a.atMs < b.atMs || (a.atMs === b.atMs && a.order < b.order);
}
