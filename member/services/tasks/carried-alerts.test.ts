import { expect, test } from 'vitest';
import { ok } from '../../base/errors/result.ts';
import { FakeWorld } from '../../pipeline/testing/fake-world.ts';
import { RunningScript } from '../../pipeline/testing/run-script.ts';
import { CarriedAlerts } from './carried-alerts.ts';

const script = `stream|from().groupBy('host')|alert().id('{{ index .Tags "host" }}').crit(lambda: "v" > 1).stateChangesOnly().topic('t')`;
const open = (id) => ({ topic: 't', id, level: 'CRITICAL', time: '1970-01-01T00:01:00Z', duration: '1m', message: '' });

/** `start` is a start of the member, which reads the rows that it has saved before. */
function member() {
  const world = new FakeWorld();
  const rows = new Map();
  const store = {
    rows: (name) => [...rows.values()].filter(({ table }) => table === name).map(({ key, value }) => [key, value]),
    commit: async ({ writes }) => {
      for (const write of writes)
        if (write.value === null) rows.delete(write.table + write.key);
        else rows.set(write.table + write.key, write);
      return ok(undefined);
    },
  };
  const logger = { error: (message) => expect.fail(message) };
  return { world, store, start: () => new CarriedAlerts(store, logger, () => world.wallNs) };
}

test.each([
  [10, ['b OK 100s']],
  [11, ['a CRITICAL 0s', 'b OK 100s']],
])('%i minutes after an import, and a restart, the handlers are told %j', async (minutes, told) => {
  const { world, store, start } = member();
  await start().replace({ tasks: ['task'], alerts: [open('a'), open('b')] });
  world.nowMs = minutes * 60_000;
  world.carried = start().portOf('task');
  new RunningScript(script, world).write('m,host=a v=2 100000000000', 'm,host=b v=0 100000000000');
  const sent = world.publications.filter(({ isStateOnly }) => !isStateOnly);
  expect(sent.map(({ event, level, durationNs }) => `${event} ${level} ${durationNs / 10n ** 9n}s`)).toEqual(told);
  expect(store.rows('carried-alerts')).toEqual([]);
});

test('a repeated import replaces the levels of the tasks that it names, and no others', async () => {
  const { store, start } = member();
  const carried = start();
  const levels = (task) => ['a', 'b'].filter((id) => start().portOf(task)?.stateOf('t', id) !== undefined);
  await carried.replace({ tasks: ['running', 'waiting'], alerts: [open('a')] });
  await carried.replace({ tasks: ['waiting'], alerts: [open('b')] });
  expect(['running', 'waiting', 'other'].map(levels)).toEqual([['a'], ['b'], []]);
  await carried.replace({ tasks: ['running', 'waiting'], alerts: [] });
  expect(store.rows('carried-alerts')).toEqual([]);
});
