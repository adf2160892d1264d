/** With bad data and bad luck, a cluster tells what a standalone member tells (invariant 11). */
import { describe, expect, test } from 'vitest';
import { silenceFor } from './silence-run.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const levels = '|alert().crit(lambda: "v" > 5)';
const threshold = `${from}${levels}${byHost}`;

async function silence({ cluster }: TaskBench, seconds: number): Promise<void> {
  await cluster.finish(
    cluster.member(0).silences.add(silenceFor(cluster, { id: 'a' }, seconds), { login: '', author: 'ada' }),
  );
  await cluster.world.run(200);
}

describe.for([1, 3])('with %i members', (count) => {
  test('a point from an hour ahead mutes nothing', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    for (const [second, a] of [
      [3_600, 9],
      [1, 1],
      [2, 9],
    ])
      await bench.write(second, { a });
    expect(bench.toldAt()).toEqual(['a=CRITICAL@3600', 'a=OK@1', 'a=CRITICAL@2']);
  });

  test('points that are swapped around a recovery end on OK', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    for (const [second, a] of [
      [0, 9],
      [2, 1],
      [1, 9],
      [3, 1],
    ])
      await bench.write(second, { a });
    expect(bench.toldAt()).toEqual(['a=CRITICAL@0', 'a=OK@2', 'a=CRITICAL@1', 'a=OK@3']);
  });

  test('the end of a silence pages for no task that was deleted', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    await silence(bench, 5);
    await bench.write(0, { a: 9 });
    bench.cluster.delete('t');
    await bench.wait(10_000);
    expect(bench.told()).toEqual([]);
  });

  test('an acknowledgement stops the repeats of inline handlers too', async () => {
    const bench = await TaskBench.open(count, {
      t: `${threshold.replace('.stateChangesOnly()', '')}.post('http://inbox')`,
    });
    await bench.write(0, { a: 9 }, undefined, 1_000);
    const acknowledged = bench.cluster
      .member(0)
      .silences.acknowledge([{ topic: 'alerts', id: 'a' }], { login: '', author: 'ada' });
    bench.cluster.world.track(acknowledged, () => undefined);
    await bench.wait(500);
    await bench.write(1, { a: 9 }, undefined, 1_000);
    expect(bench.toldAt()).toEqual(Array(1 + count).fill('a=CRITICAL@0'));
  });

  test('a window of an hour is cold for an hour, which Firing says, and its alert can be cleared', async () => {
    const bench = await TaskBench.open(count, {
      t: `${from}|window().period(1h).every(1m)|max('v').as('v')${levels}${byHost}`,
    });
    await bench.write(-3_000, { a: 9 });
    await bench.write(-2_940, { a: 1 }, undefined, 3_000);
    for (let index = 0; index < count; index++) await bench.restart(index);
    for (let minute = 1; minute <= 20; minute++) await bench.write(-2_940 + 60 * minute, { a: 1 });
    const { topics } = bench.cluster.member(0);
    // The other members' answers come with the next request.
    topics.firing();
    await bench.wait(500);
    const [{ 'cold-until': coldUntil }] = topics.firing();
    expect(bench.told()).toEqual(['a=CRITICAL']);
    expect(Math.round((Date.parse(coldUntil) / 1000 - bench.cluster.wallSeconds) / 60)).toBe(41);
    bench.cluster.world.track(topics.clear('alerts', 'a'), () => undefined);
    await bench.wait(3_000);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });
});

test('a member that gets its data later repeats no incident that has ended', async () => {
  const bench = await TaskBench.open(3, { t: threshold.replace('.stateChangesOnly()', '') });
  const values = [9, 9, 1, 1];
  for (const [second, a] of values.entries()) await bench.write(second, { a }, [0, 1], 1_000);
  for (const [second, a] of values.entries()) await bench.write(second, { a }, [2], 0);
  await bench.wait(10_000);
  expect(bench.toldAt()).toEqual(['a=CRITICAL@0', 'a=CRITICAL@1', 'a=OK@2']);
});

test('starved members send each change once', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  bench.cluster.world.starve(true);
  await bench.wait(3_000);
  for (let second = 0; second < 20; second++) await bench.write(second, { [`h${second}`]: 9 }, undefined, 1_000);
  await bench.wait(20_000);
  expect(bench.told().sort()).toEqual(Array.from({ length: 20 }, (_, at) => `h${at}=CRITICAL`).sort());
});

test('a topic that was deleted on a member with a fast clock shows the alerts that come afterwards', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  await bench.write(0, { a: 9 }, undefined, 1_000);
  bench.cluster.process(2).jumpWallClock(300_000);
  bench.cluster.member(2).topics.delete('alerts');
  await bench.wait(2_000);
  await bench.write(1, { b: 9 }, undefined, 25_000);
  for (const index of [0, 1, 2])
    expect(
      bench.cluster
        .member(index)
        .topics.firing()
        .map(({ id }) => id),
    ).toEqual(['b']);
});

test("one member's swapped points send no false recovery", async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  await bench.write(0, { a: 1 }, [0, 1]);
  await bench.write(1, { a: 9 });
  await bench.write(0, { a: 1 }, [2], 5_000);
  expect(bench.toldAt()).toEqual(['a=CRITICAL@1']);
});

test('a member that gets its data later does not raise an alert that was cleared', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  await bench.write(0, { a: 9 });
  await bench.write(1, { a: 9 }, [0, 1]);
  await bench.write(2, { a: 9 }, [0, 1]);
  bench.cluster.world.track(bench.cluster.member(0).topics.clear('alerts', 'a'), () => undefined);
  await bench.wait(500);
  await bench.write(1, { a: 9 }, [2]);
  await bench.write(2, { a: 9 }, [2], 5_000);
  expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
});

test('a member that gets its data later sends no incident that was silenced', async () => {
  const bench = await TaskBench.open(3, { t: threshold.replace('.stateChangesOnly()', '') });
  await silence(bench, 3);
  await bench.write(0, { a: 9 }, [0, 1]);
  await bench.write(1, { a: 1 }, [0, 1], 5_000);
  await bench.write(0, { a: 9 }, [2]);
  await bench.write(1, { a: 1 }, [2], 5_000);
  expect(bench.told()).toEqual([]);
});

describe('with an inhibiting alert', () => {
  const parent = `stream|from().measurement('p')${levels}.id('p').stateChangesOnly().inhibit('c').topic('parents')`;
  const tasks = { parent, child: `${threshold}.category('c')` };

  test.for([1, 3])('the end of a silence sends nothing that is inhibited by then, with %i members', async (count) => {
    const bench = await TaskBench.open(count, tasks);
    await silence(bench, 3);
    await bench.write(0, { a: 9 });
    await bench.lines(1, ['p v=9'], undefined, 5_000);
    expect(bench.told()).toEqual([]);
    await bench.lines(2, ['p v=1']);
    await bench.write(3, { a: 9 }, undefined, 5_000);
    expect(bench.told()).toEqual(['a=CRITICAL']);
  });

  test('a member that was down when it began goes by the others', async () => {
    const bench = await TaskBench.open(3, tasks);
    bench.cluster.crash(2);
    await bench.lines(0, ['p v=9'], undefined, 5_000);
    await bench.cluster.start(2);
    await bench.write(1, { a: 9 }, undefined, 5_000);
    expect(bench.told()).toEqual([]);
  });
});
