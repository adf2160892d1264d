/** One member can't overrule those that know better (rule D33). */
import { expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { delayPerMemberMs } from './task-cluster.ts';
import { runTasks } from './task-run.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const threshold = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)${byHost}`;
const deadman = `${from}|deadman(0.0, 5s)${byHost}`;

test.for([1, 2, 3])(
  'seed %i: a restart and a lost subscription during an incident tell nothing false',
  async (seed) => {
    expect((await runTasks(seed)).violations).toEqual([]);
  },
);

test('a member that gets no data says so, and pages for nobody whom the others hear', async () => {
  const bench = await TaskBench.open(3, { t: deadman });
  await bench.feed(12, { a: 1, b: 1 });
  await bench.feed(20, { a: 1 }, [1, 2]);
  expect(bench.told()).toEqual(['b=CRITICAL']);
  expect(warningTexts(bench.cluster.member(0).warnings())[0]).toMatch(
    /^this member gets no data for "db"."rp" while other/,
  );
  expect(bench.cluster.member(1).warnings()).toEqual([]);
  await bench.feed(12, { a: 1 });
  expect([bench.told(), warningTexts(bench.cluster.member(0).warnings())]).toEqual([['b=CRITICAL'], []]);
});

test('a silence that all members share is no gap', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  await bench.feed(5, { a: 1 });
  await bench.wait(60_000);
  expect([0, 1, 2].flatMap((index) => warningTexts(bench.cluster.member(index).warnings()))).toEqual([]);
});

test.for([
  ['has crashed', (cluster) => cluster.crash(1)],
  ['does not answer', (cluster) => cluster.world.hangRpc(cluster.world.members.get('m1'))],
  ['does not run the task', (cluster) => cluster.tasks(1).runner.stop('t')],
])('a deadman is heard if the other member %s', async ([, fail]) => {
  const bench = await TaskBench.open(2, { t: deadman });
  await bench.feed(12, { a: 1 });
  fail(bench.cluster);
  await bench.wait(10_000 + 3 * delayPerMemberMs);
  expect(new Set(bench.told())).toEqual(new Set(['a=CRITICAL']));
});

test.for([
  ['changes only', threshold],
  ['every point', threshold.replace('.stateChangesOnly()', '')],
])('members that disagree make no alert flap, and the last one left ends it: %s', async ([, script]) => {
  const bench = await TaskBench.open(3, { t: script });
  for (let second = 0; second < 20; second++) {
    await bench.write(second, { a: 1 }, [0], 0);
    await bench.write(second, { a: 4 }, [1], 0);
    await bench.write(second, { a: 9 }, [2], 1_000);
  }
  const changes = () => bench.told().filter((one, index, all) => one !== all[index - 1]);
  const settled = changes();
  expect(settled.length).toBeLessThanOrEqual(4);
  expect(settled).not.toContain('a=OK');
  bench.cluster.crash(1);
  bench.cluster.crash(2);
  for (let second = 20; second < 35; second++) await bench.write(second, { a: 1 }, [0], 1_000);
  expect(changes()).toEqual([...settled, 'a=OK']);
});

test('a member that returns after the alert has ended sends no second OK', async () => {
  const bench = await TaskBench.open(3, { t: threshold.replace('.stateChangesOnly()', '') });
  await bench.write(0, { a: 9 }, undefined, 1_000);
  bench.cluster.stop(0);
  await bench.wait(3_000);
  await bench.write(10, { a: 1 }, undefined, 5_000);
  await bench.cluster.start(0);
  await bench.wait(3_000);
  await bench.write(20, { a: 1 }, undefined, 5_000);
  expect(bench.toldAt()).toEqual(['a=CRITICAL@0', 'a=OK@10']);
});

test('members that all warm up lose no change, however fast the data comes', async () => {
  const bench = await TaskBench.open(3, {
    t: `${from}|window().period(1m)|last('v')|alert().crit(lambda: "last" > 5)${byHost}`,
  });
  for (const [second, value] of [1, 9, 1, 9].entries()) await bench.write(second, { a: value }, undefined, 0);
  await bench.wait(3 * delayPerMemberMs);
  expect(bench.toldAt()).toEqual(['a=CRITICAL@1', 'a=OK@2', 'a=CRITICAL@3']);
});

test.each([0, 1])(
  "a handler in one member's script hears a new host's alert, %i s after another member",
  async (later) => {
    const script = `${from}|alert().crit(lambda: "v" > 5)${byHost}`;
    const bench = await TaskBench.open(3, { t: script });
    bench.cluster.define('t', `${script}.post('http://inbox')`, [2]);
    await bench.write(0, { a: 9 }, [0, 1], 500);
    await bench.write(later, { a: 9 }, [2]);
    await bench.write(2, { a: 9 });
    await bench.write(3, { a: 1 }, undefined, 5_000);
    for (const topic of ['alerts', 'main:t']) {
      const got = bench.cluster.deliveries.filter(({ handler }) => handler.startsWith(topic));
      expect(got.map(({ event }) => `${event.previousLevel}>${event.level}`)).toEqual(['OK>CRITICAL', 'CRITICAL>OK']);
    }
  },
);

test('a member whose group has always been healthy still ends the alert that a crashed member has raised', async () => {
  const bench = await TaskBench.open(2, { t: `${from}|alert().crit(lambda: "v" > 5)${byHost}` });
  await bench.feed(5, { a: 1 });
  await bench.feed(1, { a: 9 }, [0]);
  bench.cluster.crash(0);

  await bench.feed(10, { a: 1 });
  expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
});
