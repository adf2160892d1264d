/** Healthy groups share pages in the store, and an event's group has a row of its own until the next save (rule D32). */
import { expect, test } from 'vitest';
import { joinKey } from '../alerts/model/event-key.ts';
import { memoryTable } from '../tasks/task-memories.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const script = `${from}|stateDuration(lambda: "v" > 0).as('for')|alert().crit(lambda: "for" >= 100.0)${byHost}`;
const hosts = Array.from({ length: 150 }, (_, index) => `h${index}`);
const valuesOf = (names, value) => Object.fromEntries(names.map((name) => [name, value]));

const storedRows = ({ cluster }) => cluster.stored(0, memoryTable).filter(({ key }) => key.startsWith('0'));
const storedKeys = (bench) => storedRows(bench).map(({ key }) => key);

/** The condition has held for all hosts since second 0. */
async function openSaved() {
  const bench = await TaskBench.open(1, { t: script });
  await bench.write(0, valuesOf(hosts, 1), undefined, 12_000);
  return bench;
}

/** Stops the member, changes its rows, and starts it again. A null row is deleted. */
async function restartWith(bench, rows) {
  const { cluster } = bench;
  cluster.stop(0);
  await bench.wait(2_000);

  const table = cluster.table(0, memoryTable);
  for (const [key, row] of Object.entries(rows)) {
    if (row === null) table.delete(joinKey(['t', key]));
    else table.set(joinKey(['t', key]), { task: 't', key, row });
  }
  await cluster.start(0);
}

test('groups share pages, and a restart neither loses nor rewrites them', async () => {
  const bench = await openSaved();
  const before = storedRows(bench);
  expect(storedKeys(bench)).toEqual(['0#0', '0#1', '0#2']);

  await bench.restart(0, 'crash');
  await bench.write(50, valuesOf(hosts.toReversed(), 1), undefined, 12_000);
  expect(storedRows(bench)).toEqual(before);

  await bench.write(100, valuesOf(hosts, 1), undefined, 5_000);
  expect(bench.told()).toHaveLength(hosts.length);
});

test('a group whose state has ended leaves its page, and a new group takes its place', async () => {
  const bench = await openSaved();
  await bench.write(1, valuesOf(hosts.slice(0, 128), 0), undefined, 12_000);
  expect(storedKeys(bench)).toEqual(['0#2']);

  await bench.write(2, { late: 1 }, undefined, 12_000);
  expect(storedKeys(bench)).toEqual(['0#2']);
});

test("a crash right after an OK doesn't bring back the state in the group's page", async () => {
  const bench = await openSaved();
  await bench.write(100, { h1: 1 });
  await bench.write(101, { h1: 0 }, undefined, 600);
  expect(storedKeys(bench)).toContain('0|h=h1');

  await bench.restart(0, 'crash');
  await bench.write(102, { h1: 1 }, undefined, 12_000);
  expect(bench.toldAt()).toEqual(['h1=CRITICAL@100', 'h1=OK@101']);
  expect(storedKeys(bench)).toEqual(['0#0', '0#1', '0#2']);
});

test('the rows of format 5 are read, and move into pages', async () => {
  const bench = await openSaved();
  const [[{ entries }]] = storedRows(bench).map(({ row }) => JSON.parse(row));
  const [[, state]] = entries;
  const rowOf = (host) => ({ slot: 0, name: '', byName: false, tagNames: ['h'], tagValues: [host], state });

  const oldRows = Object.fromEntries(hosts.map((host) => [`0|h=${host}`, rowOf(host)]));
  await restartWith(bench, { '0#0': null, '0#1': null, '0#2': null, ...oldRows });
  await bench.wait(12_000);
  expect(storedKeys(bench)).toEqual(['0#0', '0#1', '0#2']);

  await bench.restart(0, 'crash');
  await bench.write(100, valuesOf(hosts, 1), undefined, 5_000);
  expect(bench.told()).toHaveLength(hosts.length);
});

test.for([
  ['cut off', '[{"name":"","byName":false,"tagNames":["h"],"entries":[[["h0"],[1,'],
  ['no text', { groups: 1 }],
  ['of another shape', '[{"name":"","byName":false,"tagNames":["h"],"entries":[[[],[1,1,0]]]}]'],
])('a page that is %s costs only its own groups, ends none of their alerts, and is logged', async ([, damaged]) => {
  const bench = await openSaved();
  await bench.write(100, { h0: 1 }, undefined, 12_000);

  await restartWith(bench, { '0#0': damaged });
  await bench.write(110, { h0: 1, h1: 1, h64: 1 }, undefined, 2_000);
  expect(bench.told()).toEqual(['h0=CRITICAL', 'h64=CRITICAL']);
  expect([...bench.cluster.tasks(0).loggedErrors]).toEqual([expect.stringContaining('damaged pages')]);
});
