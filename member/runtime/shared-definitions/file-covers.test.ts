import { expect, test } from 'vitest';
import { coversPrefix } from '../../cluster/table-entry.ts';
import { Scheduler } from '../../daemon/compose/virtual/scheduler.ts';
import { SimProcess } from '../../daemon/compose/virtual/sim-process.ts';
import { FileCovers } from './file-covers.ts';
import { bareSave, itemKey } from './versions.ts';

const key = itemKey('tasks', 't');
const cover = `${key}@1.0#2`;

/** Both members list a file for the shared task. `saves()` lets a minute pass, and returns what this one has written. */
function twoMembers(otherListedMs: number) {
  const scheduler = new Scheduler();
  const process = new SimProcess(scheduler, { rate: 1, wallOffsetMs: 0 });
  process.boot();

  const returnedMs = Math.floor(process.wallMs());
  const listOf = (ms: number) => ({ stamp: { ms }, save: { ...bareSave, row: cover } });
  const lists = new Map([
    ['self', listOf(0)],
    ['other', listOf(returnedMs + otherListedMs)],
  ]);
  const members = ['self', 'other'].map((id) => ({ id, status: 'alive', since: new Date(returnedMs).toISOString() }));

  const written = [];
  let entries = [{ key, stamp: { ms: 1, counter: 0 }, save: { ...bareSave, row: '{}' } }];
  let onChanged;
  const taskTable = {
    clock: process.clock(),
    watch: (watcher) => (onChanged = watcher),
    entries: () => entries,
    entriesUnder: (prefix: string) => (prefix === coversPrefix ? lists : new Map()),
    startSave({ saves }, done) {
      for (const one of saves) {
        written.push([one.key, one.save.row]);
        if (one.key === key) entries = [];
        else lists.set('self', { stamp: { ms: process.wallMs() }, save: one.save });
      }
      done({ ok: true });
    },
  };

  new FileCovers({ taskTable, clusterView: () => ({ 'member-id': 'self', members }) }, () => true).noteLoaded();
  return {
    saves: () => {
      const endMs = scheduler.nowMs + 60_000;
      while (scheduler.step(endMs));
      return written.splice(0);
    },
    returnOther: () => {
      members[1].since = new Date(returnedMs + 1_000).toISOString();
      onChanged();
    },
  };
}

test('a list from before a member’s return never retires a task', () => {
  expect(twoMembers(-5_000).saves()).not.toContainEqual([key, '']);
});

test('a list that the member has written since its return counts at once', () => {
  expect(twoMembers(1).saves()).toContainEqual([key, '']);
});

test('a member confirms its list once after its start, and once after each return', () => {
  const { saves, returnOther } = twoMembers(-5_000);
  expect(saves()).toEqual([[`${coversPrefix}self`, cover]]);

  returnOther();
  expect(saves()).toEqual([[`${coversPrefix}self`, cover]]);
  expect(saves()).toEqual([]);
});
