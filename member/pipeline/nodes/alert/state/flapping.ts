/** Detects an alert that changes its level too often, as `.flapping()` does in Kapacitor 1.5.4. */
import { spend } from '../../../../base/cores/work.ts';
import type { LevelRank } from '../definition/levels.ts';

/** In the flapping calculation, the ratio of the newest change's weight to the oldest change's weight. */
const weightDifference = 1.5;
const largestWeight = 1.2;
/**
 * The cost of each entry in the alert's level history, counted against the work limit (see `spend` in base/work.ts).
 */
export const levelWork = 10;

/** The proportions of changes below which flapping ends, and above which it begins. */
export interface FlapLimits {
  readonly flapLow: number;
  readonly flapHigh: number;
}

export class Flapping {
  readonly #limits: FlapLimits;
  /** A ring of the most recent levels. A typed array would use three times as much memory. */
  readonly #levels: LevelRank[];
  /** The place of the newest. */
  #index = 0;
  #isFlapping = false;

  constructor(length: number, limits: FlapLimits) {
    this.#limits = limits;
    this.#levels = new Array<LevelRank>(length).fill(0);
  }

  get isFlapping(): boolean {
    return this.#isFlapping;
  }

  add(level: LevelRank): void {
    this.#index = (this.#index + 1) % this.#levels.length;
    this.#levels[this.#index] = level;

    const change = changeRate(this.#levels, this.#index);
    this.#isFlapping = this.#isFlapping ? !(change < this.#limits.flapLow) : change > this.#limits.flapHigh;
  }

  /** Acts as if the level had always been this one. */
  fill(level: LevelRank): void {
    this.#levels.fill(level);
  }
}

/** The proportion of history entries that are level changes. Newer changes carry more weight. */
function changeRate(levels: readonly LevelRank[], index: number): number {
  const { length } = levels;
  spend(levelWork * length);
  let weight = largestWeight / weightDifference;
  const step = (largestWeight - weight) / (length - 1);
  let changes = 0;
  for (let i = 0; i < length - 1; i++) {
    const at = (i + index) % length;
    const before = at === 0 ? length - 1 : at - 1;
    if (levels[at] !== levels[before]) changes += weight;
    weight += step;
  }
  return changes / (length - 1);
}
