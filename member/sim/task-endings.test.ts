/** Holding back is not forgetting (rule D34), and every alert can end (rule D35). */
import { describe, expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const threshold = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)${byHost}`;
const deadman = `${from}|deadman(0.0, 5s)${byHost}`;

describe.for([1, 3])('with %i members', (count) => {
  const inhibited = {
    child: `${threshold}.category('c')`,
    parent: `stream|from().measurement('p')|alert().crit(lambda: "v" > 5).inhibit('c')`,
  };

  test.for([
    { before: 1, during: [9], after: 9, told: ['a=CRITICAL'] },
    { before: 9, during: [1], after: 1, told: ['a=CRITICAL', 'a=OK'] },
    { before: 9, during: [1, 4], after: 4, told: ['a=CRITICAL', 'a=WARNING'] },
    { before: 9, during: [1], after: 9, told: ['a=CRITICAL'] },
    { before: 1, during: [9], after: 1, told: [] },
    { before: 1, during: [9, 1], after: 1, told: [] },
  ])('after an inhibition, only a level that differs is sent: $before, $during, $after', async (one) => {
    const levelOf = (value) => (value > 5 ? 'CRITICAL' : value > 3 ? 'WARNING' : 'OK');
    const bench = await TaskBench.open(count, inhibited);
    await bench.write(0, { a: one.before });
    await bench.lines(1, ['p v=9']);
    for (const [index, value] of one.during.entries()) await bench.write(2 + index, { a: value });
    expect(bench.shown()[0] ?? 'a=OK').toBe(`a=${levelOf(one.during.at(-1))}`);
    await bench.lines(10, ['p v=1']);
    for (const second of [11, 12]) await bench.write(second, { a: one.after });
    expect([bench.told(), bench.shown()[0] ?? 'a=OK']).toEqual([one.told, `a=${levelOf(one.after)}`]);
  });

  test('an inhibition, and the level that it holds back, outlast a restart', async () => {
    const bench = await TaskBench.open(count, inhibited);
    await bench.lines(0, ['p v=9']);
    await bench.write(1, { a: 9 });
    await bench.restart();
    expect(bench.shown()).toEqual(['a=CRITICAL']);
    await bench.write(2, { a: 9 });
    expect(bench.told()).toEqual([]);
    await bench.lines(3, ['p v=1']);
    await bench.write(4, { a: 9 }, undefined, 3_000);
    expect(bench.toldAt()).toEqual(['a=CRITICAL@4']);
  });

  test('noRecoveries() hides only the message', async () => {
    const bench = await TaskBench.open(count, { t: `${threshold}.noRecoveries()` });
    await bench.write(0, { a: 9 });
    await bench.write(1, { a: 1 });
    expect(bench.shown(count - 1)).toEqual(['a=OK']);
    await bench.write(2, { a: 9 });
    expect(bench.toldAt()).toEqual(['a=CRITICAL@0', 'a=CRITICAL@2']);
    expect(bench.cluster.deliveries[1].event.previousLevel).toBe('OK');
  });

  test('a deadman takes back its nameless alert once data flows', async () => {
    const bench = await TaskBench.open(count, { t: deadman });
    await bench.wait(15_000);
    await bench.feed(15, { a: 1 });
    expect(bench.told()).toEqual(['=CRITICAL', '=OK']);
  });

  test('a cleared fault that lasts fires again, and the other alerts stay', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    await bench.write(0, { a: 9, b: 9 });
    void bench.cluster.member(count - 1).topics.clear('alerts', 'a');
    await bench.wait(500);
    expect(bench.shown()).toEqual(['a=OK', 'b=CRITICAL']);
    expect(bench.cluster.deliveries[2].event).toMatchObject({ level: 'OK', task: 't', tags: { h: 'a' } });
    await bench.write(1, { a: 9, b: 9 });
    expect(bench.toldAt().slice(2)).toEqual(['a=OK@0', 'a=CRITICAL@1']);
  });

  test('a retired host that was cleared stays quiet, also after a restart', async () => {
    const bench = await TaskBench.open(count, { t: deadman });
    await bench.feed(12, { a: 1, b: 1 });
    await bench.feed(12, { a: 1 });
    void bench.cluster.member(0).topics.clear('alerts', 'b');
    await bench.feed(12, { a: 1 });
    await bench.restart(count - 1);
    await bench.feed(20, { a: 1 });
    expect(bench.told()).toEqual(['b=CRITICAL', 'b=OK']);
  });

  test('an alert is stale while its task, its group or its field is gone, and recovers if they return', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    const shown = async () => {
      await bench.wait(6_000);
      bench.shown();
      await bench.wait(200);
      return bench.shown();
    };
    await bench.write(0, { gone: 9, failing: 9, lasting: 9 });
    for (let minute = 1; minute <= 4; minute++)
      await bench.lines(60 * minute, ['m,h=failing other=1', 'm,h=lasting v=9'], undefined, count === 1 ? 240_000 : 0);
    const gone = count === 1 ? 'gone=CRITICAL (stale)' : 'gone=CRITICAL';
    expect(await shown()).toEqual(['failing=CRITICAL (stale)', gone, 'lasting=CRITICAL']);
    bench.cluster.tasks(0).runner.stop('t');
    expect((await shown())[2]).toBe(count === 1 ? 'lasting=CRITICAL (stale)' : 'lasting=CRITICAL');
    bench.cluster.define('t', threshold, [0]);
    await bench.write(300, { gone: 1, failing: 1, lasting: 9 });
    expect(await shown()).toEqual(['failing=OK', 'gone=OK', 'lasting=CRITICAL']);
    expect(bench.told().slice(3).sort()).toEqual(['failing=OK', 'gone=OK']);
  });

  test('after a handler was deleted, the remaining one gets the next change once', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    const { handlers } = bench.cluster.member(0);
    await bench.write(0, { a: 9 });
    await bench.cluster.finish(handlers.create({ ...handlers.list('alerts')[0], id: 'second' }));
    await bench.write(1, { a: 1 });
    await bench.cluster.finish(handlers.delete('alerts', 'second'));
    await bench.write(2, { a: 9 });
    await bench.wait(5_000);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=OK', 'a=CRITICAL']);
  });

  test('the handlers of a deleted topic get its next events', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    await bench.write(0, { a: 9 });
    bench.cluster.member(0).topics.delete('alerts');
    await bench.wait(200);
    await bench.write(1, { b: 9 });
    expect([bench.told(), bench.shown()]).toEqual([['a=CRITICAL', 'b=CRITICAL'], ['b=CRITICAL']]);
  });
});

test('the first point after a clear fires again, although the OK still waits for a summary', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  const { cluster } = bench;
  const options = { id: 'sum', topic: 'sums', interval: '60s' };
  await cluster.finish(
    cluster.member(0).handlers.create({ topic: 'alerts', id: 'sum', kind: 'aggregate', options, match: '' }),
  );
  await bench.write(0, { a: 9 });
  void cluster.member(0).topics.clear('alerts', 'a');
  await bench.wait(500);
  await bench.write(1, { a: 9 }, [1, 2], 3_000);
  expect(bench.toldAt()).toEqual(['a=CRITICAL@0', 'a=OK@0', 'a=CRITICAL@1']);
});

test('a member that was down forgets a host that was cleared meanwhile', async () => {
  const bench = await TaskBench.open(3, { t: deadman });
  await bench.feed(12, { a: 1, b: 1 });
  await bench.feed(12, { a: 1 });
  bench.cluster.stop(2);
  await bench.feed(3, { a: 1 });
  void bench.cluster.member(0).topics.clear('alerts', 'b');
  await bench.feed(5, { a: 1 });
  await bench.cluster.start(2);
  await bench.feed(20, { a: 1 });
  expect(bench.told()).toEqual(['b=CRITICAL', 'b=OK']);
});

test('clearing an alert in its named topic ends it for its inline handlers too', async () => {
  const bench = await TaskBench.open(1, { t: `${threshold}.post('http://inbox')` });
  await bench.write(0, { a: 9 });
  void bench.cluster.member(0).topics.clear('alerts', 'a');
  await bench.wait(500);
  expect([bench.told().slice(2), bench.shown(0, 'main:t:alert2')]).toEqual([['a=OK', 'a=OK'], ['a=OK']]);
});
