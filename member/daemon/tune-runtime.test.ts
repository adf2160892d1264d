import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { collectionFlag, growthFlag, runtimeFlags, youngGrowthFlag } from './tune-runtime.ts';

test('the running Node knows every flag', () => {
  const { status, stderr } = spawnSync(
    process.execPath,
    [...runtimeFlags, growthFlag(1e9), youngGrowthFlag(1e9), collectionFlag({}), '--eval', '0'],
    {
      encoding: 'utf8',
    },
  );
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

test.each([
  [12e6, 400],
  [30e6, 160],
  [38e6, 100],
  [64e6, 150],
  [96e6, 100],
  [1e9, 33],
])('a heap with %i live bytes gets a growth of %i', (liveBytes, percent) => {
  expect(growthFlag(liveBytes)).toBe(`--heap-growing-percent=${percent}`);
});

test('the young generation stops growing at 16 MiB', () => {
  expect(youngGrowthFlag(8.2e6)).toBe('--semi-space-growth-factor=2');
  expect(youngGrowthFlag(16.4e6)).toBe('--semi-space-growth-factor=1');
});

test.each([
  ['a small heap with garbage', 30e6, 50e6, 11_000, 1],
  ['one that was just collected', 30e6, 50e6, 1_000, 0],
  ['one with little garbage', 30e6, 40e6, 11_000, 0],
  ['a large heap', 300e6, 350e6, 11_000, 0],
])('the trigger for %s', (_name, liveBytes, usedBytes, pauseMs, trigger) => {
  expect(collectionFlag({ liveBytes, usedBytes, pauseMs })).toBe(`--incremental-marking-hard-trigger=${trigger}`);
});
