import { expect, test } from 'vitest';
import { runOracle } from './judge.ts';

/** With those in `oracle.test.ts`, ten of each fault level. `npm run sim -- --oracle` tries others. */
const seeds = Array.from({ length: 27 }, (_, index) => index + 4);

test.for(seeds)('with seed %i, a cluster tells what a standalone member tells', async (seed) => {
  const { violations, deliveries } = await runOracle(seed);
  expect(violations).toEqual([]);
  expect(deliveries).toBeGreaterThan(0);
});
