import { expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

test.for([
  ['old', ['a=CRITICAL']],
  ['new', []],
] as const)('the first owner has the %s key, and gets a 400', async ([key, told]) => {
  const bench = await TaskBench.open(3, { t: `${from}|alert().crit(lambda: "v" > 5)${byHost}` });
  const { cluster } = bench;
  const [first] = cluster.ranked('alerts');
  for (const index of [0, 1, 2]) {
    const service = { section: 'pagerduty2', element: '' };
    const setup = {
      tasks: [],
      options: [{ ...service, option: 'routing-key', digest: index === first ? key : 'new' }],
    };
    const serviceOf = () => ({ ...service, overridden: [] });
    cluster.member(index).setups.start({ key: `k${index}`, graceMs: 60_000, own: () => setup, serviceOf });
  }
  await bench.wait(6_000);
  cluster.world.receiver.faults.add({ mode: 'status-400', member: `m${first}`, handler: null });
  await bench.write(0, { a: 9 }, undefined, 10_000);
  expect(bench.told()).toEqual(told);
});
