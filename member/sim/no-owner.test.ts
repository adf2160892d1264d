import { expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

test('an alert that reaches no owner is listed and warned of, until an owner returns and sends it', async () => {
  const bench = await TaskBench.open(3, { t: `${from}|alert().crit(lambda: "v" > 5)${byHost}` }, { redundancy: 2 });
  const { cluster } = bench;
  const [first, second, other] = cluster.ranked('alerts');
  const firing = () => cluster.member(other).topics.firing();
  const warnings = () => warningTexts(cluster.member(other).warnings()).join();
  cluster.crash(first);
  cluster.crash(second);
  await bench.feed(3, { a: 9 });
  expect(firing()).toMatchObject([{ id: 'a', level: 'CRITICAL', delivery: 'waiting', 'no-owner': true }]);
  expect(warnings()).toContain('no owner of topic "alerts" answers');

  await cluster.start(first);
  await bench.feed(10, { a: 9 });
  expect(bench.told()).toEqual(['a=CRITICAL']);
  expect(firing().map((alert) => [alert.delivery, alert['no-owner']])).toEqual([['delivered', undefined]]);
  expect(warnings()).not.toContain('no owner');
});
