/** An alert ends when its series is gone, which only its siblings can show (rule D35). */
import { describe, expect, test } from 'vitest';
import { definePipeline } from '../pipeline/define.ts';
import { TaskBench } from './testing/task-bench.ts';

const vars = "var alertsEndWhenGone = 10s\nvar alertsGoneWithin = ['h']\n";
const from = "stream|from().measurement('m').groupBy('h', 'p')";
const named = `.id('{{ index .Tags "h" }}/{{ index .Tags "p" }}').stateChangesOnly().topic('alerts')`;
const script = `${vars}${from}|barrier().idle(30s).delete(TRUE)|alert().crit(lambda: "v" > 5)${named}`;
const silent = `${vars}${from}|stats(1s).align()|difference('emitted').as('emitted')|stateCount(lambda: "emitted" == 0)
  |alert().crit(lambda: "state_count" >= 14).critReset(lambda: "emitted" > 0)${named}`;

const [full, sibling, stranger] = [{ 'a,p=1,rack=r1': 9 }, { 'a,p=2': 1 }, { 'b,p=1': 1 }];
const [open, ended] = [['a/1=CRITICAL'], ['a/1=CRITICAL', 'a/1=OK']];

async function incident(count: number, text = script): Promise<TaskBench> {
  const bench = await TaskBench.open(count, { t: text });
  await bench.feed(3, { ...full, ...sibling, ...stranger });
  return bench;
}

describe.for([1, 3])('with %i members', (count) => {
  test('a gone series ends with its own tags, also after a reload, and pages again if it returns', async () => {
    const bench = await incident(count);
    bench.cluster.define('t', script);
    await bench.feed(9, sibling);
    expect(bench.told()).toEqual(open);
    await bench.feed(20, sibling);
    await bench.feed(3, full);
    expect(bench.told()).toEqual([...ended, ...open]);
    const { message, tags, fields } = bench.cluster.deliveries[1].event;
    expect([message, tags, fields]).toEqual(['OK: a/1 is no longer reported', { h: 'a', p: '1', rack: 'r1' }, {}]);
  });

  test("a host's silence ends nothing, even if a sibling returns first", async () => {
    const bench = await incident(count);
    await bench.feed(70, stranger);
    await bench.feed(4, sibling);
    expect(bench.told()).toEqual(open);
    await bench.feed(10, sibling);
    expect(bench.told()).toEqual(ended);
  });

  test('a deadman forgets a group that a sibling has replaced, and ends its alert', async () => {
    const bench = await TaskBench.open(count, { t: silent });
    await bench.feed(3, { ...full, ...stranger });
    await bench.feed(25, { 'b,p=2': 1 });
    await bench.feed(40, { 'b,p=2': 1, ...sibling });
    expect(bench.told()).toEqual(ended);
  });
});

test('a member that still gets the series objects, even if it lags', async () => {
  const bench = await incident(3);
  for (let round = 0; round < 10; round++) {
    await bench.feed(3, sibling);
    await bench.feed(1, full, [2]);
  }
  expect(bench.told()).toEqual(open);
});

test('a series gets five of its own intervals, also after a restart', async () => {
  const bench = await TaskBench.open(1, { t: script });
  await bench.write(0, { 'a,p=1': 1 });
  await bench.write(60, full);
  await bench.restart();
  for (let second = 60; second <= 400; second += 10) await bench.write(second, sibling);
  expect(bench.toldAt()).toEqual(['a/1=CRITICAL@60', 'a/1=OK@360']);
});

test('a backlog that is sorted by series ends nothing', async () => {
  const bench = await incident(1);
  const backlog = (line: string) => Array.from({ length: 60 }, (_, at) => `${line} ${bench.cluster.wallSeconds + at}`);
  bench.cluster.write([...backlog('m,h=a,p=2 v=1'), ...backlog('m,h=a,p=1 v=9')].join('\n'));
  await bench.wait(1_000);
  expect(bench.told()).toEqual(open);
});

test('a tag that the groups lack makes no siblings', async () => {
  const bench = await incident(1, script.replace("['h']", "['host']"));
  await bench.feed(20, stranger);
  expect(bench.told()).toEqual(open);
});

test.for([silent, `${from}|deadman(0.0, 5s)${named}`])(
  'a host that has moved to another member gets its OK: %#',
  async (text) => {
    const bench = await TaskBench.open(2, { t: text });
    const feed = async (member?: number): Promise<string[]> => {
      for (let second = 0; second < 25; second++) {
        if (member !== undefined) await bench.write(0, full, [member], 1);
        await bench.feed(1, stranger);
      }
      return bench.told();
    };
    expect([await feed(0), await feed(1), await feed(), await feed(1)]).toEqual([[], [], open, ended]);
  },
);

test.for([
  [script.replace('10s', '10'), 'must be a duration'],
  [script.replace("['h']", "'h'"), "as in var alertsGoneWithin = ['host']"],
  [script.replace('|alert', '|window().period(1m)|alert'), 'does not work on batches'],
])('a script that asks for it wrongly is refused: %#', ([text, message]) => {
  expect(definePipeline(text).error.message).toContain(message);
});
