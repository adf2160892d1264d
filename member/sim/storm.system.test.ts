/** Work costs time here, so that a long queue can make its owner slow to answer (rule D18). */
import { expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const count = 400;
const all = (value: number) => Object.fromEntries(Array.from({ length: count }, (_, host) => [`h${host}`, value]));

/** The first owner needs about eight delays for the queue. */
async function storm(entryMs: number) {
  const bench = await TaskBench.open(3, { t: `${from}|alert().crit(lambda: "v" > 5)${byHost}` });
  await bench.wait(12_000);
  bench.cluster.world.chargeForWork({ requestMs: 20, entryMs });
  await bench.write(0, all(9), undefined, 500);
  await bench.write(1, all(1), undefined, 0);
  return { bench, cluster: bench.cluster, first: bench.cluster.ranked('alerts')[0] };
}

test('an owner that is busy sending keeps its turn, and nothing comes twice', async () => {
  const { bench, cluster, first } = await storm(0.5);
  await bench.wait(40_000);
  expect([bench.told().length, new Set(bench.told()).size]).toEqual([2 * count, 2 * count]);
  expect(new Set(cluster.deliveries.map(({ member }) => member))).toEqual(new Set([`m${first}`]));
});

test.for(['crashes', 'freezes', 'is refused', 'gets no answer'])(
  'an owner that %s in a storm is replaced soon',
  async (how) => {
    const { bench, cluster, first } = await storm(0.05);
    await bench.wait(8_000);
    const [{ world }, member] = [cluster, `m${first}`];
    if (how === 'crashes') cluster.crash(first);
    else if (how === 'freezes') cluster.process(first).freeze();
    else world.receiver.faults.add({ mode: how === 'is refused' ? 'status-403' : 'hang', member, handler: null });
    expect(await world.run(5_000, () => cluster.deliveries.at(-1).member !== member)).toBe(true);
    await bench.wait(40_000);
    expect(new Set(bench.told()).size).toBe(2 * count);
  },
);
