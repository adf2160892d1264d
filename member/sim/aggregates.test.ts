/** An `aggregate` handler keeps what it has collected until its summary is published. */
import { describe, expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const script = `${from}|alert().crit(lambda: "v" > 5)${byHost.replace("'alerts'", "'hosts'")}`;
const options = { id: 'sum', topic: 'alerts', interval: '60s', message: '{{ .Count }}' };
const handler = { topic: 'hosts', id: 'sum', kind: 'aggregate', options, match: '' };

async function open(count: number): Promise<TaskBench> {
  const bench = await TaskBench.open(count, { t: script });
  await bench.cluster.finish(bench.cluster.member(0).handlers.create(handler));
  await bench.wait(1_000);
  return bench;
}

function summaries({ cluster }: TaskBench): string[] {
  return cluster.deliveries.map(({ event }) => `${event.message} ${event.level}`);
}

describe.for([1, 3])('with %i members', (count) => {
  test.for(['stop', 'crash'] as const)('the summary is sent once and on time, despite each %s', async (how) => {
    const bench = await open(count);
    const restart = async (): Promise<void> => {
      for (let index = 0; index < count; index++) await bench.restart(index, how);
    };
    await bench.write(0, { a: 9, b: 9 }, undefined, 30_000);
    await restart();
    await bench.wait(32_000);
    expect(summaries(bench)).toEqual(['2 CRITICAL']);
    expect(bench.cluster.deliveries[0]?.event.details).toBe('a is CRITICAL\nb is CRITICAL');
    await restart();
    await bench.wait(130_000);
    expect(summaries(bench)).toEqual(['2 CRITICAL']);
  });

  test('an edited handler keeps its events, and a deleted one forgets them', async () => {
    const bench = await open(count);
    const { cluster } = bench;
    await bench.write(0, { a: 9 }, undefined, 1_000);
    await cluster.finish(cluster.member(0).handlers.replace('hosts', 'sum', { ...handler, match: 'TRUE' }));
    await bench.wait(61_000);
    await bench.write(1, { b: 9 }, undefined, 1_000);
    await cluster.finish(cluster.member(0).handlers.delete('hosts', 'sum'));
    await cluster.finish(cluster.member(0).handlers.create(handler));
    for (let index = 0; index < count; index++) await bench.restart(index);
    await bench.wait(130_000);
    expect(summaries(bench)).toEqual(['1 CRITICAL']);
  });
});

test('the old recoveries of an owner that returns do not end a later summary', async () => {
  const bench = await open(3);
  const { cluster } = bench;
  const { topics } = cluster.member(0).topics.owners();
  const owner = topics.find(({ topic }) => topic === 'hosts')?.owners[0]?.id;
  const first = [0, 1, 2].findIndex((index) => cluster.member(index).memberId === owner);
  await bench.write(0, { a: 9 }, undefined, 61_000);
  await bench.write(1, { a: 1 }, undefined, 1_000);
  cluster.crash(first);
  await bench.write(2, { b: 9 }, undefined, 70_000);
  await cluster.start(first);
  await bench.wait(10_000);
  expect(summaries(bench)).toEqual(['1 CRITICAL', '1 CRITICAL', '1 CRITICAL']);
  expect(cluster.deliveries.at(-1)?.event.details).toBe('a is OK');
});
