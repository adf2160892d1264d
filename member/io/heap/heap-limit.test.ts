import { expect, test } from 'vitest';
import { oldGenerationLimit } from './heap-limit.ts';

const limitOf = (heap: number, options: string): number => oldGenerationLimit(heap * 2 ** 20, options) / 2 ** 20;

test.each([
  { node: 20, heap: 112 },
  { node: 24, heap: 256 },
  { node: 26, heap: 160 },
])("the user's limit is exact in Node $node", ({ heap }) => {
  expect(limitOf(heap, '--max-old-space-size=64')).toBe(64);
});

test('the last option wins, however it is spelled', () => {
  expect(limitOf(256, '--max-old-space-size=32 --no-warnings --max_old_space_size=64')).toBe(64);
});

test.each([
  { node: 20, heap: 4144 },
  { node: 24, heap: 4288 },
  { node: 26, heap: 4192 },
])('the default limit of 4096 MiB is never overestimated in Node $node', ({ heap }) => {
  expect(limitOf(heap, '')).toBeLessThanOrEqual(4096);
  expect(limitOf(heap, '')).toBeGreaterThan(3900);
});
