/** What a rule that compares with the past says after it has missed data, if no member can give it a copy (rule D32). */
import { expect, test } from 'vitest';
import { namedSummary } from '../health/warnings/warning.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const relative = (above = '', shift = '30s'): string => `var data = ${from}${above}
data|shift(${shift})|join(data).as('past', 'now').fill(0.0)|alert().crit(lambda: abs("now.v" - "past.v") > 5.0)${byHost}`;

/** A first run fills the past with zeros, as the original does. */
const firstRun = ['a=CRITICAL', 'a=OK'];

async function settled(members: number): Promise<TaskBench> {
  const bench = await TaskBench.open(members, { t: relative() });
  await bench.feed(40, { a: 20 });
  expect(bench.told()).toEqual(firstRun);
  return bench;
}

test.each([[[0]], [[0, 1, 2]]])(
  'after members %j have all restarted, the missed past is not filled',
  async (members) => {
    const bench = await settled(members.length);
    for (const member of members) bench.cluster.stop(member);
    for (const member of members) await bench.cluster.start(member);
    await bench.feed(10, { a: 20 });

    const { tasks } = bench.cluster.member(0);
    expect(tasks.notReadyReasons()).toEqual([]);
    expect(tasks.warmUpWarnings().map(namedSummary).join()).toMatch(/^1 task is warming up: t \(until .* UTC\)$/);

    await bench.feed(25, { a: 20 });
    expect(bench.told()).toEqual(firstRun);
    expect(tasks.warmUpWarnings()).toEqual([]);

    await bench.feed(2, { a: 50 });
    await bench.feed(2, { a: 20 });
    expect(bench.told()).toEqual([...firstRun, 'a=CRITICAL', 'a=OK']);
  },
);

test('refused points are filled on neither side, and rows with two real sides are warm', async () => {
  const bench = await settled(1);
  await bench.wait(5_000);
  bench.cluster.member(0).tasks.dataRefused('db', 'rp');
  await bench.feed(10, { a: 20 });
  await bench.feed(1, { a: 50 });
  await bench.feed(25, { a: 20 });
  expect(bench.told()).toEqual([...firstRun, 'a=CRITICAL', 'a=OK']);
});

test('points that a host has really left out are still filled after a restart', async () => {
  const bench = await settled(1);
  await bench.restart();
  await bench.feed(5, { a: 20 });
  await bench.wait(3_000);
  await bench.feed(35, { a: 20 });
  expect(bench.told()).toEqual([...firstRun, 'a=CRITICAL', 'a=OK']);
});

test('a cold mean is still cold when it returns from a long shift', async () => {
  const bench = await TaskBench.open(1, {
    t: relative(`|window().period(10m).every(1m).align()|mean('v').as('v')`, '1h'),
  });
  const feed = async (first: number, end: number): Promise<void> => {
    for (let minute = first; minute < end; minute++) await bench.write(60 * minute, { a: 20 }, undefined, 60_000);
  };

  await feed(0, 5);
  await bench.restart();
  await feed(5, 73);
  expect(bench.told()).toEqual(['a=CRITICAL']);
  await feed(73, 78);
  expect(bench.told()).toEqual(firstRun);
});

test.each(['stop', 'crash'] as const)('changeDetect invents no change after a %s', async (how) => {
  const script = `${from}|changeDetect('v')|alert().id('{{ index .Tags "h" }}').info(lambda: TRUE).topic('alerts')`;
  const bench = await TaskBench.open(1, { t: script });
  await bench.feed(3, { same: 1, changed: 1 });
  await bench.restart(0, how);
  await bench.feed(3, { same: 1, changed: 2, fresh: 1 });
  expect(bench.told().slice(2).sort()).toEqual(['changed=INFO', 'fresh=INFO']);
});
