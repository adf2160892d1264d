/** Members send a refused level again by themselves (rule D18). */
import { describe, expect, test } from 'vitest';
import type { HandlerSpec } from '../alerts/model/event.ts';
import { historyPages } from './read-history.ts';
import { isolate, silenceFor } from './silence-run.ts';
import type { ReceiverFault } from './sim-receiver.ts';
import type { TaskSettings } from './task-cluster.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const levels = `|alert().warn(lambda: "v" > 3).crit(lambda: "v" > 5)`;
const threshold = `${from}${levels}.category('c')${byHost}`;
const post: HandlerSpec = { topic: 'alerts', id: 'post', kind: 'post', options: null, match: '' };
const ada = { login: 'ada', author: '' };
const [ok, warning, critical] = [1, 4, 9];

const hosts = (count: number, value: number) =>
  Object.fromEntries(Array.from({ length: count }, (_, index) => [`h${index}`, value]));

async function open(count: number, scripts: Record<string, string> = { t: threshold }, settings?: TaskSettings) {
  const bench = await TaskBench.open(count, scripts, settings);
  const { cluster } = bench;
  const { receiver } = cluster.world;
  await bench.feed(20, { a: ok });

  return {
    bench,
    cluster,
    requests: () => receiver.requestCount,
    refuse: (mode: ReceiverFault['mode'], handler: string | null = null) => {
      receiver.faults.add({ mode, member: null, handler });
    },
    repair: () => receiver.faults.clear(),
    edit: (changes: Partial<HandlerSpec>) =>
      cluster.finish(cluster.member(0).handlers.replace('alerts', 'post', { ...post, ...changes })),
  };
}

describe.for([1, 3])('with %i members', (count) => {
  test.for(['status-404', 'status-410'] as const)(
    'a page arrives once after %s, with the tested field',
    async (mode) => {
      const { bench, cluster, refuse, repair } = await open(count);
      refuse(mode);
      await bench.feed(25, { a: critical });
      repair();
      await bench.feed(60, { a: critical });

      expect(cluster.deliveries.map(({ event }) => event)).toMatchObject([
        { id: 'a', level: 'CRITICAL', previousLevel: 'OK', fields: { v: critical } },
      ]);
    },
  );

  test('only the present level of each alert arrives', async () => {
    const { bench, refuse, repair } = await open(count);
    refuse('status-404');
    await bench.feed(8, { ended: critical, fell: critical });
    await bench.feed(8, { ended: ok, fell: warning });
    repair();
    await bench.feed(40, { ended: ok, fell: warning });

    expect(bench.told().sort()).toEqual(['ended=OK', 'fell=WARNING']);
  });

  test('a refusal without an obstacle is never repeated, because the page may have arrived', async () => {
    const { bench, cluster, refuse, repair } = await open(count);
    refuse('status-400');
    await bench.feed(10, { a: critical });
    repair();
    cluster.serviceSettings = 'changed';
    await bench.restart();
    await bench.feed(60, { a: critical });

    expect(bench.told()).toEqual([]);
  });

  test.for(['wrong-key', 'wrong-password'] as const)(
    '%s gets no probe, and pages once it is corrected',
    async (mode) => {
      const { bench, cluster, requests, refuse, repair } = await open(count);
      refuse(mode);
      await bench.feed(10, hosts(3, critical));
      const before = requests();
      await bench.feed(60, hosts(3, critical));
      expect(requests()).toBe(before);

      repair();
      cluster.serviceSettings = 'corrected';
      await bench.feed(15, hosts(3, critical));
      expect(bench.told().sort()).toEqual(['h0=CRITICAL', 'h1=CRITICAL', 'h2=CRITICAL']);
    },
  );

  test('a password that is still wrong is tried for one alert only', async () => {
    const { bench, cluster, requests, refuse } = await open(count);
    refuse('wrong-password');
    await bench.feed(10, hosts(5, critical));
    const before = requests();
    cluster.serviceSettings = 'still wrong';
    await bench.feed(60, hosts(5, critical));

    expect(requests() - before).toBe(count);
  });

  test('a handler that is corrected right after the refusal gets the page', async () => {
    const { bench, refuse, repair, edit } = await open(count);
    refuse('wrong-key');
    await bench.write(100, { a: critical });
    repair();
    await edit({ options: { url: 'http://right' } });
    await bench.wait(10_000);

    expect(bench.told()).toEqual(['a=CRITICAL']);
  });

  test.for(['stop', 'crash'] as const)('after a %s, new data ends an alert before its page is sent', async (how) => {
    const { bench, refuse, repair } = await open(count);
    refuse('wrong-key');
    await bench.feed(5, { ended: critical, lasting: critical });
    repair();
    await bench.restart(0, how);
    await bench.feed(40, { ended: ok, lasting: critical });

    expect(bench.told()).toEqual(['ended=OK', 'lasting=CRITICAL']);
  });

  test('a silence holds the page back until it ends', async () => {
    const { bench, cluster, refuse, repair } = await open(count);
    refuse('status-410');
    await bench.feed(3, { a: critical });
    await cluster.finish(cluster.member(0).silences.add(silenceFor(cluster, { topic: 'alerts' }, 60), ada));
    repair();
    await bench.feed(55, { a: critical });
    expect(bench.told()).toEqual([]);

    await bench.feed(15, { a: critical });
    expect(bench.told()).toEqual(['a=CRITICAL']);
  });

  test.for(['acknowledgement', 'inhibitor', 'narrowed match', 'deletion'])(
    'the page is held back by: %s',
    async (hold) => {
      const parent = `stream|from().measurement('p')|alert().crit(lambda: "v" > 0).inhibit('c').topic('parents')`;
      const { bench, cluster, refuse, repair, edit } = await open(count, { t: threshold, parent });
      refuse('status-410');
      await bench.feed(3, { a: critical });

      if (hold === 'inhibitor') await bench.lines(100, ['p v=1']);
      else if (hold === 'narrowed match') await edit({ match: `"h" != 'a'` });
      else if (hold === 'deletion') cluster.delete('t');
      else cluster.world.track(cluster.member(0).silences.acknowledge([{ topic: 'alerts', id: 'a' }], ada), () => {});
      repair();
      await bench.feed(60, { a: critical });

      expect(bench.told()).toEqual([]);
    },
  );

  test("a refused WARNING doesn't undo another rule's CRITICAL", async () => {
    const early = `${from}|alert().warn(lambda: "v" > 3)${byHost}`;
    const late = `${from}|alert().crit(lambda: "v" > 5)${byHost.replace('alerts', 'urgent')}`;
    const { bench, cluster, refuse, repair } = await open(count, { early, late });
    await cluster.finish(cluster.member(0).handlers.create({ ...post, topic: 'urgent' }));
    refuse('status-410');
    await bench.feed(3, { a: warning });
    repair();
    await bench.feed(60, { a: critical });

    expect(bench.told()).toEqual(['a=CRITICAL']);
  });

  test('a resent page that fails holds up no OK', async () => {
    const { bench, refuse, repair } = await open(count);
    refuse('status-410');
    await bench.feed(3, { a: critical });
    repair();
    refuse('status-503');
    await bench.feed(30, { a: critical });
    await bench.feed(10, { a: ok });
    repair();
    await bench.feed(40, { a: ok });

    expect(bench.told()).toEqual(['a=OK']);
  });

  test.for([0, 4_000])(
    "a page arrives once after a script's URL is corrected on members %i ms apart",
    async (apartMs) => {
      const script = (url: string) => `${from}${levels}.id('{{ index .Tags "h" }}').stateChangesOnly().post('${url}')`;
      const { bench, cluster, refuse, repair } = await open(
        count,
        { t: script('http://typo') },
        { sharing: [0, 1, 2] },
      );
      refuse('wrong-key');
      await bench.feed(10, { a: critical });
      repair();

      for (let member = 0; member < count; member++) {
        cluster.define('t', script('http://pager'), [member]);
        await bench.wait(apartMs);
      }
      await bench.feed(30, { a: critical });
      expect(bench.told()).toEqual(['a=CRITICAL']);

      // The script topic is deleted while nobody runs it, and is then filled again.
      for (let member = 0; member < count; member++) cluster.tasks(member).delete('t');
      await bench.wait(200_000);
      cluster.define('t', script('http://pager'));
      await bench.feed(30, { a: critical });
      await bench.feed(10, { a: ok });
      expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
    },
  );

  test("an OK arrives after a script's URL is corrected, and a delivered page is neither repeated nor credited to it", async () => {
    const script = (url: string) => `${from}${levels}.id('{{ index .Tags "h" }}').stateChangesOnly().post('${url}')`;
    const { bench, cluster, refuse, repair } = await open(count, { t: script('http://old') }, { sharing: [0, 1, 2] });
    await bench.feed(3, { a: critical, b: critical });
    refuse('wrong-key');
    await bench.feed(10, { a: ok, b: critical });
    repair();

    cluster.define('t', script('http://new'));
    await bench.feed(30, { a: ok, b: critical });
    expect(bench.told()).toEqual(['a=CRITICAL', 'b=CRITICAL', 'a=OK']);
    expect(cluster.member(0).topics.firing()).toMatchObject([{ id: 'b', delivery: 'unknown' }]);
  });

  test.for([30, 1])('a refusal follows its receiver if a handler is put in front of it %i s later', async (seconds) => {
    const script = (posts: string) => `${from}${levels}.id('{{ index .Tags "h" }}').stateChangesOnly()${posts}`;
    const { bench, cluster, refuse, repair } = await open(
      count,
      { t: script(".post('http://a')") },
      { sharing: [0, 1, 2] },
    );
    refuse('status-404');
    await bench.feed(seconds, { a: critical });

    cluster.define('t', script(".post('http://c').post('http://a')"));
    await bench.feed(130, { a: critical });
    expect(cluster.member(0).topics.firing()).toMatchObject([{ delivery: 'failing', failure: { handler: 'post-1' } }]);

    repair();
    await bench.feed(90, { a: critical });
    expect(bench.told()).toEqual(['a=CRITICAL']);
    expect(cluster.member(0).topics.firing()).toMatchObject([{ delivery: 'delivered' }]);
  });

  test("a script's refusals outlast the start with which its handler becomes shared", async () => {
    const script = `${from}${levels}.id('{{ index .Tags "h" }}').stateChangesOnly().post('http://pager')`;
    const sharing: number[] = [];
    const { bench, cluster, refuse, repair } = await open(count, { t: script }, { sharing });
    await bench.feed(3, { a: critical, b: ok });
    cluster.deliveries.splice(0);
    refuse('wrong-key');
    await bench.feed(10, { a: ok, b: critical });

    sharing.push(0, 1, 2);
    for (let member = 0; member < count; member++) await bench.restart(member);
    await bench.feed(60, { a: ok, b: critical });
    expect(cluster.member(0).topics.firing()).toMatchObject([{ topic: 'script:t', id: 'b', delivery: 'failing' }]);

    repair();
    await bench.restart(0);
    await bench.feed(60, { a: ok, b: critical });
    expect(bench.told().sort()).toEqual(['a=OK', 'b=CRITICAL']);
  });

  test('a receiver gets one probe at a time for all its scripts, and then each page once', async () => {
    const script = `${from}${levels}.id('{{ .TaskName }}').stateChangesOnly().post('http://pager')`;
    const scripts = Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`t${index}`, script]));
    const { bench, requests, refuse, repair } = await open(count, scripts, { sharing: [0, 1, 2] });
    refuse('status-410');
    await bench.feed(60, { a: critical });
    expect(requests()).toBe(20 + 4);

    repair();
    await bench.feed(45, { a: critical });
    expect(bench.told().sort()).toEqual(
      Object.keys(scripts)
        .map((id) => `${id}=CRITICAL`)
        .sort(),
    );
  });
});

test('probes become rarer, until they are five minutes apart', async () => {
  const { bench, requests, refuse } = await open(1);
  refuse('status-404');
  await bench.feed(1, hosts(50, critical));
  await bench.wait(3_600_000);
  const before = requests();
  await bench.wait(3_600_000);

  expect(requests() - before).toBe(12);
});

test('a level is not sent after handler-retry-for', async () => {
  const { bench, refuse, repair } = await open(1);
  refuse('wrong-key');
  await bench.feed(1, { a: critical });
  await bench.wait(25 * 3_600_000);
  repair();
  await bench.restart();
  await bench.feed(30, { a: critical });

  expect(bench.told()).toEqual([]);
});

test('a refused login is sent again when the receiver accepts something, and a refused request is not', async () => {
  const { bench, refuse, repair } = await open(1);
  for (const mode of ['wrong-key', 'wrong-password'] as const) {
    refuse(mode);
    await bench.feed(3, { [mode]: critical });
    repair();
  }
  await bench.feed(30, { fresh: critical });

  expect(bench.told()).toEqual(['fresh=CRITICAL', 'wrong-password=CRITICAL']);
});

test("one script's event that keeps failing holds up no other script at that receiver", async () => {
  const script = `${from}${levels}.id('{{ .TaskName }}').stateChangesOnly().post('http://pager')`;
  const { bench, cluster, refuse, repair } = await open(1, { bad: script, good: script }, { sharing: [0] });
  refuse('status-410');
  await bench.feed(3, { a: critical });
  repair();
  const [first] = cluster.member(0).handlers.inScripts();
  refuse('status-503', `script:bad/${first?.id}`);
  await bench.feed(40, { a: critical });

  expect(bench.told()).toEqual(['good=CRITICAL']);
});

test('the obstacle outlasts a crash, also once its note is in a full block of the history', async () => {
  const { bench, refuse, repair } = await open(1);
  refuse('wrong-key');
  await bench.feed(10, hosts(200, critical));
  repair();
  await bench.restart(0, 'crash');
  await bench.feed(40, hosts(200, critical));

  expect(new Set(bench.told()).size).toBe(200);
});

test('a refused OK arrives although a later fault was silenced from start to end', async () => {
  const { bench, cluster, refuse, repair } = await open(3, { t: threshold.replace('alerts', 'raw') });
  const forwarder = { topic: 'raw', id: 'on', kind: 'publish', options: { topics: ['alerts'] }, match: '' };
  await cluster.finish(cluster.member(0).handlers.create(forwarder));
  await bench.feed(3, { a: critical });
  refuse('status-410');
  await bench.feed(3, { a: ok });
  await cluster.finish(cluster.member(0).silences.add(silenceFor(cluster, { topic: 'raw' }, 60), ada));
  await bench.feed(3, { a: critical });
  await bench.feed(3, { a: ok });
  repair();
  await bench.feed(30, { a: ok });

  expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
});

test('a password that is corrected while the refusal waits for another owner pages', async () => {
  const { bench, cluster, refuse, repair } = await open(2);
  refuse('wrong-password');
  isolate(cluster, 1);
  await bench.feed(10, { a: critical });
  repair();
  cluster.serviceSettings = 'corrected';
  await bench.feed(3, { a: critical });
  cluster.world.network.healAll();
  await bench.feed(60, { a: critical });

  expect(bench.told()).toEqual(['a=CRITICAL']);
});

test('probes are no further losses, and the API says that the level will follow', async () => {
  const { bench, cluster, refuse } = await open(1);
  refuse('status-404');
  await bench.feed(60, { a: critical });
  const { topics } = cluster.member(0);
  const [entry] = (await historyPages(cluster, 0)).flatMap(({ entries }) => entries);

  expect(topics.firing()).toMatchObject([{ failure: { attempts: 5, 'given-up': true, obstacle: 'address' } }]);
  expect(topics.owners().backlogs).toMatchObject([{ 'given-up': 1 }]);
  expect(entry).toMatchObject({ handlers: [{ obstacle: 'address' }, { obstacle: 'address' }] });
});

test('the living owners probe without waiting for a dead one', async () => {
  const { bench, cluster, refuse, repair } = await open(3);
  cluster.crash(2);
  await bench.feed(20, { a: ok });
  refuse('status-404');
  await bench.feed(20, { a: critical });
  repair();
  await bench.feed(40, { a: critical });

  expect(bench.told()).toEqual(['a=CRITICAL']);
});

test("a member that is cut off doesn't page after the others' OK", async () => {
  const { bench, cluster, refuse, repair } = await open(3);
  refuse('status-410');
  await bench.feed(2, { a: critical });
  isolate(cluster, 2);
  await bench.feed(20, { a: ok }, [0, 1]);
  repair();
  await bench.wait(120_000);

  expect(bench.told()).toEqual(['a=OK']);
});

describe("a script's handler that each member serves by itself", () => {
  const script = `${from}${levels}.id('{{ index .Tags "h" }}').stateChangesOnly().post('http://pager')`;

  test.for([
    { absence: 'restart', refused: ok, later: critical, told: 'a=CRITICAL' },
    { absence: 'restart', refused: critical, later: ok, told: 'a=OK' },
    { absence: 'gap', refused: ok, later: critical, told: 'a=CRITICAL' },
  ])("gets no old level after a $absence and the others' $told", async ({ absence, refused, later, told }) => {
    const { bench, cluster, refuse, repair } = await open(3, { t: script });
    await bench.feed(3, { a: later });
    cluster.deliveries.splice(0);
    refuse('status-410');
    await bench.feed(3, { a: refused });

    if (absence === 'restart') cluster.stop(2);
    repair();
    await bench.feed(2, { a: later }, [0, 1]);
    if (absence === 'restart') await cluster.start(2);
    await bench.wait(120_000);

    expect(bench.told()).toEqual([told, told]);
  });

  test('gets all refused levels soon, although no newer data comes and a member is frozen', async () => {
    const { bench, cluster, refuse, repair } = await open(3, { t: script });
    refuse('status-410');
    await bench.feed(2, hosts(300, critical));
    await bench.wait(5_000);
    cluster.process(2).freeze();
    repair();
    await bench.wait(50_000);

    expect(bench.told()).toHaveLength(2 * 300);
  });
});

describe('a member that wakes alone', () => {
  /** The last member is frozen. The others' probes wait in its sockets. */
  async function freezeDuringRefusal(count: number) {
    const opened = await open(count);
    const others = [...Array(count - 1).keys()];
    opened.refuse('status-410');
    await opened.bench.feed(8, { a: critical });
    opened.cluster.process(count - 1).freeze();
    await opened.bench.feed(25, { a: critical }, others);
    return { ...opened, others, lone: count - 1 };
  }

  test.for([2, 3])("doesn't page after the OK of the others, with %i members", async (count) => {
    const { bench, cluster, repair, others, lone } = await freezeDuringRefusal(count);
    isolate(cluster, lone);
    repair();
    await bench.feed(15, { a: ok }, others);
    for (const member of others) cluster.crash(member);
    cluster.process(lone).thaw();
    await bench.wait(180_000);

    expect(bench.told()).toEqual(['a=OK']);
  });

  test('pages once its own data confirms the fault', async () => {
    const { bench, cluster, repair, lone } = await freezeDuringRefusal(2);
    cluster.crash(0);
    repair();
    cluster.process(lone).thaw();
    await bench.wait(60_000);
    expect(bench.told()).toEqual([]);

    await bench.feed(90, { a: critical }, [lone]);
    expect(bench.told()).toEqual(['a=CRITICAL']);
  });
});

test('members that have all stalled send the page once they have reached each other', async () => {
  const { bench, cluster, refuse, repair } = await open(3);
  refuse('status-410');
  await bench.feed(3, { a: critical });
  for (const member of [0, 1, 2]) cluster.process(member).freeze();
  await bench.wait(20_000);
  repair();
  for (const member of [0, 1, 2]) cluster.process(member).thaw();
  await bench.wait(90_000);

  expect(bench.told()).toEqual(['a=CRITICAL']);
});
