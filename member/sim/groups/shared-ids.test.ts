/** Two tasks publish one alert ID. For groups and for Firing, it is open while either is. */
import { describe, expect, test } from 'vitest';
import { byHost, TaskBench } from '../testing/task-bench.ts';

const watching = (name: string): string =>
  `stream|from().measurement('${name}').groupBy('h')|alert().crit(lambda: "v" > 5)${byHost.replace("'alerts'", "'hosts'")}`;
const options = { topic: 'alerts', wait: '1s', interval: '1s' };

describe.for([1, 3])('with %i members', (count) => {
  async function open() {
    const bench = await TaskBench.open(count, { user: watching('u'), iowait: watching('i') });
    const { cluster } = bench;
    await cluster.finish(
      cluster.member(0).handlers.create({ topic: 'hosts', id: 'g', kind: 'group', options, match: '' }),
    );
    let second = 0;
    return {
      bench,
      feed: async (seconds: number, u: number, i: number) => {
        for (let left = seconds; left > 0; left--)
          await bench.lines(second++, [`u,h=a v=${u}`, `i,h=a v=${i}`], undefined, 1_000);
      },
      levels: () =>
        cluster.deliveries.map(({ event }) => event.level).filter((level, at, all) => level !== all[at - 1]),
      firing: () =>
        cluster
          .member(0)
          .topics.firing()
          .flatMap(({ topic, task }) => (topic === 'hosts' ? [task] : [])),
    };
  }

  test('one task recovers, and the group ends only with the other, also across restarts', async () => {
    const { bench, feed, levels, firing } = await open();
    await feed(1, 1, 1);
    await feed(4, 9, 9);
    await feed(4, 9, 1);
    for (let index = 0; index < count; index++) await bench.restart(index);
    await feed(40, 9, 1);
    expect([levels(), firing(), bench.shown(0, 'hosts')]).toEqual([['CRITICAL'], ['user'], ['a=OK']]);
    await feed(8, 1, 1);
    expect([levels(), firing()]).toEqual([['CRITICAL', 'OK'], []]);
  });

  test('the first point is critical for one task, and healthy for the other', async () => {
    const { feed, levels } = await open();
    await feed(8, 9, 1);
    expect(levels()).toEqual(['CRITICAL']);
  });

  test('an alert that another task has taken over and ended does not count, not even after a restart', async () => {
    const { bench, feed, levels, firing } = await open();
    bench.cluster.delete('iowait');
    await feed(35, 9, 1);
    bench.cluster.delete('user');
    bench.cluster.define('renamed', watching('u'));
    await feed(15, 1, 1);
    for (let index = 0; index < count; index++) await bench.restart(index);
    firing();
    await feed(2, 1, 1);
    expect([levels(), firing()]).toEqual([['CRITICAL', 'OK'], []]);
  });

  test('a clear ends the source that is still open', async () => {
    const { bench, feed, levels, firing } = await open();
    await feed(1, 1, 1);
    await feed(4, 9, 9);
    await feed(4, 9, 1);
    bench.cluster.world.track(bench.cluster.member(0).topics.clear('hosts', 'a'), () => undefined);
    await bench.wait(8_000);
    expect([levels(), firing()]).toEqual([['CRITICAL', 'OK'], []]);
  });
});
