/** A task is saved on one member only, as Chronograf does (rule D33). */
import { describe, expect, test } from 'vitest';
import { from, TaskBench } from './testing/task-bench.ts';

describe.for([
  ['a topic', '', `.topic('alerts')`],
  ['a handler in the script', '', `.post('http://pager')`],
  ['a window', `|window().period(4s).every(2s).align()|max('v').as('v')`, `.topic('alerts')`],
])('with %s', ([, above, outlet]) => {
  const rule = (limit: number): string =>
    `${from}${above}|alert().id('a').crit(lambda: "v" > ${limit}).stateChangesOnly()${outlet}`;

  async function saveInIncident(limit: number): Promise<TaskBench> {
    const bench = await TaskBench.open(3, { t: rule(90) }, { sharing: [0, 1, 2] });
    await bench.feed(8, { a: 99 });
    bench.cluster.define('t', rule(limit), [1]);
    await bench.feed(6, { a: 99 });
    return bench;
  }

  test('the old version ends no alert that a lower limit keeps open, even after a restart', async () => {
    const bench = await saveInIncident(80);
    await bench.feed(10, { a: 88 });
    await bench.restart(0);
    await bench.feed(10, { a: 88 });
    expect(bench.told()).toEqual(['a=CRITICAL']);
    await bench.feed(8, { a: 1 });
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });

  test('a higher limit ends the alert', async () => {
    const bench = await saveInIncident(95);
    await bench.feed(10, { a: 93 });
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });

  test.for(['has crashed', 'gets no data'])('a recovery arrives if the member with the new version %s', async (how) => {
    const bench = await saveInIncident(80);
    if (how === 'has crashed') bench.cluster.crash(1);
    await bench.feed(14, { a: 1 }, [0, 2]);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });
});
