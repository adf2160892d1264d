import { expect, test } from 'vitest';
import { runGroups } from './judge.ts';

/** With those in `nights.test.ts`, each fault level at least twice. `npm run sim -- --groups` tries others. */
const seeds = Array.from({ length: 10 }, (_, index) => index + 3);

test.for(seeds)('with seed %i, the receiver of a group hears the truth, and not too often', async (seed) => {
  const { violations, deliveries } = await runGroups(seed, { mayAcknowledgeHosts: true });
  expect(violations).toEqual([]);
  expect(deliveries).toBeGreaterThan(0);
});
