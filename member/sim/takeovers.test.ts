/** A running task takes over the alert of one that has stopped (rule D35). */
import { describe, expect, test } from 'vitest';
import { nobody } from '../alerts/model/notes.ts';
import { runRenames } from './rename-run.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const script = `${from}|alert().crit(lambda: "v" > 5)${byHost}`;

async function renamedWhileFiring(count: number) {
  const bench = await TaskBench.open(count, { old: script });
  await bench.feed(2, { a: 9 });

  bench.cluster.define('new', script);
  bench.cluster.delete('old');
  await bench.feed(6, { a: 9 });
  return bench;
}

const tasksOf = (bench: TaskBench) =>
  bench.cluster
    .member(0)
    .topics.firing()
    .map(({ task }) => task);

async function clear(bench: TaskBench, reason?: string) {
  bench.cluster.world.track(bench.cluster.member(0).topics.clear('alerts', 'a', nobody, reason), () => undefined);
  await bench.feed(4, { a: 9 });
}

describe.for([1, 3])('with %i members', (count) => {
  test('a renamed task takes its alert over without a page, and raises it again after a clear', async () => {
    const bench = await renamedWhileFiring(count);
    expect([tasksOf(bench), bench.shown(), bench.told()]).toEqual([['new'], ['a=CRITICAL'], ['a=CRITICAL']]);

    await clear(bench);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=CRITICAL']);
  });

  test("after a rename in which both tasks have run, the first look at Firing doesn't list the old one", async () => {
    const bench = await TaskBench.open(count, { old: script }, { sharing: [] });
    await bench.feed(2, { a: 9 });
    bench.cluster.define('new', script);
    await bench.feed(3, { a: 9 });
    bench.cluster.delete('old');
    await bench.feed(8, { a: 9 });
    await bench.feed(2, { a: 1 });

    expect([tasksOf(bench), bench.told()]).toEqual([[], ['a=CRITICAL', 'a=OK']]);
  });

  test('a task takes nothing over while its own data shows another level', async () => {
    const bench = await TaskBench.open(count, { old: script });
    await bench.feed(2, { a: 9 });

    bench.cluster.define('new', script);
    bench.cluster.delete('old');
    await bench.feed(6, { b: 1 });
    expect(tasksOf(bench)).toEqual(['old']);
  });

  test('the OK of a clear gives its reason, and says that the fault may last', async () => {
    const bench = await renamedWhileFiring(count);
    await clear(bench, 'the rule old was renamed to new');

    expect(bench.cluster.deliveries[1].event.message).toBe(
      'a is OK: it was cleared by hand, because the rule old was renamed to new. The fault may last.',
    );
  });
});

test.for([4, 18, 29])('with seed %i, a rename during a fault loses no page', async (seed) => {
  const { violations, deliveries } = await runRenames(seed);
  expect(violations).toEqual([]);
  expect(deliveries).toBeGreaterThanOrEqual(8);
});
