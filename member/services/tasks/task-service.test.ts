import { setImmediate } from 'node:timers/promises';
import { expect, onTestFinished, test, vi } from 'vitest';
import { err, ok } from '../../base/errors/result.ts';
import type { JsonValue } from '../../base/cores/store.ts';
import { utc } from '../../base/time/time-zone.ts';
import { FakeWorld } from '../../pipeline/testing/fake-world.ts';
import { createLog } from '../../io/log/log.ts';
import type { DurableStore } from '../../io/store/lmdb-store.ts';
import { TaskRunner } from '../../tasks/task-runner.ts';
import type { WireValue } from '../../base/values/wire-value.ts';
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
    row: (table, key) => tables.get(table)?.get(key),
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
    memory: { forget: () => undefined, deadmen: { watchedBy: () => [], takeOver: () => undefined } },
    settled: () => undefined,
    ...own,
  });
}

const stream = (id: string): Record<string, WireValue> => ({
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

test("a template's edit lets other work run, and none of that ever finds a task stopped", async () => {
  const service = serviceOn(memoryStore());
  const script = (limit) =>
    `var host string\nstream|from().where(lambda: "host" == host)|alert().crit(lambda: "v" > ${limit})`;
  await service.createTemplate({ id: 'p', script: script(1) });
  const ids = Array.from({ length: 20 }, (_, index) => `t${index}`);
  for (const id of ids)
    await service.createTask({
      ...stream(id),
      script: '',
      'template-id': 'p',
      vars: { host: { type: 'string', value: id } },
    });
  // Each look at the clock uses up a whole turn.
  let nowMs = 0;
  const clock = vi.spyOn(performance, 'now').mockImplementation(() => (nowMs += 100));
  onTestFinished(() => clock.mockRestore());
  const edit = { isOver: false };
  const edited = service.patchTemplate('p', { script: script(2) }).finally(() => (edit.isOver = true));
  const running = [];
  for (; !edit.isOver; await setImmediate()) running.push(service.view.runner.executingIds().length);
  expect(await edited).toEqual(ok('p'));
  expect(running.length).toBeGreaterThan(30);
  expect(new Set(running)).toEqual(new Set([20]));
});
