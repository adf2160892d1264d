/** Members have names, get a new IP address with each start, and DNS gives the old one for 30 s (rules D2, D37). */
import { describe, expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { isolate, silenceFor } from './silence-run.ts';
import { delayPerMemberMs } from './task-cluster.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const open = () => TaskBench.open(3, { t: `${from}|alert().crit(lambda: "v" > 5)${byHost}` }, { dnsCacheMs: 30_000 });
const sizes = ({ cluster }: TaskBench) => [0, 1, 2].map((index) => cluster.member(index).clusterView().members.length);

/** The third member loses its volume. Its successor can't be called, or is cut off, and begins to take data. */
async function replaced(bench: TaskBench, how: 'waiting' | 'alone') {
  const { cluster } = bench;
  cluster.crash(2);
  const fresh = cluster.installSeeker(2, []);
  if (how === 'waiting') cluster.world.hangRpc(fresh);
  else isolate(cluster, 2);
  await bench.wait(17_000);
  return () => (how === 'waiting' ? cluster.world.hangRpc(fresh, false) : cluster.world.network.healAll());
}

test('a rolling restart doubles nothing, and delays nothing by more than one delay', async () => {
  const bench = await open();
  const { cluster } = bench;
  const raised = new Map<string, number>();
  for (const index of [2, 1, 0]) {
    await bench.restart(index);
    for (let count = 0; count < 4; count++) {
      raised.set(`h${raised.size}`, cluster.world.nowMs);
      await bench.feed(1, Object.fromEntries([...raised.keys()].map((host) => [host, 9])));
    }
  }
  await bench.wait(60_000);
  expect(bench.told()).toEqual([...raised.keys()].map((host) => `${host}=CRITICAL`));
  for (const { event, atMs } of cluster.deliveries) expect(atMs - raised.get(event.id)).toBeLessThan(delayPerMemberMs);
});

test('the writes that were waiting for a pod page nobody again, in whatever order they come', async () => {
  const bench = await open();
  await bench.write(1, { a: 1 });
  await bench.restart(2);
  for (const second of [2, 3, 4, 5]) await bench.write(second, { a: second < 4 ? 9 : 1 }, [0, 1], 1_000);
  for (const second of [5, 2, 4, 3]) await bench.write(second, { a: second < 4 ? 9 : 1 }, [2], 50);
  for (const second of [6, 7, 8, 9]) await bench.write(second, { a: 1 }, undefined, 2_000);
  expect(bench.toldAt()).toEqual(['a=CRITICAL@2', 'a=OK@4']);
});

test('members that have all moved at once find each other when DNS does', async () => {
  const bench = await open();
  for (const index of [0, 1, 2]) bench.cluster.crash(index);
  for (const index of [0, 1, 2]) await bench.cluster.start(index);
  await bench.wait(45_000);
  await bench.feed(5, { a: 9 });
  expect(bench.told()).toEqual(['a=CRITICAL']);
});

test('a member with a new volume joins before DNS knows it', async () => {
  const bench = await open();
  bench.cluster.crash(2);
  bench.cluster.installSeeker(2, []);
  await bench.wait(3_000);
  expect(bench.cluster.member(2).notReadyReasons()).toEqual([]);
  await bench.wait(15_000);
  expect(sizes(bench)).toEqual([3, 3, 3]);
});

describe('a newcomer whose cluster answers', () => {
  test('sends nothing, and has no warning', async () => {
    const bench = await open();
    const heal = await replaced(bench, 'waiting');
    await bench.feed(5, { a: 9, b: 9 });
    await bench.feed(60, { a: 1, b: 9 });
    expect(bench.cluster.member(2).warnings()).toEqual([]);
    heal();
    await bench.feed(20, { a: 1, b: 9 });
    expect([bench.told(), sizes(bench)]).toEqual([
      ['a=CRITICAL', 'b=CRITICAL', 'a=OK'],
      [3, 3, 3],
    ]);
  });

  test('keeps an alert that only it has, and sends it alone after two minutes', async () => {
    const bench = await open();
    await replaced(bench, 'waiting');
    await bench.feed(1, { a: 9 }, [2]);
    await bench.wait(95_000);
    expect(bench.told()).toEqual([]);
    await bench.wait(15_000);
    expect(bench.told()).toEqual(['a=CRITICAL']);
    expect(warningTexts(bench.cluster.member(2).warnings())).toEqual([
      expect.stringContaining('sends its alerts alone'),
    ]);
  });
});

describe('what a newcomer has sent alone', () => {
  test.for([false, true])('ends if the cluster has a newer recovery (restart after the join: %s)', async (restarts) => {
    const bench = await open();
    const { cluster } = bench;
    const heal = await replaced(bench, 'alone');
    await bench.write(1, { a: 9 }, [0, 1], 5_000);
    await bench.write(2, { a: 1 }, [0, 1], 5_000);
    await bench.write(1, { a: 9 }, [2]);
    heal();
    await cluster.world.run(20_000, () => cluster.member(2).clusterView().state === 'initialized');
    await bench.wait(100);
    if (restarts) await bench.restart(2);
    await bench.wait(20_000);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=CRITICAL', 'a=OK']);
  });

  test.for([false, true])('gets no OK before newer data shows the recovery (silenced: %s)', async (isSilenced) => {
    const bench = await open();
    const { cluster } = bench;
    const heal = await replaced(bench, 'alone');
    await bench.write(1, { a: 9 }, [0, 1], 5_000);
    await bench.write(2, { a: 1 }, [0, 1], 5_000);
    const silence = silenceFor(cluster, { id: 'a' }, 600);
    if (isSilenced) await cluster.finish(cluster.member(0).silences.add(silence, { login: '', author: 'ada' }));
    await bench.write(3, { a: 9 }, [2]);
    heal();
    await bench.wait(30_000);
    expect(bench.told().slice(2)).toEqual(['a=CRITICAL', 'a=CRITICAL']);
    await bench.write(4, { a: 1 }, undefined, 10_000);
    expect(bench.told().slice(4)).toEqual(['a=OK']);
  });

  test('does not leave the receiver on OK while the cluster has the fault', async () => {
    const bench = await open();
    const heal = await replaced(bench, 'alone');
    await bench.write(1, { a: 9 }, undefined, 5_000);
    await bench.write(2, { a: 1 }, [0, 1], 5_000);
    await bench.write(3, { a: 9 }, [0, 1], 5_000);
    await bench.write(2, { a: 1 }, [2]);
    heal();
    await bench.wait(20_000);
    expect(bench.told().slice(-2)).toEqual(['a=OK', 'a=CRITICAL']);
  });
});

test('a removed member is not ready and sends nothing, until its old cluster is gone', async () => {
  const bench = await open();
  const { cluster } = bench;
  (await replaced(bench, 'waiting'))();
  await bench.feed(20, { a: 9 });
  await cluster.finish(cluster.member(0).removeMember(cluster.member(2).memberId));
  await bench.restart(2);
  await cluster.finish(
    cluster.member(2).handlers.create({ topic: 'alerts', id: 'post', kind: 'post', options: null, match: '' }),
  );
  await bench.feed(200, { a: 1, b: 9 });
  expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'b=CRITICAL']);
  expect(cluster.member(2).notReadyReasons()).toEqual(['this member was removed from its cluster']);
  for (const index of [0, 1]) cluster.crash(index);
  await bench.wait(20_000);
  expect([bench.told().slice(3), cluster.member(2).notReadyReasons()]).toEqual([['b=CRITICAL'], []]);
});
