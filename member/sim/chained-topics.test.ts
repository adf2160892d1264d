/**
 * Events must still be delivered if an owner forwards them to another topic, or has no room for them when they arrive.
 */
import { expect, test } from 'vitest';
import { chained, crowded, problemsOf } from './testing/chained-topics.ts';

/** `chained-topics.nightly.test.ts` has more. */
const seeds = [1, 2];

test.for(seeds)('with seed %i, a handler that publishes to another topic reaches the handlers there', async (seed) => {
  expect(await problemsOf(seed, { handlers: chained })).toEqual([]);
});

test.for(seeds)('with seed %i, publishers keep events for which the owners have no room', async (seed) => {
  expect(await problemsOf(seed, crowded)).toEqual([]);
});
