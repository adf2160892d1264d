import { grown } from '../../base/values/grown.ts';

/** A set of group numbers that is filled and emptied again and again. A `Set` would hash and grow each time. */
export class GroupSet {
  size = 0;
  private flags = new Uint8Array(0);

  has(group: number): boolean {
    return this.flags[group] === 1;
  }

  add(group: number): void {
    if (group >= this.flags.length) this.flags = grown(this.flags, 2 * group + 4);
    if (this.flags[group] === 1) return;

    this.flags[group] = 1;
    this.size++;
  }

  delete(group: number): void {
    if (!this.has(group)) return;

    this.flags[group] = 0;
    this.size--;
  }

  /** Empties the set, and returns its groups in rising order. */
  takeAll(): readonly number[] {
    const groups: number[] = [];

    for (let group = 0; this.size > 0; this.size--) {
      group = this.flags.indexOf(1, group);
      this.flags[group] = 0;
      groups.push(group);
    }
    return groups;
  }
}
