import { expect, test } from 'vitest';
import { nextPlace } from './place.ts';

const lastPlaceOf = (seconds: readonly bigint[]): bigint =>
  seconds.reduce((last, second) => nextPlace(second * 1_000_000_000n, last, false), 0n);

test('after a wrong clock, a member that has missed events gives the next one the same place', () => {
  expect([lastPlaceOf([300n, 1n, 2n, 3n]), lastPlaceOf([300n, 3n])]).toEqual([300_999_702_000n, 300_999_702_000n]);
});

test.each([
  ['for points that are only a little late', [300n, 298n, 299n], 300_000_000_002n],
  ['after a clock that was weeks ahead', [2_000_000n, 1n, 2n], 2_000_000_000_000_002n],
])('places are counted %s', (_, seconds, placeNs) => {
  expect(lastPlaceOf(seconds)).toBe(placeNs);
});
