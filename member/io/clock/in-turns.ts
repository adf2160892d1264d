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
    const waiting = giveWay();
    if (waiting !== undefined) await waiting;
  }
}

/** Like `inTurns`, for work that nobody may wait for any more. Null if it has been given up. */
export function inTurnsUnless<Value>(
  isUnwanted: () => boolean,
  steps: Iterator<unknown, Value>,
): Promise<Value | null> {
  return inTurns<Value | null>({ next: () => (isUnwanted() ? { done: true, value: null } : steps.next()) });
}
