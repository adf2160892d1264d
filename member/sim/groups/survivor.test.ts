import { expect, test } from 'vitest';
import { byHost, from, TaskBench } from '../testing/task-bench.ts';

test('after all members were lost, the one that starts again ends a group', async () => {
  const bench = await TaskBench.open(3, {
    t: `${from}|alert().crit(lambda: "v" > 5)${byHost.replace("'alerts'", "'hosts'")}`,
  });
  const { cluster } = bench;
  const options = { topic: 'alerts', wait: '1s', interval: '1s' };
  await cluster.finish(
    cluster.member(0).handlers.create({ topic: 'hosts', id: 'g', kind: 'group', options, match: '' }),
  );
  await bench.feed(5, { a: 9 });
  for (const index of [0, 1, 2]) cluster.crash(index);
  await cluster.start(2);
  await bench.feed(20, { a: 9 });
  await bench.feed(40, { a: 1 });
  expect(bench.told()).toEqual(['hosts:g=CRITICAL', 'hosts:g=OK']);
});
