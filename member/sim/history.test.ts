/** The history of alerts (rule D42), judged against what the receivers have got. */
import { describe, expect, test } from 'vitest';
import { startOf } from '../alerts/history/position.ts';
import { remarksOn, resultText } from '../api/history-text.ts';
import { historyPages } from './read-history.ts';
import { isolate, silenceFor } from './silence-run.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const threshold = `${from}|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)${byHost}`;
const repeating = threshold.replace('.stateChangesOnly()', '');
const ada = { login: 'ada', author: '' };
const anyAlert = { topic: '', id: '', task: '', tags: {} };
const refusing = { mode: 'status-403', member: null, handler: 'alerts/pager' };

async function open(count, script = threshold, settings = {}) {
  const bench = await TaskBench.open(count, { t: script }, settings);
  const { cluster } = bench;
  const entries = async (index = 0, filter = {}) =>
    (await historyPages(cluster, index, filter)).flatMap((page) => page.entries);
  return {
    bench,
    cluster,
    entries,
    addHandler: (id, match = '') =>
      cluster.finish(cluster.member(0).handlers.create({ topic: 'alerts', id, kind: 'post', options: null, match })),
    /** Oldest first. */
    story: async (index = 0, filter = {}) => (await entries(index, filter)).map(lineOf).toReversed(),
    firing: () => Array.from({ length: count }, (_, index) => cluster.member(index).topics.firing()[0]),
  };
}

function lineOf(entry) {
  if (entry.kind !== 'change') return `${entry.kind} by ${entry.login}`;
  const results = entry.handlers.map(
    (result) => `${result.handler} ${resultText(result).replace(/[\da-f]{12}/, 'ID')}`,
  );
  return [`${entry.id}=${entry.level}`, ...results, ...remarksOn(entry)].join(' | ');
}

describe.for([1, 3])('with %i members', (count) => {
  test('every member knows the value with which an alert fired and recovered', async () => {
    const { bench, entries } = await open(count);
    await bench.write(1, { a: 9.5 }, undefined, 2_000);
    await bench.write(2, { a: 1 }, undefined, 10_000);

    for (let index = 0; index < count; index++) {
      const tested = (await entries(index)).map((entry) => entry.tested);
      expect(tested).toEqual([[{ name: 'v', value: 1 }], [{ name: 'v', value: 9.5 }]]);
    }
  });

  test('each handler has its own outcome, and a refusal beside a working chat is the worst', async () => {
    const { bench, cluster, addHandler, story, firing } = await open(count, threshold, {
      redundancy: Math.min(2, count),
    });
    await addHandler('pager', 'level() == CRITICAL');
    await bench.write(1, { a: 4 }, undefined, 2_000);
    expect(firing().map(({ delivery }) => delivery)).toEqual(Array(count).fill('delivered'));
    cluster.world.receiver.faults.add(refusing);
    await bench.write(2, { a: 9 }, undefined, 10_000);
    for (const alert of firing())
      expect(alert).toMatchObject({
        delivery: 'failing',
        failure: { handler: 'pager', error: 'status 403', 'given-up': true },
      });
    expect(await story(count - 1)).toEqual([
      'a=WARNING | pager not matched | post accepted',
      'a=CRITICAL | pager refused: status 403 | post accepted',
    ]);
    expect(await story(0, { outcome: 'refused' })).toEqual(['a=CRITICAL | pager refused: status 403 | post accepted']);
  });

  test('one request sends all refusals again that still hold, also from a member that has joined since', async () => {
    const { bench, cluster, addHandler } = await open(count);
    await addHandler('pager');
    await bench.write(1, { ended: 9, fine: 9 }, undefined, 2_000);
    cluster.world.receiver.faults.add(refusing);
    await bench.write(2, { open: 9, ended: 1, passed: 9, back: 9 }, undefined, 20_000);
    cluster.world.receiver.faults.clear();
    await bench.write(3, { passed: 1, back: 4 }, undefined, 2_000);
    await bench.write(4, { back: 9 }, undefined, 2_000);
    if (count > 1) await cluster.replace(0);
    const sendRefused = async () => {
      const before = cluster.deliveries.length;
      cluster.world.track(cluster.member(0).history.sendRefused({ topic: 'alerts', handler: 'pager' }, ada), () => {});
      for (let step = 0; step < 500; step++) await bench.wait(10);
      return cluster.deliveries.slice(before).map(({ handler, event }) => `${handler} ${event.id}=${event.level}`);
    };
    expect((await sendRefused()).sort()).toEqual(['alerts/pager ended=OK', 'alerts/pager open=CRITICAL']);
    expect(await sendRefused()).toEqual([]);
  });

  test.for(['stop', 'crash'])('a refusal outlasts a %s, and Send again reaches only its handler', async (how) => {
    const { bench, cluster, addHandler, story, firing } = await open(count);
    await addHandler('pager', 'changed() == TRUE');
    cluster.world.receiver.faults.add(refusing);
    await bench.write(1, { a: 9 }, undefined, 15_000);
    cluster.world.receiver.faults.clear();
    await bench.write(2, { b: 9 }, undefined, 2_000);
    await bench.restart(0, how);
    const shown = () =>
      cluster
        .member(0)
        .topics.firing()
        .map(({ id, delivery }) => `${id} ${delivery}`);
    expect(shown()).toEqual(['a failing', 'b delivered']);
    const before = cluster.deliveries.length;
    expect(cluster.member(0).history.sendAgain({ topic: 'alerts', event: 'a', handler: 'pager' }, ada).ok).toBe(true);
    await bench.wait(5_000);
    expect(cluster.deliveries.slice(before)).toMatchObject([
      { handler: 'alerts/pager', event: { id: 'a', level: 'CRITICAL', previousLevel: 'OK', tags: { h: 'a' } } },
    ]);
    expect(firing().map(({ delivery }) => delivery)).toEqual(Array(count).fill('delivered'));
    expect(await story(0, { match: { ...anyAlert, id: 'a' } })).toEqual([
      'a=CRITICAL | pager refused: status 403 | pager accepted | post accepted',
      'sent-again by ada',
    ]);
    await bench.write(3, { a: 1 }, undefined, 2_000);
    expect(bench.told().slice(before + 1)).toEqual(['a=OK', 'a=OK']);
  });

  test('a recovery that was refused can be sent again, also much later', async () => {
    const { bench, cluster, addHandler, story } = await open(count);
    await addHandler('pager');
    await bench.write(1, { a: 9 }, undefined, 2_000);
    cluster.world.receiver.faults.add(refusing);
    await bench.write(2, { a: 1 }, undefined, 200_000);
    cluster.world.receiver.faults.clear();
    await bench.restart(0);
    expect(cluster.member(0).history.sendAgain({ topic: 'alerts', event: 'a', handler: 'pager' }, ada).ok).toBe(true);
    await bench.wait(5_000);
    expect(cluster.deliveries.slice(3)).toMatchObject([
      { handler: 'alerts/pager', event: { level: 'OK', previousLevel: 'CRITICAL', tags: { h: 'a' } } },
    ]);
    expect((await story(0, { match: { ...anyAlert, tags: { h: 'a' } } })).slice(1)).toEqual([
      'a=OK | pager refused: status 403 | pager accepted | post accepted',
      'sent-again by ada',
    ]);
  });

  test('a change that a handler is still trying to send is listed, and Send again is refused meanwhile', async () => {
    const { bench, cluster, story } = await open(count);
    cluster.world.receiver.faults.add({ mode: 'down', member: null, handler: null });
    await bench.write(1, { a: 9 }, undefined, 1_000);
    expect(await story(count - 1, { outcome: 'waiting' })).toEqual([
      'a=CRITICAL | post failing, and still being tried: connection refused',
    ]);
    const refused = cluster.member(0).history.sendAgain({ topic: 'alerts', event: 'a', handler: 'post' }, ada);
    expect(refused.error.status).toBe(409);
    cluster.world.receiver.faults.clear();
    await bench.wait(30_000);
    expect(await story()).toEqual(['a=CRITICAL | post accepted']);
  });

  test('repeats are counted, also across a restart, and an acknowledgement says what it has held back', async () => {
    const { bench, cluster, story } = await open(count, repeating);
    await bench.feed(4, { a: 9 });
    await bench.restart(0);
    await bench.wait(3_000);
    await bench.feed(2, { a: 9 });
    cluster.world.track(cluster.member(0).silences.acknowledge([{ topic: 'alerts', id: 'a' }], ada), () => undefined);
    await bench.wait(500);
    await bench.feed(3, { a: 9 });
    await bench.feed(2, { a: 1 });
    expect(bench.told()).toHaveLength(7);
    expect(await story()).toEqual([
      'a=CRITICAL | post accepted | post held back by the acknowledgement ID of ada | 5 repeats | 3 repeats held back',
      'acknowledged by ada',
      'a=OK | post accepted',
    ]);
  });

  test('a silence is named for the host that was not paged, and only for that one', async () => {
    const { bench, cluster, story } = await open(count);
    const { silences } = cluster.member(0);
    await cluster.finish(
      silences.add({ ...silenceFor(cluster, { tags: { h: 'a' } }, 3_600), reason: 'new disks' }, ada),
    );
    await bench.wait(500);
    for (const [second, value] of [9, 1, 9].entries())
      await bench.write(second, { a: value, b: value }, undefined, 1_500);
    await cluster.finish(silences.end(silences.list()[0].id, 'silence', { login: 'bob', author: '' }));
    await bench.wait(10_000);
    expect(await story(count - 1, { match: { ...anyAlert, tags: { h: 'a' } } })).toEqual([
      'silenced by ada',
      'a=CRITICAL | post held back by the silence ID of ada: new disks',
      'a=OK | post not sent, because the handler was not told of this incident',
      'a=CRITICAL | post held back by the silence ID of ada: new disks',
      'silence-ended by bob',
      'a=CRITICAL | post accepted',
    ]);
    expect(await story(0, { match: { ...anyAlert, tags: { h: 'b' } } })).toHaveLength(3);
  });

  test('an inhibited alert names the alert that inhibits it', async () => {
    const { bench, cluster, story } = await open(count, `${threshold}.category('host')`);
    cluster.define(
      'rack',
      `stream|from().measurement('r')|alert().id('rack').crit(lambda: "v" > 5).topic('racks').inhibit('host')`,
    );
    await bench.lines(1, ['r v=9'], undefined, 1_500);
    await bench.write(2, { a: 9 }, undefined, 1_500);
    expect(await story()).toEqual([
      'rack=CRITICAL | not sent, because the topic had no handler',
      'a=CRITICAL | post held back by the alert rack of the task rack',
    ]);
  });

  test('pages of 100 have every change once, newest first', async () => {
    const { bench, cluster } = await open(count);
    const hosts = Array.from({ length: 170 }, (_, index) => `h${index}`);
    for (const [second, value] of [9, 1].entries())
      await bench.write(second, Object.fromEntries(hosts.map((host) => [host, value])), undefined, 10_000);
    const pages = await historyPages(cluster, count - 1);
    expect(pages.map(({ entries }) => entries.length)).toEqual([100, 100, 100, 40]);
    const entries = pages.flatMap((page) => page.entries);
    expect(entries.map(({ level }) => level)).toEqual([...hosts.map(() => 'OK'), ...hosts.map(() => 'CRITICAL')]);
    expect(entries.map(({ id, level }) => `${id}=${level}`).sort()).toEqual(bench.told().sort());
  });
});

test('each member has a copy, and names those that it could not ask', async () => {
  const { bench, cluster, story } = await open(3, threshold, { redundancy: 1 });
  await bench.write(1, { a: 9 }, undefined, 2_000);
  const sender = Number(cluster.deliveries[0].member.slice(1));
  const [asked, cutOff] = [0, 1, 2].filter((index) => index !== sender);
  const ids = [sender, cutOff].map((index) => cluster.member(index).memberId);
  cluster.crash(sender);
  isolate(cluster, cutOff);
  const [page] = await historyPages(cluster, asked);
  expect(page['not-asked'].map(({ member }) => member).sort()).toEqual(ids.sort());
  expect(await story(asked)).toEqual(['a=CRITICAL | post accepted']);
});

test('a search stops when its client has left', async () => {
  const { cluster } = await open(1);
  const search = {
    kind: 'history',
    match: anyAlert,
    outcome: null,
    fromMs: 0,
    before: startOf(Number.MAX_SAFE_INTEGER),
  };
  expect(await cluster.member(0).history.page(search, () => true)).toBeNull();
});

test('the oldest changes go when the history is full, and all go after 30 days', async () => {
  const { bench, cluster, entries } = await open(1, threshold, { alertLimits: { historyBytes: 100_000 } });
  const hosts = Array.from({ length: 100 }, (_, index) => `h${index}`);
  for (let second = 0; second < 10; second++)
    await bench.write(
      second,
      Object.fromEntries(hosts.map((host) => [host, second % 2 === 0 ? 9 : 1])),
      undefined,
      5_000,
    );
  const kept = await entries();
  expect(kept.length).toBeGreaterThan(200);
  expect(kept.length).toBeLessThan(600);
  expect(
    kept
      .slice(0, 100)
      .map(({ id, level }) => `${id}=${level}`)
      .sort(),
  ).toEqual(bench.told().slice(-100).sort());
  await bench.wait(29 * 86_400_000);
  expect(await entries()).toHaveLength(kept.length);
  await bench.wait(86_400_000 + 120_000);
  expect(await historyPages(cluster, 0)).toMatchObject([{ entries: [], oldest: null }]);
});

test.for([1, 3])('with %i members, a group that is sent again keeps its alerts, and still ends', async (count) => {
  const { bench, cluster, story } = await open(count, threshold.replace("'alerts'", "'hosts'"));
  const options = { by: [], topic: 'alerts', wait: '1s', interval: '2s' };
  await cluster.finish(
    cluster.member(0).handlers.create({ topic: 'hosts', id: 'g', kind: 'group', options, match: '' }),
  );
  await bench.feed(5, { a: 9, b: 9 });
  const [{ id }] = cluster.deliveries.map(({ event }) => event);
  expect(cluster.member(count - 1).history.sendAgain({ topic: 'alerts', event: id, handler: 'post' }, ada).ok).toBe(
    true,
  );
  await bench.feed(10, { a: 9, b: 9 });
  await bench.feed(10, { a: 1, b: 1 });
  expect(cluster.deliveries.map(({ event }) => event.level)).toEqual(['CRITICAL', 'CRITICAL', 'OK']);
  expect(await story(0, { match: { ...anyAlert, id: 'a' } })).toEqual([
    'a=CRITICAL | g passed on to the group hosts:g (post: accepted; post: accepted)',
    'a=OK | g passed on to the group hosts:g (post: accepted)',
  ]);
});

test.for(['running', 'crashed'])("Firing shows a %s member's own outcome of an inline handler", async (how) => {
  const { bench, cluster, firing } = await open(3, threshold.replace(".topic('alerts')", ".post('http://pager')"));
  cluster.world.receiver.faults.add({ ...refusing, handler: null, member: 'm1' });
  await bench.write(1, { a: 9 }, undefined, 10_000);
  if (how === 'crashed') await bench.restart(1, 'crash');
  expect(firing().map(({ delivery }) => delivery)).toEqual(['delivered', 'failing', 'delivered']);
});
