/** Telegraf's points may reach the members half a minute apart (rules D33 and D49). */
import { expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const windowed = `${from}|window().period(20s).every(1s).align()|count('v')|alert().crit(lambda: FALSE)${byHost}`;

async function openFed(scripts = { t: windowed }) {
  const bench = await TaskBench.open(2, scripts);
  bench.isTelegraf = true;
  await bench.feed(40, { a: 1 });
  return bench;
}

const hasGap = ({ cluster }, member) =>
  cluster
    .member(member)
    .warnings()
    .some(({ code }) => code === 'data-gap');

test("a pause in Telegraf's writes becomes a gap only after half a minute", async () => {
  const bench = await openFed();

  await bench.feed(30, { a: 1 }, [1]);
  expect([hasGap(bench, 0), bench.cluster.member(0).tasks.warmUpWarnings()]).toEqual([false, []]);

  await bench.feed(15, { a: 1 }, [1]);
  expect(hasGap(bench, 0)).toBe(true);
});

test.for([
  [100, true],
  [125, false],
])('%i s after another writer, a short pause is a gap: %s', async ([seconds, isGap]) => {
  const bench = await openFed();
  bench.cluster.write(`other v=1 ${bench.cluster.wallSeconds}`);
  await bench.feed(seconds, { a: 1 });

  await bench.feed(6, { a: 1 }, [1]);
  expect(hasGap(bench, 0)).toBe(isGap);
});

test('a restarted member is warm at once, and ready after its second copy', async () => {
  const bench = await openFed();
  await bench.restart();
  const { tasks } = bench.cluster.member(0);

  await bench.feed(3, { a: 1 });
  expect(tasks.warmAtMs('t')).toBeNull();

  await bench.feed(25, { a: 1 });
  expect(tasks.notReadyReasons()).toEqual([expect.stringContaining('is copying')]);

  await bench.feed(3, { a: 1 });
  expect(tasks.notReadyReasons()).toEqual([]);
});

test('a restarted member settles two minutes after its start, although it is ready sooner', async () => {
  const bench = await openFed({ t: windowed, plain: `${from}|alert().crit(lambda: FALSE)${byHost}` });
  await bench.restart();
  const { tasks } = bench.cluster.member(0);

  await bench.feed(115, { a: 1 });
  expect(tasks.notReadyReasons()).toEqual([]);
  expect(tasks.settlesInMs('t')).toBeGreaterThan(0);
  expect(tasks.settlesInMs('plain')).toBe(0);

  await bench.feed(5, { a: 1 });
  expect(tasks.settlesInMs('t')).toBe(0);
});

test('a pause in the writes does not begin that wait again', async () => {
  const bench = await openFed();
  await bench.feed(90, { a: 1 });
  await bench.feed(15, { a: 1 }, [1]);
  expect(bench.cluster.member(0).tasks.settlesInMs('t')).toBe(0);
});

test('a member that gets its points through InfluxDB need not settle', async () => {
  const bench = await TaskBench.open(2, { t: windowed });
  await bench.feed(5, { a: 1 });
  expect(bench.cluster.member(0).tasks.settlesInMs('t')).toBe(0);
});

test('a task that is rolled out member by member keeps no member unready until its second copy', async () => {
  const bench = await openFed({ other: windowed });
  bench.cluster.define('t', windowed, [1]);
  await bench.feed(25, { a: 1 });

  bench.cluster.define('t', windowed, [0]);
  await bench.feed(2, { a: 1 });
  expect(bench.cluster.member(0).tasks.notReadyReasons()).toEqual([]);
});
