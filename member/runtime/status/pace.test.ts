import { expect, test } from 'vitest';
import { Pace } from './pace.ts';

const times = (count: number, pauses: number[]): number[] => Array.from({ length: count }, () => pauses).flat();

/** All in seconds. */
function supplyAfter(pauses: number[], silence: number): string {
  const pace = new Pace();
  let now = 0;
  for (const pause of [0, ...pauses]) pace.note((now += 1_000 * pause));
  return pace.state(now + 1_000 * silence);
}

test.each([
  ['data for each second, a little late', times(20, [1]), 5, 'flowing'],
  ['data for each second that has stopped', times(20, [1]), 8, 'stopped'],
  ['Telegraf, between two flushes', times(9, [1, 2, 7]), 12, 'flowing'],
  ['a burst every five minutes', times(3, [270, ...times(30, [1])]), 280, 'flowing'],
  ['hourly data that has come once', [], 1_800, 'unknown'],
  ['hourly data that has come twice', [3_600], 3_500, 'flowing'],
  ['hourly data that is missing for three hours', times(12, [3_600]), 10_800, 'stopped'],
  ['a second outage soon after the first', [...times(20, [1]), 600, ...times(20, [1])], 20, 'unknown'],
  ['an outage long after the first', [600, ...times(2_000, [1])], 20, 'stopped'],
])('%s', (_name, pauses, silence, supply) => {
  expect(supplyAfter(pauses, silence)).toBe(supply);
});
