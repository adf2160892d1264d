import { expect, test } from 'vitest';
import { chained, crowded, problemsOf } from './testing/chained-topics.ts';

/** `chained-topics.test.ts` has the first two. */
const seeds = Array.from({ length: 13 }, (_, index) => index + 3);

test.for(seeds)('with seed %i, a handler that publishes to another topic reaches the handlers there', async (seed) => {
  expect(await problemsOf(seed, { handlers: chained })).toEqual([]);
});

test.for(seeds)('with seed %i, publishers keep events for which the owners have no room', async (seed) => {
  expect(await problemsOf(seed, crowded)).toEqual([]);
});
