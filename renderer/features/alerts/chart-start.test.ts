import { expect, test } from 'vitest';
import { chartStart } from './chart-start.ts';

const minute = 60_000;

test.each([
  ['with data that began late', 48, [], 48],
  ['with data for the whole range', -5, [], 0],
  ['with a change before its first value', 48, [40, 50], 40],
  ['with only seconds of data', 59.9, [], 59],
  ['without a curve', undefined, [40], 0],
])('an hour’s chart %s', (_name, firstValue, recorded, start) => {
  const curve = firstValue === undefined ? undefined : [[firstValue * minute, 1]];
  const recordedMs = recorded.map((at) => at * minute);

  expect(chartStart({ fromMs: 0, toMs: 60 * minute }, curve, recordedMs)).toBe(start * minute);
});
