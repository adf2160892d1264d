import { expect, test } from 'vitest';
import { objectAtEnd } from '../../../member/pipeline/define.ts';
import { offersOf } from '../../../member/tick/evaluate/offers.ts';
import { nodeCases } from './node-cases.ts';
import { queryCases } from './query-cases.ts';
import { tableOf } from './table.ts';

/** In the original, it can reach only Amazon. It shares all but its client with the other autoscalers. */
const untimed = ['ec2Autoscale'];

test('every node has a case', () => {
  const parents = ['stream|from()', 'stream|from()|window()', 'batch'];
  const offered = parents.flatMap((parent) => offersOf(objectAtEnd(parent).definition));
  const timed = new Set([...nodeCases, ...queryCases].map(({ name }) => /^node: (\w+)/.exec(name)?.[1]));

  const missing = offered.filter(({ sign, name }) => sign === '|' && !timed.has(name)).map(({ name }) => name);
  expect([...new Set(missing)].toSorted()).toEqual(untimed);
});

test('the table has the worst ratio of either size first, and counts what misses', () => {
  const figures = (...times) => times.map((cpuMs) => ({ cpuMs, peakMiB: 100 }));
  const table = tableOf([
    { name: 'quick', ours: figures(10, 100), original: figures(100, 1_000) },
    { name: 'square', ours: figures(10, 1_500), original: figures(100, 1_000) },
    { name: 'broken', ours: [], original: [], problem: 'it has stopped' },
  ]).split('\n');

  expect(table[2]).toBe('| square | 0.10 | 1.50 | 10, 1500 | 150.0 | 1.0 |');
  expect(table[4]).toContain('broken (FAILED: it has stopped)');
  expect(table.at(-1)).toMatch(
    /^Of 2 cases .*, 1 cost half .*, and 1 cost more .* 1 of all 3 grow .*, and 1 have failed\.$/,
  );
});
