import { expect, test } from 'vitest';
import { printRolloutEnd } from './whole-cluster.ts';

function printed(text) {
  const blocks = [];
  const oldFiles = [{ member: 'kap-1', kind: 'task', id: 'cpu', topic: null, text }];
  printRolloutEnd(
    { status: 'stuck', reason: '', oldFiles },
    { event: () => undefined, block: (one) => blocks.push(one) },
  );
  return blocks;
}

test('a failed rollback prints the old version, and how to restore it', () => {
  expect(printed('{}')).toEqual([
    'The old version, without secrets (kap-1-cpu.json):\n{}',
    expect.stringContaining('kapacitor define ID -file FILE'),
  ]);
});

test('a definition that the rollout has added needs no restoring', () => {
  expect(printed(null)).toEqual([]);
});
