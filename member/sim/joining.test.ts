/** A new machine is installed with its scripts, and only then added to the cluster. */
import { expect, test } from 'vitest';
import { silenceFor } from './silence-run.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const threshold = `${from}|alert().crit(lambda: "v" > 5)${byHost}`;
const ada = { login: '', author: 'ada' };

/** Takes the third member out, and starts a new, standalone one in its place. */
async function installed(bench: TaskBench): Promise<void> {
  const { cluster } = bench;
  cluster.crash(2);
  await cluster.finish(cluster.member(0).removeMember(cluster.install(2)));
  cluster.runAlone(2);
}

const add = ({ cluster }: TaskBench) => cluster.finish(cluster.member(0).addMember(`${cluster.host(2)}:9091`));

test('what it has seen alone swallows no silenced page, and makes no delivered alert unknown', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  const { cluster } = bench;
  await cluster.finish(cluster.member(0).silences.add(silenceFor(cluster, { id: 'a' }, 60), ada));
  await bench.wait(200);
  await bench.feed(2, { a: 9, b: 9 });
  await installed(bench);
  await bench.feed(2, { a: 9, b: 9 });
  await add(bench);
  await bench.feed(10, { a: 9, b: 9 });
  await bench.restart(2);
  expect(bench.told()).toEqual(['b=CRITICAL']);
  for (const index of [0, 2])
    expect(
      cluster
        .member(index)
        .topics.firing()
        .find(({ id }) => id === 'b').delivery,
    ).toBe('delivered');
  await bench.feed(60, { a: 9, b: 9 });
  expect(bench.told()).toEqual(['b=CRITICAL', 'a=CRITICAL']);
});

test('the cluster is told of an alert that only the new machine has', async () => {
  const bench = await TaskBench.open(3, {});
  await installed(bench);
  bench.cluster.define('t', threshold, [2]);
  await bench.feed(2, { a: 9, b: 1 });
  await add(bench);
  await bench.feed(10, { a: 9, b: 1 });
  expect(bench.told()).toEqual(['a=CRITICAL']);
});

test('its deadman, which has had no data, pages nobody', async () => {
  const bench = await TaskBench.open(3, { t: `${from}|deadman(0.0, 2s)${byHost}` });
  await bench.feed(6, { a: 1 });
  await installed(bench);
  await bench.feed(10, { a: 1 }, [0, 1]);
  await add(bench);
  await bench.feed(6, { a: 1 }, [0, 1]);
  await bench.feed(10, { a: 1 });
  expect(bench.told().filter((one) => !one.endsWith('=OK'))).toEqual([]);
});

test('it pages for no silenced alert before it has heard of the silences', async () => {
  const bench = await TaskBench.open(3, { t: threshold.replace('.stateChangesOnly()', '') });
  const { cluster } = bench;
  await cluster.finish(cluster.member(0).silences.add(silenceFor(cluster, { id: 'a' }, 600), ada));
  await installed(bench);
  cluster.world.network.quality = { ...cluster.world.network.quality, minLatencyMs: 100 };
  cluster.beginAdding(2, 0);
  for (let second = 0; second < 100; second++) await bench.write(second, { a: 9, b: second < 5 ? 9 : 1 }, [2], 50);
  await bench.wait(10_000);
  expect(bench.told().filter((one) => one.startsWith('a='))).toEqual([]);
});

test('a dead host is still watched after all machines were replaced', async () => {
  const bench = await TaskBench.open(3, { t: `${from}|deadman(0.0, 2s)${byHost}` });
  const { cluster } = bench;
  await bench.feed(6, { a: 1, b: 1, c: 1 });
  await cluster.finish(cluster.member(0).silences.add(silenceFor(cluster, { id: 'b' }, 80), ada));
  for (const index of [0, 1, 2]) {
    await bench.feed(8, { a: 1 });
    await cluster.replace(index);
  }
  bench.shown();
  await bench.feed(70, { a: 1 });
  expect(bench.shown()).toEqual(['b=CRITICAL', 'c=CRITICAL']);
  expect(bench.told()).toEqual(['c=CRITICAL', 'b=CRITICAL']);
});

test('a deadman that is deleted and defined again, member by member, forgets its hosts', async () => {
  const script = `${from}|deadman(0.0, 2s)${byHost}`;
  const bench = await TaskBench.open(3, { t: script });
  await bench.feed(6, { a: 1, b: 1 });
  for (const index of [0, 1, 2]) {
    bench.cluster.tasks(index).delete('t');
    bench.cluster.define('t', script, [index]);
    await bench.write(0, { a: 1 }, undefined, 100);
  }
  await bench.feed(20, { a: 1 });
  expect(bench.told()).toEqual([]);
});
