/**
 * One number for each group. It takes 8 bytes, where a number in an object takes 24, and the garbage collector never
 * reads it.
 */
export class GroupNumbers {
  private readonly values = [Number.NaN];

  /** The group must have been set. */
  get(group: number): number {
    return this.values[group] ?? Number.NaN;
  }

  set(group: number, value: number): void {
    const { values } = this;
    while (values.length <= group) values.push(Number.NaN);
    values[group] = value;
  }
}
