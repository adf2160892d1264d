import { expect, test } from 'vitest';
import { probeRate, probesPerSecond } from './probe-rate.ts';

test.each([
  ['no probes', {}, 0],
  ['a lab that began two seconds ago', { 98: 3, 99: 3 }, 1],
  ['a second that is not over', { 99: 3, 100: 30 }, 1],
  ['an average of ten seconds', { 50: 90, 99: 15 }, 0.5],
])('the rate of three members with %s', (_, probes, rate) => {
  const bySecond = new Map(Object.entries(probes).map(([second, count]) => [Number(second), count]));
  expect(probeRate(probesPerSecond(bySecond, 100_500), 3)).toBe(rate);
});
