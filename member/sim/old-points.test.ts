import { describe, expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const plain = `${from}|alert().crit(lambda: "v" > 5)${byHost}`;
const held = `${from}|stateDuration(lambda: "v" > 5)|alert().crit(lambda: "state_duration" >= 30.0)${byHost}`;
const counted = `${from}|stateCount(lambda: "v" > 5)|alert().crit(lambda: "state_count" >= 4)${byHost}`;
const rules = [
  ['a plain rule', plain],
  ['a duration', held],
  ['a count', counted],
];
const hour = 3_600;
const day = 24 * hour;

async function open(count, script) {
  const bench = await TaskBench.open(count, { t: script });
  const { cluster } = bench;
  const write = (line, behind = 0) => cluster.write(`${line} ${cluster.wallSeconds - behind}`);

  /** The host `a` reports every ten seconds, with a clock that is `behind` by some seconds. */
  async function report(times, value, behind = 0) {
    for (let i = 0; i < times; i++) {
      write(`m,h=a v=${value}`, behind);
      await bench.wait(10_000);
    }
  }

  /** Writes one point for each minute, from `behind` seconds ago until `untilBehind`. */
  function backfill(line, behind, untilBehind) {
    for (let age = behind; age > untilBehind; age -= 60) write(line, age);
  }
  return { bench, cluster, write, report, backfill };
}

describe.for([1, 3])('D50 on %i members', (count) => {
  test.for(rules)('a backfill ends no alert of %s', async ([, script]) => {
    const { bench, report, backfill } = await open(count, script);
    await report(5, 9);
    backfill('m,h=a v=1', day, day - hour);
    await report(20, 9);
    expect(bench.told()).toEqual(['a=CRITICAL']);

    await report(1, 1);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });

  test.for(rules)('an old OK after quick reports counts once no current point has followed: %s', async ([, script]) => {
    const { bench, report } = await open(count, script);
    await report(5, 9);
    await report(1, 1, hour);
    await bench.wait(95_000);
    expect(bench.told()).toEqual(['a=CRITICAL']);

    await bench.wait(20_000);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);

    await report(1, 9);
    expect(bench.told()).toHaveLength(script === plain ? 3 : 2);
    await report(4, 9);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=CRITICAL']);
  });

  test.for(rules)("a host's clock goes back, and its alert lasts as long as its fault: %s", async ([, script]) => {
    const { bench, report } = await open(count, script);
    await report(5, 9);
    await report(20, 9, hour);
    expect(bench.told()).toEqual(['a=CRITICAL']);

    await report(1, 1, hour);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });
});

describe('D50', () => {
  test('the end of a backfill is old too, until it reaches the present', async () => {
    const { bench, report, backfill } = await open(1, plain);
    await report(5, 9);
    backfill('m,h=a v=1', hour, 30);
    await report(1, 9);
    expect(bench.told()).toEqual(['a=CRITICAL']);
  });

  test('an old point raises a level, and the next current one lowers it', async () => {
    const { bench, report } = await open(1, `${plain}.warn(lambda: "v" > 2)`);
    await report(2, 3);
    await report(1, 9, day);
    await report(1, 3);
    expect(bench.told()).toEqual(['a=WARNING', 'a=CRITICAL', 'a=WARNING']);
  });

  test('an old OK is dropped if an old fault follows it', async () => {
    const { bench, report } = await open(1, plain);
    await report(2, 9);
    await report(1, 1, hour);
    await report(1, 9, hour);
    await bench.wait(300_000);
    expect(bench.told()).toEqual(['a=CRITICAL']);
  });

  test.for([
    ['has reported once', []],
    ['reports every ten minutes', [600_000]],
  ])('a source that %s gets its old OK at once', async ([, pausesMs]) => {
    const { bench, report } = await open(1, plain);
    await report(1, 9);
    for (const pauseMs of pausesMs) {
      await bench.wait(pauseMs);
      await report(1, 9);
    }
    await report(1, 1, hour);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });

  test('past data can be written twice to try a rule', async () => {
    const { bench, report } = await open(1, plain);
    for (const behind of [day, day + 10]) {
      await report(1, 1, behind + hour);
      await report(2, 9, behind);
    }
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=CRITICAL']);
  });

  test('a member that has stalled reads its current points before an old OK counts', async () => {
    const { bench, cluster, report } = await open(1, plain);
    await report(2, 9);
    await report(1, 1, day);
    cluster.process(0).freeze();
    await bench.wait(150_000);
    cluster.process(0).thaw();
    await report(3, 9);
    expect(bench.told()).toEqual(['a=CRITICAL']);
  });

  test('a member that has lost its data asks the others before an old OK counts', async () => {
    const { bench, report, write } = await open(3, plain);
    await report(100, 9);
    write('m,h=a v=1', 700);
    for (let i = 0; i < 20; i++) {
      await bench.feed(1, { a: 9 }, [0, 1]);
      await bench.wait(9_000);
    }
    expect(bench.told()).toEqual(['a=CRITICAL']);
  });

  test('an old OK counts although all members have been restarted before', async () => {
    const { bench, report } = await open(3, plain);
    await report(2, 1);
    for (const member of [0, 1, 2]) await bench.restart(member);
    await report(2, 9);
    await report(1, 1, hour);
    await bench.wait(130_000);
    await report(1, 9);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=CRITICAL']);
  });

  test('a backfill of faults does not shorten a hold', async () => {
    const { bench, report, backfill } = await open(1, held);
    await report(2, 9);
    backfill('m,h=a v=9', day, day - hour);
    await report(1, 1);
    expect(bench.told()).toEqual([]);
  });

  test('a short fault that has ended with an old date does not add to the next one', async () => {
    const { bench, report } = await open(1, held);
    await report(2, 9);
    await report(1, 1, hour);
    await bench.wait(300_000);
    await report(2, 9);
    expect(bench.told()).toEqual([]);
  });

  test('a backfill of one series shows no sibling to be gone', async () => {
    const script = `var alertsEndWhenGone = 10m\nvar alertsGoneWithin = ['h']\n${plain.replace("groupBy('h')", "groupBy('h', 'p')")}`;
    const { bench, write, backfill } = await open(1, script);
    for (let i = 0; i < 2; i++) {
      write('m,h=a,p=var v=9');
      await bench.wait(10_000);
    }
    backfill('m,h=a,p=root v=1', day, day - hour);
    await bench.wait(10_000);
    expect(bench.told()).toEqual(['a=CRITICAL']);
  });
});
