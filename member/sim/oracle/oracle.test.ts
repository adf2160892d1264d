import { expect, test } from 'vitest';
import { judgePlan, runOracle } from './judge.ts';
import { drawPlan } from './plan.ts';

/** One of each fault level. `oracle.nightly.test.ts` has more. */
const seeds = [1, 2, 3];

test.for(seeds)('with seed %i, a cluster tells what a standalone member tells', async (seed) => {
  const { violations, deliveries } = await runOracle(seed);
  expect(violations).toEqual([]);
  expect(deliveries).toBeGreaterThan(0);
});

test.for([
  [78, 'two points get the same place'],
  [70_117, 'a member that lags releases an older held event than the others'],
] as const)('with three members that stay, in seed %i, %s', async ([seed]) => {
  expect((await judgePlan(drawPlan(seed, { members: [0, 1, 2], isHealthy: false }))).violations).toEqual([]);
});
