import { present } from '../base/errors/assert.ts';
import { randomBelow, randomFloat, seededRandom, type Random } from '../base/cores/random.ts';

export class Dice {
  readonly #random: Random;

  constructor(seed: number) {
    this.#random = seededRandom(seed);
  }

  chance(share: number): boolean {
    return randomFloat(this.#random) < share;
  }

  between(min: number, max: number): number {
    return min + randomBelow(this.#random, max - min + 1);
  }

  pick<Item>(items: readonly Item[]): Item {
    return present(items[randomBelow(this.#random, items.length)], 'an item to pick');
  }
}
