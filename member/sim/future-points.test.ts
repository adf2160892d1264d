import { describe, expect, test } from 'vitest';
import { byHost, TaskBench } from './testing/task-bench.ts';

const from = (measurement) => `stream|from().measurement('${measurement}').groupBy('h')`;
const unionOf = (shift = '') =>
  `var y = ${from('y')}${shift}\n${from('x')}|union(y)|alert().crit(lambda: "v" > 5)${byHost}`;
const hour = 3_600;

/** Each step is a write, with how many seconds it is dated ahead. A second passes after each. */
async function play(script, steps) {
  const bench = await TaskBench.open(1, { t: script });
  for (const [line, ahead = 0] of steps) {
    bench.cluster.write(`${line} ${bench.cluster.wallSeconds + ahead}`);
    await bench.wait(1_000);
  }
  return bench.told();
}

describe('D51: a union', () => {
  const healthy = [['x,h=a v=1'], ['y,h=b v=1']];

  test('goes on after a point that is dated tomorrow', async () => {
    const steps = [...healthy, ['x,h=fast v=1', 24 * hour], ['x,h=a v=9'], ...healthy.slice(1)];
    expect(await play(unionOf(), steps)).toEqual(['a=CRITICAL']);
  });

  test('passes on the fault of a host whose clock is ahead at once', async () => {
    expect(await play(unionOf(), [...healthy, ['x,h=fast v=9', hour], ['y,h=b v=1']])).toEqual(['fast=CRITICAL']);
  });

  test('keeps the points of a shifted parent until their time', async () => {
    expect(await play(unionOf('|shift(1h)'), [...healthy, ['y,h=b v=9'], ['x,h=a v=1']])).toEqual([]);
  });

  test('still sorts if all points are ahead', async () => {
    const steps = [
      ['x,h=a v=9', hour],
      ['y,h=a v=1', hour - 30],
      ['y,h=a v=9', hour],
    ];
    expect(await play(unionOf(), steps)).toEqual(['a=CRITICAL']);
  });
});

test('a member that lags behind a point from the future ends no fault that has returned', async () => {
  const bench = await TaskBench.open(3, { t: `${from('m')}|alert().id('a').crit(lambda: "v" > 5).topic('alerts')` });
  await bench.feed(20, { a: 1 });
  await bench.feed(2, { a: 9 });

  const second = bench.cluster.wallSeconds;
  await bench.feed(3, { a: 1 }, [0, 1]);
  await bench.feed(3, { a: 9 }, [0, 1]);
  bench.cluster.write(`m,h=a v=9 ${second + 24 * hour}\nm,h=a v=1 ${second}`, [2]);
  await bench.wait(20_000);

  expect(bench.told().filter((one) => one === 'a=OK')).toHaveLength(1);
  expect(bench.told().at(-1)).toBe('a=CRITICAL');
});
