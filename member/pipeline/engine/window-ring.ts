/**
 * Simulates the ring buffer that Kapacitor 1.5.4 uses for time windows. That buffer evicts old points by position as
 * well as by time, so after it wraps around, expired points may stay for one more window. We reproduce this because
 * scripts can observe it. Only positions are tracked here; the points themselves are in the `WindowStore`.
 */
import { grown } from '../../base/values/grown.ts';
import { isWithin } from './window-store.ts';
import type { WindowStore } from './window-store.ts';

export class WindowRings {
  private readonly store: WindowStore;
  /**
   * These four arrays describe each group's ring: the oldest point's position, the position for the next point, the
   * number of slots used so far (Go's `len`), and the capacity (Go's `cap`). The ring grows when the number of points
   * reaches the capacity.
   */
  private starts = new Int32Array(0);
  private stops = new Int32Array(0);
  private lengths = new Int32Array(0);
  private capacities = new Int32Array(0);
  /**
   * For each group, the timestamp of the point in the ring's highest slot (`length - 1`). It is kept even after that
   * point has been removed.
   */
  private lastSeconds = new Float64Array(0);
  private lastNanos = new Int32Array(0);

  constructor(store: WindowStore) {
    this.store = store;
  }

  reserveGroups(count: number): void {
    if (this.starts.length >= count) return;
    const capacity = Math.max(64, 2 * count);
    this.starts = grown(this.starts, capacity);
    this.stops = grown(this.stops, capacity);
    this.lengths = grown(this.lengths, capacity);
    this.capacities = grown(this.capacities, capacity);
    this.lastSeconds = grown(this.lastSeconds, capacity);
    this.lastNanos = grown(this.lastNanos, capacity);
  }

  push(group: number, segment: number, row: number, seconds: number, nanos: number): void {
    const size = this.store.size(group);
    if (size === this.capacities[group]) {
      this.capacities[group] = 2 * (size + 1);
      this.lengths[group] = size + 1;
      this.starts[group] = 0;
      this.stops[group] = size;
    }
    let length = this.lengths[group] ?? 0;
    let place = this.stops[group] ?? 0;
    if (length === this.capacities[group] && place === length) place = 0;
    if (place === length) this.lengths[group] = ++length;
    if (place === length - 1) {
      this.lastSeconds[group] = seconds;
      this.lastNanos[group] = nanos;
    }
    this.stops[group] = place + 1;
    this.store.push(group, segment, row);
  }

  /**
   * Removes points before the given time. Points at exactly that time are kept only if `isInclusive` is true. Stops at
   * the same ring position as Kapacitor 1.5.4's purge loop, except that no point within the window is ever removed.
   */
  purge(group: number, seconds: number, nanos: number, isInclusive: boolean): void {
    const length = this.lengths[group] ?? 0;
    if (length === 0) return;

    const stop = this.stops[group] ?? 0;
    let start = this.starts[group] ?? 0;

    if (start >= stop) {
      start = this.dropExpired(group, start, length, seconds, nanos, isInclusive);
      this.starts[group] = start;

      // If the last slot's point has expired, 1.5.4 drops all before it too, even newer ones from hosts that flush earlier.
      const keepsLast = isWithin(this.lastSeconds[group] ?? 0, this.lastNanos[group] ?? 0, seconds, nanos, isInclusive);
      if (keepsLast || start < length) return;
      start = 0;
    }
    this.starts[group] = this.dropExpired(group, start, stop, seconds, nanos, isInclusive);
  }

  /** Removes the oldest points, which lie at the positions from `start`, until one is kept. Returns that one's position. */
  private dropExpired(
    group: number,
    start: number,
    end: number,
    seconds: number,
    nanos: number,
    isInclusive: boolean,
  ): number {
    let position = start;
    while (position < end && !this.store.keepsOldest(group, seconds, nanos, isInclusive)) {
      this.store.shift(group);
      position++;
    }
    return position;
  }

  /** All numbers that are kept for each group. */
  get counters() {
    return [this.starts, this.stops, this.lengths, this.capacities, this.lastSeconds, this.lastNanos];
  }

  forget(group: number): void {
    this.starts[group] = 0;
    this.stops[group] = 0;
    this.lengths[group] = 0;
    this.capacities[group] = 0;
  }
}
