import { expect, test } from 'vitest';
import { err, ok } from '../../base/result.ts';
import type { JsonValue } from '../../base/store.ts';
import { utc } from '../../base/time-zone.ts';
import { FakeWorld } from '../../pipeline/testing/fake-world.ts';
import { createLog } from '../log/log.ts';
import type { DurableStore } from '../store/lmdb-store.ts';
import { TaskRunner } from '../../tasks/task-runner.ts';
import type { WireValue } from '../../base/wire-value.ts';
import { createLanguage } from './language.ts';
import { TaskService, type TaskServiceOptions } from './task-service.ts';

const deadman = { isGlobal: false, threshold: 0, intervalNs: 10n ** 10n, id: '', message: '' };

function memoryStore(): DurableStore {
  const tables = new Map<string, Map<string, JsonValue>>();
  return {
    path: '',
    boltPath: undefined,
    pageBytes: 4096,
    rows: (table) => [...(tables.get(table) ?? [])],
    has: (table, key) => tables.get(table)?.has(key) === true,
    async commit({ writes }) {
      for (const { table, key, value } of writes) {
        const rows = tables.get(table) ?? new Map<string, JsonValue>();
        tables.set(table, rows);
        if (value === null) rows.delete(key);
        else rows.set(key, value);
      }
      return ok(undefined);
    },
    backup: async () => err('no test needs one'),
    close: async () => undefined,
  };
}

function serviceOn(store: DurableStore, own: Partial<TaskServiceOptions> = {}): TaskService {
  const world = new FakeWorld();
  let ids = 0;
  return new TaskService({
    store,
    view: { runner: new TaskRunner(), language: createLanguage(deadman, new Map(), utc), nowNs: () => world.wallNs },
    newId: () => `id-${++ids}`,
    environmentOf: (task) => world.environment(task.id),
    logger: createLog({ sink: { write: () => undefined, close: async () => undefined }, level: 'error', now: () => 0 }),
    observe: () => undefined,
    onDeleted: () => undefined,
    forget: () => undefined,
    settled: () => undefined,
    ...own,
  });
}

const stream = (id: string): WireValue => ({
  id,
  type: 'stream',
  status: 'enabled',
  dbrps: [{ db: 'd', rp: 'r' }],
  script: 'stream|from()|log()',
});

test('if starting a task throws, the task keeps the error; after a restart the others run', async () => {
  const store = memoryStore();
  const before = serviceOn(store);
  for (const id of ['a', 'b', 'c']) expect(await before.createTask(stream(id))).toEqual(ok(id));
  const world = new FakeWorld();
  const after = serviceOn(store, {
    environmentOf(task) {
      if (task.id === 'b') throw new RangeError('Maximum call stack size exceeded');
      return world.environment(task.id);
    },
  });
  await after.startEnabled();
  expect(after.view.runner.executingIds()).toEqual(['a', 'c']);
  expect(after.catalog().tasks.get('b')?.error).toBe('RangeError: Maximum call stack size exceeded');
});

test('a task that is deleted while disabled, or renamed, keeps the levels of its alerts', async () => {
  const forgotten: string[] = [];
  const service = serviceOn(memoryStore(), { onDeleted: ({ id }) => forgotten.push(id) });
  await service.createTask(stream('disabled'));
  await service.createTask(stream('enabled'));
  await service.patchTask('disabled', { status: 'disabled' });
  await service.createTask(stream('renamed'));
  await service.patchTask('renamed', { id: 'another' });
  for (const id of ['disabled', 'enabled']) await service.deleteTask(id);
  expect(forgotten).toEqual(['enabled']);
});
