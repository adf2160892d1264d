import { expect, test } from 'vitest';
import { runOracle } from './judge.ts';

/** Ten of each weather, and one in which two points get the same place. `npm run sim -- --oracle` tries others. */
const seeds = [...Array.from({ length: 30 }, (_, index) => index + 1), 78];

test.for(seeds)('with seed %i, a cluster tells what a standalone member tells', async (seed) => {
  const { violations, deliveries } = await runOracle(seed);
  expect(violations).toEqual([]);
  expect(deliveries).toBeGreaterThan(0);
});
