/** An edit keeps the state of the nodes that it doesn't concern (rule D32). */
import { expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const hourly = `|window().period(1h).every(1m)`;
const rule = (above: string, limit: number): string =>
  `${from}${above}|mean('v')|alert().crit(lambda: "mean" > ${limit})${byHost}`;

async function feed(bench: TaskBench, first: number, count: number, value = 85): Promise<void> {
  for (let minute = first; minute < first + count; minute++)
    await bench.write(60 * (minute - 300), { a: value }, undefined, 50);
}

async function paging(above: string, members = 1, minutes = 70): Promise<TaskBench> {
  const bench = await TaskBench.open(members, { t: rule(above, 80) });
  await feed(bench, 70 - minutes, minutes);
  return bench;
}

test.each([
  ['an hourly window', hourly, 1, 70],
  ['an hourly window in a cluster', hourly, 3, 70],
  ['a window that has not filled since the task was made', hourly, 1, 5],
  ['a counted window', '|window().periodCount(60).everyCount(1)', 1, 70],
  ['two windows in a row', `|window().period(2m).every(1m)|max('v').as('v')${hourly}`, 1, 70],
])('a raised limit ends the alert with the next result of %s', async (_, above, members, minutes) => {
  const bench = await paging(above, members, minutes);
  for (const limit of [81, 95]) bench.cluster.define('t', rule(above, limit));
  await feed(bench, 70, 2);
  expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  expect(bench.cluster.member(0).tasks.warmUpWarnings()).toEqual([]);
});

test('after an edit, the results are those of a task that was left alone', async () => {
  const [edited, alone] = [await paging(hourly), await paging(hourly)];
  edited.cluster.define('t', `${rule(hourly, 80)}.details('see the wiki')`);
  for (const bench of [edited, alone]) await feed(bench, 70, 20, 50);
  expect(alone.told()).toEqual(['a=CRITICAL', 'a=OK']);
  expect(edited.toldAt()).toEqual(alone.toldAt());
});

test.each([
  ['the period', hourly, hourly.replace('1h', '50m')],
  ['a filter', hourly, `|where(lambda: "v" > 0)${hourly}`],
  ['a default', `|default().field('v', 1.0)${hourly}`, `|default().field('v', 2.0)${hourly}`],
  [
    'a percentile',
    ...['90.0', '99.0'].map((p) => `|window().period(2m).every(1m)|percentile('v', ${p}).as('v')${hourly}`),
  ],
])('a window warms up after an edit of %s', async (_, before, after) => {
  const bench = await paging(before);
  bench.cluster.define('t', rule(after, 95));
  await feed(bench, 70, 20);
  expect(bench.told()).toEqual(['a=CRITICAL']);
});

test.each([
  [9_000, 95, ['a=CRITICAL', 'a=OK']],
  [11_000, 95, ['a=CRITICAL']],
  [0, 80, ['a=CRITICAL']],
])('a task that is off for %i ms, and returns with the limit %i, tells %j', async (offMs, limit, told) => {
  const bench = await paging(hourly);
  bench.cluster.tasks(0).runner.stop('t');
  await bench.wait(offMs);
  bench.cluster.define('t', rule(hourly, limit));
  await feed(bench, 70, 20, 0);
  expect(bench.told()).toEqual(told);
});

test('an edit does not end the warm-up after a restart', async () => {
  const bench = await paging(hourly);
  await bench.restart();
  await feed(bench, 70, 30);
  bench.cluster.define('t', rule(hourly, 95));
  await feed(bench, 100, 29);
  expect(bench.told()).toEqual(['a=CRITICAL']);
  await feed(bench, 129, 3);
  expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
});

test('a barrier deletes a kept group that never reports again', async () => {
  const above = `|barrier().idle(30s).delete(TRUE)${hourly}`;
  const bench = await TaskBench.open(1, { t: rule(above, 90) });
  await feed(bench, 0, 3);
  bench.cluster.define('t', rule(above, 95));
  const groups = () =>
    bench.cluster
      .tasks(0)
      .runner.stats('t')
      ?.nodes.find(({ kind }) => kind === 'window')?.values['working_cardinality'];
  expect(groups()).toBe(1);
  await bench.wait(31_000);
  expect(groups()).toBe(0);
});

/** Each value that the alert gets after the task was saved again with this limit, or was left alone. */
async function valuesAfterSave(nodes: string, limit: number | null): Promise<string[]> {
  const script = (least: number): string => `var data = ${from}
data${nodes}|alert().info(lambda: 9 > ${least}).message('{{ .Fields }}').topic('alerts')`;
  const bench = await TaskBench.open(1, { t: script(0) });

  for (let minute = 0; minute < 20; minute++) {
    if (minute === 10) bench.cluster.computed.length = 0;
    if (minute === 10 && limit !== null) bench.cluster.define('t', script(limit));
    await feed(bench, minute, 1, minute ** 2);
  }
  return bench.cluster.computed.map(({ message }) => message);
}

test.each([
  `|shift(5m)|join(data).as('a', 'b')`,
  `|shift(5m)|join(data).as('a', 'b').fill(0.0)|movingAverage('b.v', 3)`,
  `|eval(lambda: sigma("v"), lambda: count()).as('s', 'c')`,
  `|cumulativeSum('v').as('v')${hourly}|mean('v')`,
  `|derivative('v')`,
  `|difference('v')|elapsed('difference', 1s)`,
  `|sample(3)`,
])('an edit keeps the state of %s, and a reload resets it', async (nodes) => {
  const undisturbed = await valuesAfterSave(nodes, null);
  expect(await valuesAfterSave(nodes, 1)).toEqual(undisturbed);
  expect(await valuesAfterSave(nodes, 0)).not.toEqual(undisturbed);
});
