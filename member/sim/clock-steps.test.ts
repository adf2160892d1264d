import { describe, expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

describe.for([1, 3])('with %i members', (count) => {
  test.for([-3_600, -30, -3, 30, 3_600])(
    'a clock step of %i s pages for no live host, and hides no dead one',
    async (step) => {
      const bench = await TaskBench.open(count, { t: `${from}|deadman(1.0, 3s)${byHost}` });
      await bench.feed(12, { a: 1, b: 1 });
      bench.cluster.process(count - 1).jumpWallClock(1000 * step);
      await bench.feed(12, { a: 1, b: 1 });
      expect(bench.told()).toEqual([]);
      await bench.feed(12, { a: 1 });
      await bench.feed(12, { a: 1, b: 1 });
      expect(bench.told()).toEqual(['b=CRITICAL', 'b=OK']);
    },
  );
});

test('an aligned query goes on after the clock was set back', async () => {
  const query = `batch|query('SELECT v FROM "db"."rp".m').period(2s).every(2s).align()|alert()`;
  const bench = await TaskBench.open(1, { t: query });
  let count = 0;
  bench.cluster.answerQuery = () => (count++, '{"results":[{}]}');
  await bench.wait(5_000);
  bench.cluster.process(0).jumpWallClock(-3_600_000);
  count = 0;
  await bench.wait(20_000);
  expect(count).toBeGreaterThanOrEqual(9);
});

test.for([`every(2s).align()`, `cron('*/2 * * * * * *')`])(
  'a query with %s waits for the time of the cluster, if its member starts with a wrong clock',
  async (schedule) => {
    const bench = await TaskBench.open(3, {});
    const { cluster } = bench;
    cluster.stop(2);
    cluster.define('t', `batch|query('SELECT v FROM "db"."rp".m').period(2s).${schedule}|alert()`, [2]);
    const aheadSeconds: number[] = [];
    cluster.answerQuery = (statement) => {
      aheadSeconds.push(Date.parse(/time < '(.+?)'/.exec(statement)[1]) / 1000 - cluster.wallSeconds);
      return '{"results":[{}]}';
    };
    await bench.wait(2_000);
    cluster.process(2).jumpWallClock(3_600_000);
    await cluster.start(2);
    await bench.wait(8_000);
    expect(aheadSeconds).toEqual([0, 0, 0, 0]);
  },
);
