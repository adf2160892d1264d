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

async function withHistory(settings = {}): Promise<TaskBench> {
  const bench = await TaskBench.open(3, { t: threshold }, settings);
  for (const [second, value] of [9, 1].entries()) await bench.write(second, hosts('h', 200, value), undefined, 4_000);
  return bench;
}

test('the history is whole after all machines were replaced', async () => {
  const bench = await withHistory();
  const before = await entries(bench);
  for (const index of [0, 1, 2]) {
    await bench.cluster.replace(index);
    await bench.wait(2_000);
  }
  await bench.restart(0);
  expect(before).toHaveLength(400);
  expect(await entries(bench)).toEqual(before);
  expect((await historyPages(bench.cluster, 0))[0]['complete-from']).toBeUndefined();
  expect(bench.cluster.member(0).topics.firing()).toEqual([]);
});

/** The second member is gone, and the third is a new one that has only just joined. */
async function withOneCopy() {
  const bench = await withHistory();
  const { cluster } = bench;
  for (const index of [1, 2]) {
    const { memberId } = cluster.member(index);
    cluster.crash(index);
    await cluster.finish(cluster.member(0).removeMember(memberId));
  }
  cluster.install(2);
  cluster.world.network.quality = { ...cluster.world.network.quality, minLatencyMs: 100 };
  await cluster.finish(cluster.member(0).addMember(`${cluster.host(2)}:9091`));
  let removal;
  const remove = async (id: string) => {
    cluster.world.track(cluster.member(2).removeMember(id), (result) => (removal = result));
    await cluster.world.run(30_000, () => removal !== undefined);
    return removal;
  };
  return { bench, cluster, remove, last: cluster.member(0).memberId };
}

test('removing the last member that has the history waits for the copy', async () => {
  const { bench, remove, last } = await withOneCopy();
  expect(await remove(last)).toMatchObject({ ok: true, value: { historyFrom: null } });
  expect(await entries(bench, 2)).toHaveLength(400);
});

test('if that member is lost first, the removal and every search say from when the history is complete', async () => {
  const { cluster, remove, last } = await withOneCopy();
  cluster.crash(0);
  const { historyFrom } = (await remove(last)).value;
  expect(Date.parse(historyFrom) / 1000).toBeGreaterThan(cluster.wallSeconds - 30);
  expect((await historyPages(cluster, 2))[0]['complete-from']).toBe(historyFrom);
});

test('a copy that does not fit keeps the newest part', async () => {
  const bench = await withHistory({ alertLimits: { historyBytes: 70_000 } });
  await bench.cluster.replace(0);
  await bench.wait(2_000);
  for (const index of [1, 2]) bench.cluster.crash(index);
  await bench.wait(20_000);
  const kept = await entries(bench);
  expect(kept.length).toBeGreaterThan(0);
  expect(kept.length).toBeLessThan(400);
  expect(kept[0]).toMatch(/=OK$/);
});
