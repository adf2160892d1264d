/** Inhibition within one write (rule D34). */
import { expect, test } from 'vitest';
import { TaskBench } from './testing/task-bench.ts';

const rule = (name: string, more: string): string =>
  `stream|from().measurement('${name}').groupBy('h')|alert().id('${name}').crit(lambda: "v" > 0).topic('alerts')${more}`;
const chain = [
  rule('switch', ".inhibit('hosts', 'h')"),
  rule('ping', ".category('hosts').inhibit('services', 'h')"),
  rule('http', ".category('services')"),
];
const allDown = ['http,h=a v=1', 'ping,h=a v=1', 'switch,h=a v=1'];
const orders = ['012', '021', '102', '120', '201', '210'];

test.for(orders)('only the cause pages, if the tasks are named and started in the order %s', async (order) => {
  const bench = await TaskBench.open(1, Object.fromEntries(Array.from(order, (at, name) => [`t${name}`, chain[at]])));
  await bench.lines(1, allDown);
  expect(bench.told()).toEqual(['switch=CRITICAL']);
  expect(bench.shown()).toEqual(['http=CRITICAL', 'ping=CRITICAL', 'switch=CRITICAL']);
});

test('an inhibiting task stays first after a reload', async () => {
  const bench = await TaskBench.open(1, { a: chain[1], b: chain[2] });
  bench.cluster.define('a', chain[1]);
  await bench.lines(1, allDown);
  expect(bench.told()).toEqual(['ping=CRITICAL']);
});

test('of two tasks that inhibit each other, the same one pages, however each member has started them', async () => {
  const bench = await TaskBench.open(2, {});
  const both = Object.entries({ ping: chain[1], http: `${chain[2]}.inhibit('hosts', 'h')` });
  for (const [id, script] of both) bench.cluster.define(id, script, [0]);
  for (const [id, script] of both.toReversed()) bench.cluster.define(id, script, [1]);
  await bench.lines(1, allDown, undefined, 10_000);
  expect(bench.told()).toEqual(['ping=CRITICAL']);
});
