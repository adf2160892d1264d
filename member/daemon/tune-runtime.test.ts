import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { runtimeFlags } from './tune-runtime.ts';

test('the running Node knows every flag', () => {
  const { status, stderr } = spawnSync(process.execPath, [...runtimeFlags(process.versions.v8), '--eval', '0'], {
    encoding: 'utf8',
  });
  expect({ status, stderr }).toEqual({ status: 0, stderr: '' });
});

test.each(['12.4.254.21-node.56', '14.6.202.34-node.34'])('V8 %s gets no flag that it has dropped', (version) => {
  expect(runtimeFlags(version)).not.toContain('--memory-reducer-single-gc');
});
