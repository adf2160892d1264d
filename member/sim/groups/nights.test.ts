import { expect, test } from 'vitest';
import { runGroups } from './judge.ts';

/** Each fault level at least twice, and those that have failed. `npm run sim -- --groups` tries others. */
const seeds = [...Array.from({ length: 12 }, (_, index) => index + 1), 262, 70_049];

test.for(seeds)(
  'with seed %i, the receiver of a group hears the truth, and no more often than it should',
  async (seed) => {
    const { violations, deliveries } = await runGroups(seed);
    expect(violations).toEqual([]);
    expect(deliveries).toBeGreaterThan(0);
  },
);
