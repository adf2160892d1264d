import { expect, test } from 'vitest';
import { outlookOf } from '../../electron/contract/verdict/failover-outlook.ts';
import { ask, build, drawCluster, judgeFailover, startReporting } from './failover-judge.ts';

test('the judge notices an answer that overlooks single hosts', async () => {
  const withoutGroups = ([name, duties]) => [
    name,
    { ...duties, tasks: duties.tasks.map((one) => ({ ...one, groups: [] })) },
  ];
  const blind = (member, cluster, all) => outlookOf(member, cluster, new Map([...all].map(withoutGroups)));
  const seed = 13;
  expect((await judgeFailover(seed, blind)).untrue).toEqual([expect.stringContaining('it was called safe, and lost')]);
  expect((await judgeFailover(seed)).untrue).toEqual([]);
});

test('after a restart, the next member may stop only two minutes later if Telegraf writes to them', async () => {
  const healthySeed = 4;
  const drawn = drawCluster(healthySeed);
  const cluster = await build(healthySeed, drawn, '|window().period(5s).every(1s).align()');
  const feed = async (seconds: number) => {
    for (let second = 0; second < seconds; second++) {
      cluster.writeAsTelegraf(`m,h=a v=0 ${cluster.wallSeconds}`);
      await cluster.world.run(1_000);
    }
  };
  await feed(125);
  expect(ask(cluster, 1).answer).toBe('safe');

  cluster.stop(0);
  await cluster.start(0);
  startReporting(cluster, 0, drawn.members[0]);
  await feed(60);
  expect(ask(cluster, 1)).toMatchObject({ answer: 'unsafe', losses: [expect.stringContaining('Wait another')] });
  expect(ask(cluster, 0).answer).toBe('safe');

  await feed(60);
  expect(ask(cluster, 1).answer).toBe('safe');
});
