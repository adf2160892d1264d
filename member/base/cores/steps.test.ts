import { expect, test } from 'vitest';
import { atOnce, sortedInSteps } from './steps.ts';

test.each([0, 1, 4_097, 20_000])('%i items are sorted as an array sorts them', (length) => {
  const items = Array.from({ length }, (_, index) => ({ index, key: (index * 7_919) % 1_000 }));
  const compare = (a: { key: number }, b: { key: number }): number => a.key - b.key;
  const indexes = (all: typeof items): string => all.map(({ index }) => index).join();
  expect(indexes(atOnce(sortedInSteps(items, compare)))).toBe(indexes(items.toSorted(compare)));
});
