/** The summary of the history, and the times in its entries, on simulated members (rule D42). */
import { describe, expect, test } from 'vitest';
import { startOf } from '../alerts/history/position.ts';
import { ruleName } from '../api/history-summary-text.ts';
import { historyPages } from './read-history.ts';
import { silenceFor } from './silence-run.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const alerting = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)`;
const threshold = alerting + byHost;
const anyAlert = { topic: '', id: '', task: '', tags: {} };
const ada = { login: 'ada', author: '' };

async function summaryOf({ cluster }: TaskBench, index = 0, more = {}, focus = {}) {
  const { history } = cluster.member(index);
  const search = {
    kind: 'history',
    match: anyAlert,
    outcome: null,
    fromMs: 0,
    before: startOf(history.wallMs() + 1),
    ...more,
  };
  const answers = [];
  cluster.world.track(
    history.summary(search, () => false, focus),
    (answer) => answers.push(answer),
  );
  for (let step = 0; step < 10_000 && answers.length === 0; step++) await cluster.world.run(5);
  return answers[0];
}

const entriesOf = async ({ cluster }: TaskBench, index = 0) =>
  (await historyPages(cluster, index)).flatMap((page) => page.entries).toReversed();

describe.for([1, 3])('with %i members', (count) => {
  test("counts a change once if a script's handlers both log and post it", async () => {
    const script = `${alerting}.stateChangesOnly().log('/tmp/alerts.log').post('http://pager')`;
    const bench = await TaskBench.open(count, { t: script }, { sharing: [0, 1, 2] });
    await bench.feed(10, { a: 1 });
    await bench.feed(5, { a: 9 });
    await bench.feed(15, { a: 1 });
    expect((await summaryOf(bench)).rules).toMatchObject([{ incidents: 1, pages: 1, sent: 2 }]);
  });

  test('counts each incident once, however many handlers and topics it goes to', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    const { handlers, silences } = bench.cluster.member(0);
    await bench.cluster.finish(
      handlers.create({ topic: 'alerts', id: 'chat', kind: 'post', options: null, match: '' }),
    );
    await bench.cluster.finish(
      handlers.create({ topic: 'alerts', id: 'on', kind: 'publish', options: { topics: ['all'] }, match: '' }),
    );
    await bench.feed(30, { long: 4, open: 9 });
    bench.cluster.world.track(silences.acknowledge([{ topic: 'alerts', id: 'long' }], ada), () => undefined);
    await bench.feed(30, { long: 9 });
    await bench.feed(1, { long: 1 });
    for (let round = 0; round < 4; round++) {
      await bench.feed(5, { flap: 9 });
      await bench.feed(5, { flap: 1 });
    }
    const { rules } = await summaryOf(bench, count - 1);
    expect(rules).toEqual([
      {
        task: 't',
        topic: '',
        incidents: 6,
        open: 1,
        pages: 6,
        sent: 12,
        'median-ms': 5_000,
        'longest-ms': 60_000,
        acknowledged: 1,
        'median-acknowledge-ms': expect.closeTo(30_000, -3),
        flapping: 1,
        'flapping-alerts': [{ id: 'flap', incidents: 4 }],
      },
    ]);
    const recoveries = (await entriesOf(bench)).filter(({ topic, level }) => topic === 'alerts' && level === 'OK');
    expect(recoveries.map((entry) => entry['duration-ms'])).toEqual([60_000, 5_000, 5_000, 5_000, 5_000]);
    const filtered = await summaryOf(bench, 0, { match: { ...anyAlert, tags: { h: 'long' } } });
    expect(filtered.rules).toMatchObject([{ incidents: 1, pages: 1, sent: 3, flapping: 0 }]);
  });

  test('a silenced incident is no page until it is sent, and then it is still one incident', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    await bench.cluster.finish(
      bench.cluster.member(0).silences.add(silenceFor(bench.cluster, { topic: 'alerts' }, 20), ada),
    );
    await bench.wait(500);
    await bench.feed(5, { a: 9, b: 9 });
    await bench.feed(5, { a: 9, b: 1 });
    expect((await summaryOf(bench)).rules).toMatchObject([{ incidents: 2, open: 1, pages: 0, sent: 0 }]);
    await bench.feed(20, { a: 9, b: 1 });
    expect((await summaryOf(bench)).rules).toMatchObject([{ incidents: 2, open: 1, pages: 1, 'longest-ms': 5_000 }]);
  });

  test('with a handler in the script, each member pages, and it is one incident', async () => {
    const bench = await TaskBench.open(count, { t: `${alerting}.stateChangesOnly().post('http://pager/')` });
    await bench.feed(5, { a: 9 });
    await bench.feed(5, { a: 1 });
    expect((await summaryOf(bench)).rules).toMatchObject([{ incidents: 1, open: 0, pages: count, 'median-ms': 5_000 }]);
  });

  test('an incident counts in each period that it reaches into, with its whole duration', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    const now = (): number => bench.cluster.member(0).history.wallMs();
    const edges = [now()];
    for (const values of [
      { ended: 9, lasting: 9, passed: 9 },
      { ended: 4, lasting: 9, passed: 9 },
      { ended: 1, lasting: 9, passed: 9 },
      { passed: 1, lasting: 9, later: 9 },
    ]) {
      await bench.feed(10, values);
      edges.push(now() - 500);
    }
    const figures = [];
    for (const [period, untilMs] of edges.slice(1).entries()) {
      const { rules } = await summaryOf(bench, count - 1, { fromMs: edges[period], before: startOf(untilMs) });
      figures.push(rules.map((rule) => [rule.incidents, rule.open, rule.pages, rule['median-ms'], rule['longest-ms']]));
    }
    expect(figures).toEqual([
      [[3, 3, 3, 25_000, 30_000]],
      [[3, 3, 0, 25_000, 30_000]],
      [[3, 2, 0, 25_000, 30_000]],
      [[3, 2, 1, 30_000, 30_000]],
    ]);
  });

  test("counts one handler's pages, and makes rows by a tag, also from blocks that are stored", async () => {
    const bench = await TaskBench.open(count, { t: threshold.replace("groupBy('h')", "groupBy('h', 'team')") });
    const pager = { topic: 'alerts', id: 'pager', kind: 'post', options: null, match: `"h" != 'h0'` };
    await bench.cluster.finish(bench.cluster.member(0).handlers.create(pager));
    const tagsOf = (host: number): string => `h=h${host}${host < 20 ? ',team=db' : host < 70 ? ',team=web' : ''}`;
    for (const [second, value] of [9, 1].entries())
      await bench.lines(
        second,
        Array.from({ length: 75 }, (_, host) => `m,${tagsOf(host)} v=${value}`),
        undefined,
        5_000,
      );
    const { rules, handler } = await summaryOf(bench, 0, {}, { handler: 'pager', by: 'team' });
    expect(handler).toEqual({ id: 'pager', known: true });
    expect(rules.map((rule) => [ruleName(rule), rule.incidents, rule.pages, rule.sent])).toEqual([
      ['team=web', 50, 50, 100],
      ['team=db', 20, 19, 38],
      ['no team', 5, 5, 10],
    ]);
    const misspelt = await summaryOf(bench, 0, {}, { handler: 'pagr' });
    expect(misspelt).toMatchObject({ handler: { known: false }, rules: [{ task: 't', incidents: 75, pages: 0 }] });
  });

  test('says from when the history covers the time', async () => {
    const bench = await TaskBench.open(count, { t: threshold });
    const empty = await summaryOf(bench);
    expect(empty).toMatchObject({ rules: [], 'complete-from': empty.until });
    await bench.feed(5, { a: 9 });
    const [first] = await entriesOf(bench);
    const fromMs = Date.parse(first.time) + 1_000;
    expect(Date.parse((await summaryOf(bench))['complete-from'])).toBeCloseTo(Date.parse(first.time), -2);
    expect(await summaryOf(bench, 0, { fromMs })).not.toHaveProperty('complete-from');
  });
});

test('the stored steps of full blocks give the same figures as their notes', async () => {
  const bench = await TaskBench.open(1, { t: threshold });
  const hosts = (value: number) => Object.fromEntries(Array.from({ length: 100 }, (_, host) => [`h${host}`, value]));
  await bench.feed(10, hosts(9));
  bench.cluster.world.track(
    bench.cluster.member(0).silences.acknowledge([{ topic: 'alerts', id: 'h7' }], ada),
    () => undefined,
  );
  await bench.feed(10, hosts(9));
  for (const value of [1, 4, 1]) await bench.feed(2, hosts(value));
  const { rules } = await summaryOf(bench);
  expect(rules).toMatchObject([
    { incidents: 200, open: 0, pages: 100, sent: 400, 'median-ms': 11_000, acknowledged: 1 },
  ]);
  // A search by tag reads the notes.
  expect((await summaryOf(bench, 0, { match: { ...anyAlert, tags: { h: '*' } } })).rules).toEqual(rules);
  expect((await summaryOf(bench, 0, { match: { ...anyAlert, id: 'h7*' } })).rules).toMatchObject([{ incidents: 22 }]);
});

test('a history that has lost its oldest entries for lack of room says so', async () => {
  const bench = await TaskBench.open(1, { t: threshold }, { alertLimits: { historyBytes: 100_000 } });
  const fromMs = bench.cluster.member(0).history.wallMs();
  await bench.feed(2, { old: 9 });
  await bench.feed(2, { old: 4 });
  const hosts = (value: number) => Object.fromEntries(Array.from({ length: 100 }, (_, host) => [`h${host}`, value]));
  for (let round = 0; round < 12; round++) await bench.feed(2, hosts(round % 2 === 0 ? 9 : 1));
  const summary = await summaryOf(bench, 0, { fromMs });
  expect(summary.rules[0].incidents).toBeLessThan(600);
  expect(Date.parse(summary['complete-from'])).toBeGreaterThan(fromMs + 6_000);
});

test('a member counts what it has missed from the copies of the others, and names one that is down', async () => {
  const bench = await TaskBench.open(3, { t: threshold });
  bench.cluster.crash(0);
  await bench.wait(20_000);
  await bench.feed(15, { a: 9 }, [1, 2]);
  await bench.feed(15, { a: 1 }, [1, 2]);
  // The notes that wait for a member are only in memory.
  await bench.restart(1);
  await bench.restart(2);
  await bench.cluster.start(0);
  bench.cluster.crash(2);
  await bench.wait(20_000);
  const summary = await summaryOf(bench, 0);
  expect(summary.rules).toMatchObject([{ incidents: 1, pages: 1, 'longest-ms': 15_000 }]);
  expect(summary['not-asked']).toMatchObject([{ reason: 'it is down or cut off' }]);
});

test('a change that has waited for its only owner keeps the time at which it happened', async () => {
  const bench = await TaskBench.open(2, { t: threshold }, { redundancy: 1 });
  const { cluster } = bench;
  await bench.feed(2, { a: 9 });
  const [{ handlers }] = await entriesOf(bench);
  const owner = [0, 1].find((index) => cluster.member(index).memberId === handlers[0].member);
  cluster.crash(owner);
  await bench.wait(20_000);
  const happenedMs = cluster.member(1 - owner).history.wallMs();
  await bench.feed(60, { b: 9 }, [1 - owner]);
  await bench.feed(60, { b: 1 }, [1 - owner]);
  await cluster.start(owner);
  await bench.wait(20_000);
  const secondsOf = (time: string): number => Math.round((Date.parse(time) - happenedMs) / 1_000);
  const late = (await entriesOf(bench)).filter(({ id }) => id === 'b');
  expect(late.map(({ level, time }) => [level, secondsOf(time)])).toEqual([
    ['CRITICAL', 0],
    ['OK', 60],
  ]);
  expect(secondsOf(late[0].handlers[0].time)).toBeGreaterThanOrEqual(120);
});

test('an alert that is cleared has lasted until then', async () => {
  const bench = await TaskBench.open(1, { t: threshold });
  await bench.feed(40, { a: 9 });
  bench.cluster.world.track(bench.cluster.member(0).topics.clear('alerts', 'a', ada), () => undefined);
  await bench.wait(1_000);
  const recovery = (await entriesOf(bench)).find(({ level }) => level === 'OK');
  // The data's times are whole seconds.
  expect(Math.floor(recovery['duration-ms'] / 1_000)).toBe(40);
});
