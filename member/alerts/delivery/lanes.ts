/**
 * A fair queue with several lanes. `destinations.ts` lets handlers wait in it for one receiver, so that many repeats
 * can't hold up one new alert.
 */
import { present } from '../../base/errors/assert.ts';
import { remembered } from '../../base/values/remembered.ts';

/** Lanes take turns, and each is served in order. The k-th in one of n lanes is served within k × n turns (rule D18). */
export class Lanes<Item> {
  /** The lanes by name, in the order of their turns. None is empty. */
  readonly #lanes = new Map<string, Set<Item>>();
  /** The lane of each waiting item. */
  readonly #laneNames = new Map<Item, string>();

  /** Puts the item at the end of a lane. An item that is in this lane already keeps its place. */
  join(item: Item, name: string): void {
    if (this.#laneNames.get(item) === name) return;
    this.leave(item);

    const lane = remembered(this.#lanes, name, () => new Set<Item>());
    lane.add(item);
    this.#laneNames.set(item, name);
  }

  /** The item whose turn it is. */
  first(): Item | undefined {
    const [lane] = this.#lanes.values();
    return lane?.values().next().value;
  }

  /** Takes the item out of its lane. If it was the item's turn, that lane goes last. */
  leave(item: Item): void {
    const name = this.#laneNames.get(item);
    if (name === undefined) return;

    const lane = present(this.#lanes.get(name), 'the lane of a waiting item');
    const hadTurn = this.first() === item;
    lane.delete(item);
    this.#laneNames.delete(item);

    if (hadTurn || lane.size === 0) this.#lanes.delete(name);
    if (hadTurn && lane.size > 0) this.#lanes.set(name, lane);
  }
}
