import { expect, it } from 'vitest';
import { ReadBudget } from './read-budget.ts';

it('waits after each read for as long as its request or its size costs', async () => {
  let now = 0;
  const budget = new ReadBudget(async (ms) => (now += ms));
  const reads = [100, 249_600, 0].map((bytes) =>
    budget.spend(
      async () => now,
      () => bytes,
    ),
  );
  expect(await Promise.all(reads)).toEqual([0, 625, 10_625]);
});
