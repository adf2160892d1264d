import { expect, test } from 'vitest';
import { ok } from '../../../member/base/errors/result.ts';
import { SubscriptionCheck } from './subscription-check.ts';

/** An InfluxDB with the databases a, b and c. The subscriptions are on a. */
const influx =
  (names, statistics = []) =>
  async (statement) => {
    if (statement === 'SHOW DATABASES') return ok([{ values: [['a'], ['b'], ['c']] }]);
    if (statement !== 'SHOW SUBSCRIPTIONS') return ok(statistics);
    const values = names.map((name) => ['r', name, ['http://server:9092']]);
    return ok([{ name: 'a', columns: ['retention_policy', 'name', 'destinations'], values }]);
  };

test.for([
  ['b', ['b.r']],
  ['c', []],
  ['a+b', []],
  ['b+c', []],
  ['b+absent', ['b.r']],
  ['a+b b b', ['b.r']],
])('with a subscribed and points arriving for c, tasks that read %s lack %j', async ([tasks, missing]) => {
  const check = new SubscriptionCheck();
  await check.read(influx(['kapacitor-1']));
  const readers = tasks.split(' ').map((task) => task.split('+').map((db) => ({ db, rp: 'r' })));
  const warnings = check.warnings({ ids: ['1'], readers, standsStill: (name) => name !== 'c.r' }, ['1']);
  expect(warnings.flatMap(({ subjects }) => subjects)).toEqual(missing);
});

test.for([
  [['kapacitor-1', 'kapacitor-2'], [undefined]],
  [['kapacitor-1', 'archive'], ['unknown']],
  [['archive'], []],
])('with the subscribers %j, dropped writes have the impacts %j', async ([names, impacts]) => {
  const check = new SubscriptionCheck();
  for (const count of [0, 108]) await check.read(influx(names, [{ columns: ['writeFailures'], values: [[count]] }]));
  const warnings = check.warnings({ ids: ['1'], readers: [] }, ['1', '2']);
  expect(warnings.filter(({ code }) => code === 'subscription-dropping').map(({ impact }) => impact)).toEqual(impacts);
});
