import { expect, test } from 'vitest';
import { coversPrefix } from '../../cluster/table-entry.ts';
import { Scheduler } from '../../daemon/compose/virtual/scheduler.ts';
import { SimProcess } from '../../daemon/compose/virtual/sim-process.ts';
import { FileCovers } from './file-covers.ts';
import { bareSave, itemKey } from './versions.ts';

const key = itemKey('tasks', 't');

/** Both members list a file for the shared task. Returns after how many seconds this one retires the task. */
function secondsUntilRetired(otherListedMs: number): number {
  const scheduler = new Scheduler();
  const process = new SimProcess(scheduler, { rate: 1, wallOffsetMs: 0 });
  process.boot();

  const returnedMs = Math.floor(process.wallMs());
  const listOf = (ms: number) => ({ stamp: { ms }, save: { ...bareSave, row: `${key}@1.0#2` } });
  const lists = new Map([
    ['self', listOf(0)],
    ['other', listOf(returnedMs + otherListedMs)],
  ]);
  const members = ['self', 'other'].map((id) => ({ id, status: 'alive', since: new Date(returnedMs).toISOString() }));

  let retiredMs = Infinity;
  const taskTable = {
    clock: process.clock(),
    watch: () => undefined,
    entries: () => [{ key, stamp: { ms: 1, counter: 0 }, save: { ...bareSave, row: '{}' } }],
    entriesUnder: (prefix: string) => (prefix === coversPrefix ? lists : new Map()),
    startSave({ saves }) {
      if (saves.some((one) => one.key === key && one.save.row === '')) retiredMs = scheduler.nowMs;
    },
  };
  const member = { taskTable, clusterView: () => ({ 'member-id': 'self', members }) };

  new FileCovers(member, () => true).noteLoaded();
  while (scheduler.step(60_000));
  return Math.round(retiredMs / 1_000);
}

test('a list from before a member’s return retires a task only after 30 seconds', () => {
  expect(secondsUntilRetired(-5_000)).toBe(30);
});

test('a list that the member has written since its return counts at once', () => {
  expect(secondsUntilRetired(1)).toBe(0);
});
