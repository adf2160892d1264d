import { expect, test } from 'vitest';
import { ReplicatedTable } from './replicated-table.ts';
import { createHybridClock } from './hybrid-clock.ts';

const entry = (key: string, ms: number, row = '') => ({
  key,
  stamp: { ms, counter: 0, by: 'a' },
  definition: null,
  acks: [],
  ...(key.startsWith('/') && { save: { row, run: '', replaces: '', after: [], renamedTo: '' } }),
});

test("10,000 tombstones of tasks are kept, and they don't push out those of handlers", () => {
  const tasks = Array.from({ length: 10_002 }, (_, at) => entry(`/tasks/${at}`, 1_000 + at));
  const table = new ReplicatedTable(createHybridClock(), [entry('cpu/old', 1), ...tasks]);
  expect(table.oldTombstones().map(({ key }) => key)).toEqual(['/tasks/0', '/tasks/1']);
});

test('a member that catches up gets deletions and templates before tasks', () => {
  const entries = [entry('/tasks/a', 1, '{}'), entry('/templates/b', 2, '{}'), entry('/tasks/c', 3)];
  const { newer } = new ReplicatedTable(createHybridClock(), entries).compare([]);
  expect(newer.map(({ key }) => key)).toEqual(['/tasks/c', '/templates/b', '/tasks/a']);
});
