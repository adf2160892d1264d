import { randomBelow, randomFloat, seededRandom } from '../../../base/cores/random.ts';
import type { Random } from '../../../base/cores/random.ts';

/** Random choices for one fuzzing case. The seed determines all of them. */
export class Draw {
  private readonly random: Random;

  constructor(seed: number) {
    this.random = seededRandom(seed);
  }

  /** Returns a random number from 0 (inclusive) to `limit` (exclusive). */
  below(limit: number): number {
    return randomBelow(this.random, limit);
  }

  /** Both bounds are inclusive. */
  between(low: number, high: number): number {
    return low + this.below(high - low + 1);
  }

  chance(probability: number): boolean {
    return randomFloat(this.random) < probability;
  }

  pick<T>(items: readonly T[]): T {
    const [item] = items.slice(this.below(items.length));
    // Use a cast instead of a check, because null and undefined can be valid items.
    return item as T;
  }

  /** Usually returns a common item, and sometimes an unusual one. */
  mostly<T>(common: readonly T[], odd: readonly T[], oddness = 0.08): T {
    return this.pick(this.chance(oddness) ? odd : common);
  }

  some<T>(items: readonly T[], probability: number): T[] {
    return items.filter(() => this.chance(probability));
  }

  list<T>(low: number, high: number, make: () => T): T[] {
    return Array.from({ length: this.between(low, high) }, make);
  }
}

/** Derives a case's seed from the run's seed. Consecutive cases get unrelated seeds. */
export function caseSeed(seed: number, index: number): number {
  const mixed = Math.imul(seed ^ Math.imul(index + 1, 0x9e3779b1), 0x85ebca6b);
  return (mixed ^ (mixed >>> 15)) >>> 0;
}
