import { expect, it } from 'vitest';
import { nextOneIn } from './event-sampling.ts';

it('follows fewer events during a flood, and all of them again afterwards', () => {
  expect(nextOneIn(1, 10_000)).toBe(1);
  expect(nextOneIn(1, 450_000)).toBe(32);
  expect(nextOneIn(32, 14_000)).toBe(32);
  expect(nextOneIn(32, 0)).toBe(8);
  expect(nextOneIn(2, 0)).toBe(1);
});
