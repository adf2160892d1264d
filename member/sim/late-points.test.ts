/** Points that come after newer ones, from hosts that report seldom or not again. */
import { describe, expect, test } from 'vitest';
import { historyPages } from './read-history.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const threshold = `${from}|alert().crit(lambda: "v" > 5)${byHost}`;

describe.for([1, 3])('with %i members', (count) => {
  test('a recovery that is dated slightly back is sent, even if the fault returns at once', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    for (const [second, a] of [
      [10, 9],
      [9, 1],
      [11, 9],
    ])
      await bench.write(second, { a });
    expect(bench.toldAt()).toEqual(['a=CRITICAL@10', 'a=OK@9', 'a=CRITICAL@11']);
  });

  test.for(['edit', 'restart', 'clear'])('a point that is dated before the last %s pages', async (how) => {
    const bench = await TaskBench.open(count, { t: threshold });
    const { cluster } = bench;
    await bench.write(18, { a: 9 });
    await bench.write(20, { a: how === 'clear' ? 9 : 1 });
    if (how === 'edit') cluster.define('t', `${threshold}.details('new')`);
    if (how === 'restart') for (let index = 0; index < count; index++) await bench.restart(index);
    if (how === 'clear') cluster.world.track(cluster.member(0).topics.clear('alerts', 'a'), () => undefined);
    await bench.wait(3_000);
    await bench.write(19, { a: 9 });
    await bench.write(21, { a: 1 }, undefined, 1_000);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=CRITICAL', 'a=OK']);
  });
});

test('points that only one member gets swapped end no alert', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  await bench.write(8, { a: 1 });
  await bench.write(9, { a: 1 }, [0, 1]);
  await bench.write(10, { a: 9 });
  await bench.write(9, { a: 1 }, [2], 20_000);
  expect(bench.told()).toEqual(['a=CRITICAL']);
});

test('a member that lags ends no alert with a late recovery that the others have skipped', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  await bench.write(10, { a: 9 }, undefined, 3_000);
  await bench.write(9, { a: 1 }, [0, 1]);
  await bench.write(11, { a: 9 }, [0, 1], 5_000);
  await bench.write(9, { a: 1 }, [2]);
  for (let second = 12; second < 22; second++) await bench.write(second, { a: 9 }, [0, 1], 1_000);
  expect(bench.toldAt()).toEqual(['a=CRITICAL@10']);
});

describe('while a member is down, the last point of a host', () => {
  test('pages one delay later, if it is dated before an edit', async () => {
    const bench = await TaskBench.open(3, { t: threshold });
    bench.cluster.crash(bench.cluster.ranked('alerts')[2]);
    await bench.write(18, { a: 9 });
    await bench.write(20, { a: 1 });
    bench.cluster.define('t', `${threshold}.details('new')`);
    await bench.write(19, { a: 9 }, undefined, 10_000);
    expect(bench.toldAt()).toEqual(['a=CRITICAL@18', 'a=OK@20', 'a=CRITICAL@19']);
  });

  test('ends the alert, if it is dated slightly back', async () => {
    const bench = await TaskBench.open(3, { t: threshold });
    // A new owner would wait for the crashed member's backlog, and put both points in order (rule D20).
    await bench.wait(3_000);
    bench.cluster.crash(bench.cluster.ranked('alerts')[2]);
    await bench.write(10, { a: 9 });
    await bench.write(9, { a: 1 }, undefined, 10_000);
    expect(bench.toldAt()).toEqual(['a=CRITICAL@10', 'a=OK@9']);
  });

  test('ends no alert on a member that has only had older data', async () => {
    const bench = await TaskBench.open(2, { t: threshold });
    await bench.write(5, { a: 9 });
    await bench.write(6, { a: 1 }, [0]);
    await bench.write(7, { a: 9 }, [0], 2_000);
    bench.cluster.crash(0);
    await bench.write(6, { a: 1 }, [1], 30_000);
    expect(bench.toldAt()).toEqual(['a=CRITICAL@5', 'a=OK@6', 'a=CRITICAL@7']);
  });
});

describe('a change that is dropped as late', () => {
  async function traces(bench: TaskBench) {
    await bench.wait(15_000);
    const observed = [0, 1, 2].flatMap((index) => bench.cluster.member(index).observations.after(0));
    const entries = (await historyPages(bench.cluster, 1)).flatMap((page) => page.entries);
    return {
      counted: observed.filter(({ kind }) => kind === 'change-missed').map(({ level }) => level),
      givenUp: entries.flatMap(({ level, handlers }) =>
        handlers.flatMap(({ outcome, reason }) => (outcome === 'given-up' ? `${level}: ${reason}` : [])),
      ),
    };
  }

  test.for([0, 1, 2])(
    'is counted and in the history if nobody has heard it, because member %i skips it',
    async (quick) => {
      const bench = await TaskBench.open(3, { t: threshold });
      const slow = [0, 1, 2].filter((index) => index !== quick);
      await bench.write(1, { a: 9 });
      await bench.write(3, { a: 9 }, [quick]);
      await bench.write(4, { a: 1 }, [quick], 1_000);
      for (const [second, a] of [
        [2, 1],
        [3, 9],
        [4, 1],
      ])
        await bench.write(second, { a }, slow);
      expect(await traces(bench)).toEqual({
        counted: ['OK', 'CRITICAL'],
        givenUp: ['CRITICAL', 'OK'].map((level) => `${level}: a newer level reached the handler first`),
      });
      expect(bench.toldAt()).toEqual(['a=CRITICAL@1', 'a=OK@4']);
    },
  );

  test("leaves no trace if it is only a slow member's copy, with a time of its own", async () => {
    const bench = await TaskBench.open(3, { t: threshold });
    for (const [offset, to] of [
      [1, [0]],
      [0, [1]],
      [2, [2]],
    ])
      for (const [at, a] of [9, 1, 9, 1].entries()) await bench.write(10 * at + offset, { a }, to);
    expect(await traces(bench)).toEqual({ counted: [], givenUp: [] });
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=CRITICAL', 'a=OK']);
  });
});

test('a point from before the first data pages if all members get it late, even with a newer one right behind', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  await bench.write(20, { a: 1 });
  await bench.write(19, { a: 9 }, undefined, 0);
  await bench.write(21, { a: 1 }, undefined, 5_000);
  expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
});

test.for([
  ['a burst that waited in a buffer while the barrier came', 55, ['a=CRITICAL', 'a=OK']],
  ['no points from before the last one', -30, []],
])('a window behind an idle barrier counts %s', async ([, second, told]) => {
  const counting = `|barrier().idle(1m)|window().period(5m).every(1m).align()|count('v')`;
  const bench = await TaskBench.open(1, { t: `${from}${counting}|alert().crit(lambda: "count" > 10)${byHost}` });
  const start = bench.cluster.wallSeconds;
  bench.cluster.write(`m,h=a v=1 ${start}`);
  await bench.wait(63_000);

  bench.cluster.write(Array.from({ length: 15 }, (_, at) => `m,h=a,n=${at} v=1 ${start + second}`).join('\n'));
  await bench.wait(480_000);
  expect(bench.told()).toEqual(told);
});
