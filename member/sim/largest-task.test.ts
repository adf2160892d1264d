/** When memory is short, the task that retains the most is stopped, although a healthy rule has more groups. */
import { expect, onTestFinished, test } from 'vitest';
import { measureWorkWith, spend } from '../base/cores/work.ts';
import { TaskCluster } from './task-cluster.ts';

const requests = "stream|from().measurement('requests')";
const silent = "var silent = stream|from().measurement('silent')";
const window = '|window().period(10s).every(10s)';
const weekly = `${requests}|window().period(7d).every(1d)`;

const withText = (index) => `requests,dc=a,id=${index} v=1,line="${String(index).padEnd(500)}" ${index + 1}`;
const withTag = (index) => `requests,dc=a,id=${String(index).padEnd(500, 'x')} v=1,line="" ${index + 1}`;
const numbers = Array.from({ length: 60 }, (_, field) => `f${field}=1`).join();
const withNumbers = (index) => `requests,dc=a ${numbers} ${index + 1}`;

async function runBesideHealthyRule(script: string, request = withText) {
  const cluster = await TaskCluster.open(1);
  const write = (count: number, line: (index: number) => string) =>
    cluster.write(Array.from({ length: count }, (_, index) => line(index)).join('\n'));
  cluster.define(
    'healthy',
    `stream|from().measurement('cpu').groupBy('h')${window}|mean('v')|alert().crit(lambda: FALSE)`,
  );
  cluster.define('greedy', script);

  write(5_000, (index) => `cpu,h=${index % 50} v=1 1`);
  write(2_000, request);
  return cluster.tasks(0).runner;
}

test.each([
  ['its groups', `${requests}.groupBy('id')|derivative('v')`],
  ['a window of time', weekly],
  ['a window of points', `${requests}|window().periodCount(100000).everyCount(100000)`],
  ['a join', `${silent}\n${requests}|join(silent).as('a', 'b')`],
  ['a join on a tag', `${silent}.groupBy('dc', 'h')\n${requests}.groupBy('dc')|join(silent).as('a', 'b').on('dc')`],
  ['a join of batches', `${silent}${window}\n${requests}${window}|join(silent).as('a', 'b')`],
  ['a union', `${silent}\n${requests}|union(silent)`],
  ['a union of batches', `${silent}${window}\n${requests}${window}|union(silent)`],
  ['flatten', `${requests}|flatten().on('dc').tolerance(1d)`],
  ['an aggregate of a stream', `${requests}.truncate(1d)|last('line')`],
])('stops the task that fills the memory with %s', async (_where, script) => {
  for (const request of [withText, withTag]) {
    const runner = await runBesideHealthyRule(script, request);

    runner.endLargest(() => 'memory is short');

    expect([request.name, runner.executingIds()]).toEqual([request.name, ['healthy']]);
  }
});

test('counts the numbers in a window, although they lie outside the heap', async () => {
  const runner = await runBesideHealthyRule(weekly, withNumbers);
  let estimate;

  runner.endLargest(({ bytes }) => {
    estimate = bytes;
    return 'memory is short';
  });

  expect(runner.executingIds()).toEqual(['healthy']);
  expect(estimate).toBeGreaterThan(2_000 * 60 * 8);
});

test.each([
  ['healthy', 2e6, true],
  ['healthy', 50e6, false],
  ['greedy', 2e6, false],
])('with a full heap, the %s task survives a step of %d units: %s', async (id, work, survives) => {
  const runner = await runBesideHealthyRule(weekly);
  measureWorkWith(
    () => 0,
    () => true,
  );
  onTestFinished(() => measureWorkWith(() => 0));

  runner.runInTask(id, () => spend(work));

  expect(runner.isExecuting(id)).toBe(survives);
});
