/** An `aggregate` handler keeps its events on all owners until their summary is published. */
import { describe, expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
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

  test('recoveries keep the summary open while other hosts are down, and the next fault rings', async () => {
    const bench = await open(count);
    await bench.feed(61, { a: 9, b: 9, c: 1 });
    await bench.feed(61, { a: 1, b: 9, c: 1 });
    expect(summaries(bench)).toEqual(['2 CRITICAL', '1 CRITICAL']);
    expect(bench.cluster.deliveries[1]?.event.details).toBe('a is OK\nOther alerts are still open.');

    await bench.feed(61, { a: 1, b: 9, c: 9 });
    await bench.feed(61, { a: 1, b: 1, c: 1 });
    expect(summaries(bench).slice(2)).toEqual(['1 OK', '1 CRITICAL', '2 OK']);
  });

  test('an empty summary brings the OK once the task with the remaining alerts is deleted', async () => {
    const bench = await open(count);
    await bench.feed(61, { a: 9, b: 9 });
    await bench.feed(61, { a: 1, b: 9 });
    bench.cluster.delete('t');
    await bench.wait(300_000);
    expect(summaries(bench)).toEqual(['2 CRITICAL', '1 CRITICAL', '0 OK']);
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

test.for(['crash', 'stop', 'freeze'] as const)(
  'the next owner sends the summary on time, and once, after a %s',
  async (how) => {
    const bench = await open(3);
    const { cluster } = bench;
    const [first] = cluster.ranked('hosts');
    await bench.write(0, { a: 9 }, undefined, 61_000);
    await bench.write(1, { a: 1 }, undefined, 1_000);
    if (how === 'freeze') cluster.process(first).freeze();
    else cluster[how](first);
    await bench.write(2, { b: 9 }, undefined, 62_000);
    expect(summaries(bench)).toEqual(['1 CRITICAL', '2 CRITICAL']);
    if (how === 'freeze') cluster.process(first).thaw();
    else await cluster.start(first);
    await bench.wait(130_000);
    expect(summaries(bench)).toEqual(['1 CRITICAL', '2 CRITICAL']);
  },
);

test('a member that is removed publishes its summary first', async () => {
  const bench = await open(3);
  const { cluster } = bench;
  const [first, second] = cluster.ranked('hosts');
  await bench.write(0, { a: 9 }, undefined, 1_000);
  await cluster.finish(cluster.member(second).removeMember(cluster.member(first).memberId));
  await bench.wait(1_000);
  expect(summaries(bench)).toEqual(['1 CRITICAL']);
  await bench.wait(130_000);
  expect(summaries(bench)).toEqual(['1 CRITICAL']);
});

test('events that wait for their summary are no backlog, and show on members that own nothing', async () => {
  const bench = await TaskBench.open(3, { t: script }, { redundancy: 2 });
  const { cluster } = bench;
  await cluster.finish(cluster.member(0).handlers.create({ ...handler, options: { ...options, interval: '600s' } }));
  await bench.write(0, { a: 9 }, undefined, 120_000);
  for (const index of [0, 1, 2]) {
    expect(bench.shown(index, 'hosts')).toEqual(['a=CRITICAL']);
    expect(warningTexts(cluster.member(index).warnings()).join()).not.toContain('waiting');
    expect(cluster.member(index).topics.waiting()).toEqual({ owned: 0, unsent: 0, queued: 0, oldestMs: 0 });
  }
});
