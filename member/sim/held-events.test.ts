/** An event that is held back is on every member, so none is lost with one of them (rule D36). */
import { describe, expect, test } from 'vitest';
import { silenceFor } from './silence-run.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const alert = `${from}|alert().crit(lambda: "v" > 5)`;
const ada = { login: '', author: 'ada' };

async function silence(bench: TaskBench, seconds: number): Promise<void> {
  const { cluster } = bench;
  await cluster.finish(cluster.member(0).silences.add(silenceFor(cluster, { topic: 'alerts' }, seconds), ada));
  await bench.wait(200);
}

async function chained(count: number): Promise<TaskBench> {
  const bench = await TaskBench.open(count, { t: alert + byHost.replace("'alerts'", "'raw'") });
  const { handlers } = bench.cluster.member(0);
  await bench.cluster.finish(
    handlers.create({ topic: 'raw', id: 'on', kind: 'publish', options: { topics: ['alerts'] }, match: '' }),
  );
  await bench.cluster.finish(
    handlers.create({ topic: 'alerts', id: 'changes', kind: 'post', options: null, match: 'changed() == TRUE' }),
  );
  return bench;
}

describe('behind a publish handler', () => {
  test.for([1, 3])('with %i members, the page comes to each handler when the silence ends', async (count) => {
    const bench = await chained(count);
    await silence(bench, 30);
    await bench.write(0, { a: 9 }, undefined, 2_000);
    expect([bench.told(), bench.shown(count - 1)]).toEqual([[], ['a=CRITICAL']]);
    if (count > 1) bench.cluster.crash(bench.cluster.ranked('raw')[0]);
    await bench.wait(40_000);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=CRITICAL']);
    expect(new Set(bench.cluster.deliveries.map(({ handler }) => handler)).size).toBe(2);
  });

  describe.for([1, 3])('with %i members, a task is deleted during the silence', (count) => {
    test.for([
      ['stays deleted', null, null, []],
      ['is defined again, and gets no data', 0, null, []],
      ['is defined again, and finds the host well', 0, 1, []],
      ['is defined again, and finds the fault', 0, 9, ['a=CRITICAL', 'a=CRITICAL']],
      ['is defined again after the silence, and finds the fault', 40_000, 9, ['a=CRITICAL', 'a=CRITICAL']],
    ])('it %s', async ([, pauseMs, value, told]) => {
      const bench = await chained(count);
      await silence(bench, 30);
      await bench.write(0, { a: 9 }, undefined, 2_000);
      bench.cluster.delete('t');
      await bench.wait(500 + (pauseMs ?? 0));
      if (pauseMs !== null) bench.cluster.define('t', alert + byHost.replace("'alerts'", "'raw'"));
      if (value !== null) await bench.write(5, { a: value }, undefined, pauseMs === 0 ? 10_000 : 0);
      expect(bench.told()).toEqual([]);
      await bench.wait(40_000);
      expect(bench.told()).toEqual(told);
    });
  });
});

test('a silenced alert outlives all the machines, and is sent once', async () => {
  const bench = await TaskBench.open(3, { t: alert + byHost });
  await silence(bench, 60);
  await bench.write(0, { a: 9, b: 9 }, undefined, 1_000);
  await bench.write(1, { b: 1 }, undefined, 1_000);
  for (const index of [0, 1, 2]) {
    await bench.cluster.replace(index);
    await bench.wait(3_000);
  }
  expect(bench.shown(2)).toEqual(['a=CRITICAL', 'b=OK']);
  await bench.wait(60_000);
  expect(bench.toldAt()).toEqual(['a=CRITICAL@0']);
});

test('the others send the alert of a task whose only member is down', async () => {
  const bench = await TaskBench.open(3, {});
  bench.cluster.define('t', alert + byHost, [1]);
  await silence(bench, 20);
  await bench.write(0, { a: 9 }, undefined, 1_000);
  bench.cluster.crash(1);
  await bench.wait(30_000);
  expect(bench.told()).toEqual(['a=CRITICAL']);
});

test.for([1, 3])(
  'with %i members, a new task with the name of a deleted one does not send its alert',
  async (count) => {
    const bench = await TaskBench.open(count, { t: alert + byHost });
    await silence(bench, 20);
    await bench.write(0, { a: 9 }, undefined, 1_000);
    bench.cluster.delete('t');
    bench.cluster.define('t', alert + byHost);
    await bench.wait(60_000);
    expect(bench.told()).toEqual([]);
    bench.cluster.world.track(bench.cluster.member(0).topics.clear('alerts', 'a'), () => undefined);
    await bench.wait(45_000);
    expect([bench.told(), bench.shown(count - 1)]).toEqual([[], ['a=OK']]);
  },
);

test('the repeats of a silenced alert cause no writes on the other members', async () => {
  const bench = await TaskBench.open(3, {}, { fullSyncIntervalMs: 300_000 });
  bench.cluster.define('t', `${alert}.id('a').topic('alerts')`, [0]);
  await silence(bench, 600);
  await bench.feed(2, { a: 9 });
  const rows = () =>
    [...bench.cluster.world.members.values()].map(({ store }) => [...store.rows('alert-held').values()]);
  const before = rows();
  await bench.feed(20, { a: 9 });
  expect(before.map(({ length }) => length)).toEqual([1, 1, 1]);
  expect(rows()).toEqual(before);
});

test('the end of a silence releases its alerts in slices, each of them once', async () => {
  const bench = await TaskBench.open(1, { t: alert + byHost });
  await silence(bench, 10);
  await bench.write(0, Object.fromEntries(Array.from({ length: 350 }, (_, host) => [`h${host}`, 9])));
  const handled = () => bench.cluster.member(0).topics.get('alerts').collected;
  await bench.cluster.world.run(20_000, () => handled() > 0);
  expect(handled()).toBe(100);
  await bench.wait(30_000);
  expect([bench.told().length, new Set(bench.told()).size]).toEqual([350, 350]);
});
