import { expect, test } from 'vitest';
import { Downtime } from './downtime.ts';

test.for([
  ['one failure proves no length', { 45: 'answer', 50: 'fail' }, 0],
  ['an outage may have begun before the member started', { 50: 'fail' }, 40],
  ['or while the member was frozen', { 20: 'answer', 50: 'fail' }, 20],
  ['an outage lasts from its first failure to its last', { 20: 'answer', 30: 'fail', 50: 'fail', 60: 'answer' }, 20],
  ['only the part inside the range counts', { 0: 'fail', 400: 'fail' }, 290],
  [
    'outages in quick succession add up',
    { 15: 'answer', 20: 'fail', 28: 'fail', 30: 'answer', 40: 'fail', 48: 'fail' },
    16,
  ],
  ['an outage is forgotten once writers have flushed', { 60: 'fail', 70: 'answer', 180: 'answer', 190: 'fail' }, 0],
])('%s', ([, requests, seconds]) => {
  const downtime = new Downtime();
  for (const [second, outcome] of Object.entries(requests)) {
    if (outcome === 'fail') downtime.recordFailure(1_000 * second);
    else downtime.recordAnswer(1_000 * second);
  }

  expect(downtime.within(10_000, 300_000)).toBe(1_000 * seconds);
});
