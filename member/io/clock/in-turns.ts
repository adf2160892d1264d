/** Lets long work share the thread with requests, gossip and points. */
import { setImmediate } from 'node:timers/promises';

export const turnMs = 10;

/** Await the returned function between the steps. It gives way to the event loop once a turn is used up. */
export function turnTaker(): () => Promise<void> | undefined {
  let untilMs = performance.now() + turnMs;
  const giveWay = async (): Promise<void> => {
    await setImmediate();
    untilMs = performance.now() + turnMs;
  };
  return () => (performance.now() < untilMs ? undefined : giveWay());
}

/** Runs a generator that yields between its steps, and returns its result. */
export async function inTurns<Value>(steps: Iterator<unknown, Value>): Promise<Value> {
  const giveWay = turnTaker();
  for (let step = steps.next(); ; step = steps.next()) {
    if (step.done === true) return step.value;
    await giveWay();
  }
}

export async function mapInTurns<Item, Value>(
  items: readonly Item[],
  valueOf: (item: Item, index: number) => Value,
): Promise<readonly Value[]> {
  const [values, giveWay] = [new Array<Value>(), turnTaker()];
  for (const [index, item] of items.entries()) {
    values.push(valueOf(item, index));
    const waiting = giveWay();
    if (waiting !== undefined) await waiting;
  }
  return values;
}
