import { expect, test } from 'vitest';
import { float64s, int32s, uint32s } from './short-arrays.ts';

test('arrays of any length begin with zeros, and never overlap', () => {
  const arrays = Array.from({ length: 600 }, (_, index) => [float64s, int32s, uint32s][index % 3](index % 199));
  expect(arrays.every((array, index) => array.length === index % 199 && array.every((one) => one === 0))).toBe(true);

  for (const [index, array] of arrays.entries()) array.fill(index);
  expect(arrays.every((array, index) => array.every((one) => one === index))).toBe(true);
});
