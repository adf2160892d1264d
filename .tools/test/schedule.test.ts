import { setImmediate as nextTurn } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { runScheduled } from './schedule.ts';

test('a suite starts as soon as its workers fit, and lone suites run last', async () => {
  const running = new Map<string, () => void>();
  const done = runScheduled(
    [
      { name: 'load', lane: 'alone' },
      { name: 'timers', lane: 'alone' },
      { name: 'a', lane: 'waiting', workers: 2 },
      { name: 'b', lane: 'waiting', workers: 2 },
      { name: 'c', lane: 'waiting' },
      { name: 'wide', lane: 'background', workers: 1_000 },
    ],
    ({ name }) => new Promise((resolve) => running.set(name, resolve)),
  );
  const seen = [];
  for (const name of ['a', 'b', 'c', 'wide', 'load', 'timers']) {
    seen.push([...running.keys()].toSorted().join(' '));
    running.get(name)();
    running.delete(name);
    await nextTurn();
  }
  await done;
  expect(seen).toEqual(['a c wide', 'b c wide', 'c wide', 'wide', 'load', 'timers']);
});
