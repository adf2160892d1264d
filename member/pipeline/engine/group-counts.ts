import { grown } from '../../base/values/grown.ts';
import type { Group } from './groups.ts';
import type { Rows } from './rows.ts';

/**
 * Counts points per group on an edge between two nodes. An edge has this counter only if a `stats` node observes it.
 */
export class GroupCounts {
  private counts: Float64Array = new Float64Array(64);
  /** The latest time among each group's points since `takeLatest`, in whole seconds. Batches leave it 0. */
  private latest: Float64Array = new Float64Array(64);
  /** Group numbers, in order of first arrival. */
  private readonly seen = new Set<number>();

  addRows({ groups, seconds }: Rows, selected: Int32Array, count: number): void {
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const group = groups[row] ?? 0;
      this.add(group, 1);
      this.latest[group] = Math.max(this.latest[group] ?? 0, seconds[row] ?? 0);
    }
  }

  takeLatest(group: number): number {
    const seconds = this.latest[group] ?? 0;
    this.latest[group] = 0;
    return seconds;
  }

  add(group: number, points: number): void {
    if (group >= this.counts.length) {
      this.counts = grown(this.counts, 2 * group);
      this.latest = grown(this.latest, 2 * group);
    }
    const before = this.counts[group] ?? 0;
    if (before === 0) this.seen.add(group);
    this.counts[group] = before + points;
  }

  of(group: number): number {
    return this.counts[group] ?? 0;
  }

  has(group: number): boolean {
    return this.seen.has(group);
  }

  delete(group: Group): void {
    this.seen.delete(group.number);
    if (group.number < this.counts.length) this.counts[group.number] = this.latest[group.number] = 0;
  }

  *entries(): Iterable<readonly [group: number, points: number]> {
    for (const group of this.seen) yield [group, this.counts[group] ?? 0];
  }
}
