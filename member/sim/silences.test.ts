/** A silence holds back messages, not state (rule D36). */
import { describe, expect, test } from 'vitest';
import { isolate, runSilences, silenceFor } from './silence-run.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const levels = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)`;
const threshold = `${levels}${byHost}`;

async function silence({ cluster }: TaskBench, match: object, seconds: number, on = 0): Promise<void> {
  await cluster.finish(
    cluster.member(on).silences.add(silenceFor(cluster, match, seconds), { login: '', author: 'ada' }),
  );
  await cluster.world.run(200);
}

describe.for([1, 3])('with %i members', (count) => {
  test.for([
    { before: 1, during: [9], meanwhile: [], afterwards: ['a=CRITICAL'] },
    { before: 1, during: [9, 4], meanwhile: [], afterwards: ['a=WARNING'] },
    { before: 1, during: [9, 1], meanwhile: [], afterwards: [] },
    { before: 9, during: [4, 9], meanwhile: ['a=CRITICAL'], afterwards: [] },
    { before: 9, during: [4, 1], meanwhile: ['a=CRITICAL', 'a=OK'], afterwards: [] },
    { before: 9, during: [1, 9], meanwhile: ['a=CRITICAL', 'a=OK'], afterwards: ['a=CRITICAL'] },
  ])('from $before, with $during under a silence', async ({ before, during, meanwhile, afterwards }) => {
    const bench = await TaskBench.open(count, { t: threshold });
    await bench.write(0, { a: before });
    await silence(bench, { tags: { h: 'a' } }, 5, count - 1);
    for (const [index, value] of during.entries()) await bench.write(1 + index, { a: value });
    const level = { 1: 'OK', 4: 'WARNING', 9: 'CRITICAL' }[during.at(-1) ?? 1];
    expect([bench.told(), bench.shown()]).toEqual([meanwhile, [`a=${level}`]]);
    await bench.wait(8_000);
    expect(bench.told()).toEqual([...meanwhile, ...afterwards]);
  });

  test('a silence, and what it holds back, outlast a crash of all members', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    await silence(bench, { task: 't' }, 30);
    await bench.write(0, { a: 9 }, undefined, 1_000);
    for (let index = 0; index < count; index++) await bench.restart(index, 'crash');
    await bench.write(1, { b: 9 }, undefined, 8_000);
    const firing = bench.cluster.member(0).topics.firing();
    expect([bench.told(), firing.map((one) => one.silence !== undefined)]).toEqual([[], [true, true]]);
    await bench.wait(30_000);
    expect(bench.told().sort()).toEqual(['a=CRITICAL', 'b=CRITICAL']);
  });

  test('an acknowledgement stops the repeats until the level changes', async () => {
    const bench = await TaskBench.open(count, { t: threshold.replace('.stateChangesOnly()', '') });
    const { silences, topics } = bench.cluster.member(count - 1);
    await bench.write(0, { a: 9 }, undefined, 1_000);
    expect(topics.firing()).toMatchObject([{ id: 'a', task: 't', delivery: 'delivered' }]);
    bench.cluster.world.track(
      silences.acknowledge([{ topic: 'alerts', id: 'a' }], { login: '', author: 'ada' }),
      () => undefined,
    );
    await bench.wait(200);
    expect(bench.cluster.member(0).topics.firing()).toMatchObject([{ acknowledgement: { author: 'ada' } }]);
    for (const [index, a] of [9, 9, 4, 9, 9].entries()) await bench.write(1 + index, { a }, undefined, 1_500);
    expect(bench.toldAt()).toEqual(['a=CRITICAL@0', 'a=WARNING@3', 'a=CRITICAL@4', 'a=CRITICAL@5']);
  });

  test('a silenced alert that is cleared is never sent', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    await silence(bench, { id: 'a' }, 5);
    await bench.write(0, { a: 9 });
    void bench.cluster.member(0).topics.clear('alerts', 'a');
    await bench.wait(8_000);
    expect([bench.told(), bench.shown(count - 1)]).toEqual([[], ['a=OK']]);
  });
});

test("a topic's silence covers the node's inline handlers, also across an edit that renames the node", async () => {
  const bench = await TaskBench.open(1, { t: `${threshold}.post('http://inbox')` });
  await silence(bench, { topic: 'alerts' }, 5);
  await bench.write(0, { a: 9 });
  bench.cluster.define('t', `${threshold.replace('|alert', '|where(lambda: TRUE)|alert')}.post('http://inbox')`);
  await bench.wait(2_000);
  expect(bench.told()).toEqual([]);
  await bench.wait(6_000);
  expect(bench.cluster.deliveries.map(({ event }) => event.topic).sort()).toEqual(['alerts', 'main:t:alert3']);
});

test('silences are made and ended on both sides of a split, and merge', async () => {
  const bench = await TaskBench.open(3, {});
  const { cluster } = bench;
  await silence(bench, { id: 'a' }, 600);
  isolate(cluster, 2);
  await bench.wait(15_000);
  await silence(bench, { id: 'b' }, 600, 0);
  await silence(bench, { id: 'c' }, 600, 2);
  await cluster.finish(cluster.member(2).silences.end(cluster.member(2).silences.list()[0]?.id ?? '', 'silence'));
  await bench.restart(2, 'crash');
  cluster.world.network.healAll();
  await bench.wait(40_000);
  for (const index of [0, 1, 2]) {
    const listed = cluster.member(index).silences.list();
    expect(listed.map(({ match, status }) => `${match.id} ${status}`)).toEqual(['a ended', 'b active', 'c active']);
  }
});

test('an alert that one side of a split has sent gets its OK, although the other side has held it back', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  const { cluster } = bench;
  const [first] = cluster.ranked('alerts');
  await bench.wait(3_000);
  isolate(cluster, first);
  await bench.wait(15_000);
  await silence(bench, { id: 'a' }, 600, first);
  await bench.write(0, { a: 9 }, undefined, 3_000);
  await bench.write(1, { a: 1 }, [first], 3_000);
  cluster.world.network.healAll();
  await bench.wait(60_000);
  expect([bench.told(), bench.shown()]).toEqual([['a=CRITICAL', 'a=OK'], ['a=OK']]);
});

test('in a random run, nothing silenced is sent and nothing is lost', async () => {
  expect((await runSilences(1)).violations).toEqual([]);
});
