/** The history with members that lag, and with machines that are replaced (rule D42). */
import { expect, test } from 'vitest';
import { historyPages } from './read-history.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const threshold = `${from}|alert().crit(lambda: "v" > 5)${byHost}`;
const hosts = (name: string, count: number, value: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, host) => [`${name}${host}`, value]));

async function entries({ cluster }: TaskBench, index = 0): Promise<string[]> {
  return (await historyPages(cluster, index)).flatMap((page) => page.entries.map(({ id, level }) => `${id}=${level}`));
}

test('while the receiver is down, each change is on one page, although the members date it differently', async () => {
  const bench = await TaskBench.open(2, { t: threshold });
  const { cluster } = bench;
  cluster.world.receiver.faults.add({ mode: 'down', member: null, handler: null });
  cluster.process(1).jumpWallClock(1_500);
  for (const [second, value] of [9, 1].entries())
    for (const index of [0, 1]) await bench.write(second, hosts('h', 150, value), [index], 300);
  await bench.wait(5_000);
  const all = await entries(bench);
  expect([all.length, new Set(all).size]).toEqual([300, 300]);
});
