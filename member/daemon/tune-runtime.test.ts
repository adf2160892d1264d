import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { growthFlag, runtimeFlags } from './tune-runtime.ts';

test('the running Node knows every flag', () => {
  const { status, stderr } = spawnSync(
    process.execPath,
    [...runtimeFlags(process.versions.v8), growthFlag(1e9), '--eval', '0'],
    {
      encoding: 'utf8',
    },
  );
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

test.each(['12.4.254.21-node.56', '14.6.202.34-node.34'])('V8 %s gets no flag that it has dropped', (version) => {
  expect(runtimeFlags(version)).not.toContain('--memory-reducer-single-gc');
});

test.each([
  [30e6, 0],
  [96e6, 100],
  [1e9, 33],
])('a heap with %i live bytes gets a growth of %i', (liveBytes, percent) => {
  expect(growthFlag(liveBytes)).toBe(`--heap-growing-percent=${percent}`);
});
