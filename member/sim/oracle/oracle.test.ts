import { expect, test } from 'vitest';
import { judgePlan, runOracle } from './judge.ts';
import { drawPlan } from './plan.ts';

/** Ten of each fault level. `npm run sim -- --oracle` tries others. */
const seeds = Array.from({ length: 30 }, (_, index) => index + 1);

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

test.for([
  [132, 'an event that other handlers have got is summed up, although a newer one is complete'],
  [225, 'both sides of a split have begun with twins while the receiver was down'],
  [433, 'an old point repeats the level of an event that still waits for its summary'],
  [585, 'a change waits for a failing receiver, and its twin looks like a repeat'],
  [667, 'a member that lags publishes silenced points after the recovery has been collected for a summary'],
  [689, 'a member from a backup dates a change a minute later than the others'],
  [763, 'a member that lags judges an inhibited alert while its inhibitor waits for an opinion'],
  [618, 'both sides of a split publish a summary with the same time'],
] as const)('in seed %i of a fleet, %s', async ([seed]) => {
  expect((await runOracle(seed)).violations).toEqual([]);
});
