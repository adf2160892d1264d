import { expect, test } from 'vitest';
import { runGroups } from './judge.ts';

// `nights.nightly.test.ts` has more seeds.
test.for([1, 2])(
  'with seed %i, the receiver of a group hears the truth, and no more often than it should',
  async (seed) => {
    const { violations, deliveries } = await runGroups(seed);
    expect(violations).toEqual([]);
    expect(deliveries).toBeGreaterThan(0);
  },
);
