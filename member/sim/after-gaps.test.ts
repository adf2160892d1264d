import { describe, expect, test } from 'vitest';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const woken = 2;

function silence(cluster, members) {
  for (const member of members) cluster.process(member).freeze();
}

describe('a member that wakes from a freeze, and gets its backlog with holes', () => {
  const tooFew = `${from}|window().period(20s).every(10s).align().fillPeriod()|count('v')|alert().crit(lambda: "count" < 15)${byHost}`;

  /** The backlog begins with its oldest point, so the warm-up is over by the time of its newest. */
  async function wake({ script = tooFew, isLate = false, beforeThaw = () => undefined, frozen = [woken] } = {}) {
    const bench = await TaskBench.open(3, { t: script });
    const { cluster } = bench;
    const others = [0, 1, 2].filter((member) => !frozen.includes(member));
    await bench.feed(40, { a: 1 });

    const firstSecond = cluster.wallSeconds;
    silence(cluster, frozen);
    await bench.feed(40, { a: 1 }, others);
    beforeThaw(cluster);

    const backlog = [0, 10, 20, 30, 39].map((second) => `m,h=a v=1 ${firstSecond + second}`);
    const deliver = () => {
      for (const line of backlog) cluster.write(line, frozen);
    };
    if (!isLate) deliver();
    for (const member of frozen) cluster.process(member).thaw();

    // A real member may look at its timers before it has read a write.
    if (isLate) await bench.wait(50).then(deliver);
    return bench;
  }

  test.for([false, true])('pages nobody if the others have every point (timers first: %s)', async (isLate) => {
    const bench = await wake({ isLate });
    await bench.feed(90, { a: 1 });
    expect(bench.told()).toEqual([]);
  });

  test("still pages if the others don't answer", async () => {
    const bench = await wake({ beforeThaw: (cluster) => silence(cluster, [0, 1]) });
    await bench.feed(15, { a: 1 }, [woken]);
    expect(bench.told()[0]).toBe('a=CRITICAL');
  });

  test('still pages if all members have had the gap', async () => {
    const bench = await wake({ frozen: [0, 1, 2] });
    await bench.feed(60, { a: 1 });
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });

  test('pages once for a real fault that follows', async () => {
    const bench = await wake();
    await bench.feed(30, { a: 1 });
    for (let i = 0; i < 15; i++) {
      await bench.feed(1, { a: 1 });
      await bench.wait(2_000);
    }
    await bench.feed(40, { a: 1 });
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });

  test('ends no alert for too many', async () => {
    const bench = await wake({ script: tooFew.replace('< 15', '> 15') });
    await bench.feed(90, { a: 1 });
    expect(bench.told()).toEqual(['a=CRITICAL']);
  });
});

describe.for([1, 3])('a deadman on %i members, one of which wakes shortly before its next report', (count) => {
  async function wake(hosts) {
    const bench = await TaskBench.open(count, { t: `${from}|deadman(0.0, 30s)${byHost}` });
    const { cluster } = bench;
    const others = [0, 1].slice(0, count - 1);
    await bench.feed(88 - (cluster.wallSeconds % 30), { a: 1, b: 1 });

    // It is frozen just after a report, and has counted no point since.
    await bench.wait(3_000);
    silence(cluster, [count - 1]);
    await bench.feed(50, hosts, others);
    cluster.process(count - 1).thaw();
    await bench.wait(1_000);
    await bench.feed(90, hosts);
    return bench.told();
  }

  test('pages for no host that has been sending', async () => {
    expect(await wake({ a: 1, b: 1 })).toEqual([]);
  });

  test('pages for a host that has stopped', async () => {
    expect(await wake({ a: 1 })).toEqual(['b=CRITICAL']);
  });
});

describe.for(['freeze', 'restart'])("a deadman that gets a silent host's last points after a %s", (how) => {
  /** Returns what is told about a host that falls silent `after` seconds into the member's absence. */
  async function returning(after, { silentFor = 100, movesTo = [0, 1, 2] } = {}) {
    const bench = await TaskBench.open(3, { t: `${from}|deadman(0.0, 20s)${byHost}` });
    const { cluster } = bench;
    bench.isTelegraf = true;
    await bench.feed(65 - (cluster.wallSeconds % 20), { a: 1, b: 1 });

    const firstSecond = cluster.wallSeconds;
    if (how === 'freeze') silence(cluster, [woken]);
    else cluster.stop(woken);
    await bench.feed(after, { a: 1, b: 1 }, [0, 1]);
    await bench.feed(48 - after, { b: 1 }, [0, 1]);
    if (how === 'freeze') cluster.process(woken).thaw();
    else await cluster.start(woken);

    await bench.feed(10, { b: 1 });
    const backlog = Array.from({ length: after }, (_, second) => `m,h=a v=1 ${firstSecond + second}`);
    cluster.writeAsTelegraf(backlog.join('\n'), [woken]);
    await bench.feed(silentFor - 58 + after, { b: 1 });

    const meanwhile = bench.told();
    for (let second = 0; second < 45; second++) {
      cluster.writeAsTelegraf(`m,h=a v=1 ${cluster.wallSeconds}`, movesTo);
      await bench.feed(1, { b: 1 });
    }
    return [meanwhile, bench.told().slice(meanwhile.length)];
  }

  const truth = [['a=CRITICAL'], ['a=OK']];

  test('ends no alert', async () => {
    expect(await returning(5)).toEqual(truth);
  });

  test('holds back no page', async () => {
    expect(await returning(45, { silentFor: 40 })).toEqual(truth);
  });

  test('still ends the alert if the host returns only to that member', async () => {
    expect(await returning(5, { silentFor: 60, movesTo: [woken] })).toEqual(truth);
  });
});

describe.for(['freeze', 'restart'])('a rule that counts silent reports, as host_silent does, after a %s', (how) => {
  const silences = `|stats(2s).align()|difference('emitted').as('emitted')|stateCount(lambda: "emitted" == 0 AND isPresent("h"))`;
  const script = `${from}${silences}|alert().crit(lambda: "state_count" >= 14).critReset(lambda: "emitted" > 0)${byHost}`;

  /** Returns what is told 32 s after a host's last point, 60 s after the member's return, and once the host is back. */
  async function returning(after, movesTo = [0, 1, 2]) {
    const bench = await TaskBench.open(3, { t: script });
    const { cluster } = bench;
    bench.isTelegraf = true;
    await bench.feed(69 - (cluster.wallSeconds % 20), { a: 1, b: 1 });

    const backlog = Array.from({ length: after }, (_, second) => `m,h=a v=1 ${cluster.wallSeconds + second}`);
    if (how === 'freeze') silence(cluster, [woken]);
    else cluster.stop(woken);
    await bench.feed(after, { a: 1, b: 1 }, [0, 1]);

    const told = [];
    for (let second = after; second < 108; second++) {
      if (second === 48 && how === 'freeze') cluster.process(woken).thaw();
      if (second === 48 && how === 'restart') await cluster.start(woken);
      if (second === 53) cluster.writeAsTelegraf(backlog.join('\n'), [woken]);
      if (second === after + 32) told.push(bench.told());
      await bench.feed(1, { b: 1 }, second < 48 ? [0, 1] : [0, 1, 2]);
    }
    told.push(bench.told());

    for (let second = 0; second < 20; second++) {
      cluster.writeAsTelegraf(`m,h=a v=1 ${cluster.wallSeconds}`, movesTo);
      await bench.feed(1, { b: 1 });
    }
    return [...told, bench.told()];
  }

  const truth = [['a=CRITICAL'], ['a=CRITICAL'], ['a=CRITICAL', 'a=OK']];

  test("ends no alert with a silent host's last points", async () => {
    expect(await returning(5)).toEqual(truth);
  });

  test('holds back no page because it has begun to count later', async () => {
    expect(await returning(30)).toEqual(truth);
  });

  test('still ends the alert if the host returns only to that member', async () => {
    expect(await returning(5, [woken])).toEqual(truth);
  });
});

describe.for([5, 45])("a deadman that returns %i s after the others' restart, and gets old points", (wait) => {
  async function returning(movesTo) {
    const bench = await TaskBench.open(3, { t: `${from}|deadman(0.0, 20s)${byHost}` });
    const { cluster } = bench;
    bench.isTelegraf = true;
    await bench.feed(65 - (cluster.wallSeconds % 20), { a: 1, b: 1 });

    const backlog = Array.from({ length: 5 }, (_, second) => `m,h=a v=1 ${cluster.wallSeconds + second}`);
    cluster.stop(woken);
    await bench.feed(5, { a: 1, b: 1 }, [0, 1]);
    await bench.feed(50, { b: 1 }, [0, 1]);
    for (const member of [0, 1]) {
      cluster.stop(member);
      await cluster.start(member);
      await bench.feed(3, { b: 1 }, [0, 1]);
    }

    await bench.feed(wait, { b: 1 }, [0, 1]);
    await cluster.start(woken);
    await bench.feed(10, { b: 1 });
    cluster.writeAsTelegraf(backlog.join('\n'), [woken]);
    await bench.feed(60, { b: 1 });

    const meanwhile = bench.told();
    for (let second = 0; second < 45; second++) {
      cluster.writeAsTelegraf(`m,h=a v=1 ${cluster.wallSeconds}`, movesTo);
      await bench.feed(1, { b: 1 });
    }
    return [meanwhile, bench.told().slice(meanwhile.length)];
  }

  test('ends the alert only when the host returns', async () => {
    expect(await returning([0, 1, 2])).toEqual([['a=CRITICAL'], ['a=OK']]);
  });

  test('ends it too if the host returns only to that member', async () => {
    expect(await returning([woken])).toEqual([['a=CRITICAL'], ['a=OK']]);
  });
});

describe('a member that has missed runs of a batch rule', () => {
  const epochMs = Date.parse('2026-10-01T00:00:00Z');
  const counting = (schedule) =>
    `batch|query('SELECT v FROM "db"."rp".m').groupBy('h').period(10s)${schedule}|mean('v')
      |stateCount(lambda: "mean" > 5.0)|alert().crit(lambda: "state_count" >= 3)${byHost}`;
  const schedules = ['.every(10s).align()', '.every(10s)', ".cron('*/10 * * * * * *')"];

  const freezing = (cluster, isOn) => cluster.process(woken)[isOn ? 'freeze' : 'thaw']();
  const cutOff = (cluster, isOn) => cluster.setInfluxDown(woken, isOn);

  /** `badRuns` are the seconds of the runs that find the fault. The member misses the one at 40 s. */
  async function miss(how, schedule, badRuns, untilSecond = 53) {
    const bench = await TaskBench.open(3, { t: counting(schedule) });
    const { cluster } = bench;
    cluster.answerQuery = (statement) => {
      const stopMs = Date.parse(/time < '(.+?)'/.exec(statement)[1]);
      const run = 10 * Math.floor((stopMs - epochMs) / 10_000);
      const values = [[new Date(stopMs - 1_000).toISOString(), badRuns.includes(run) ? 9 : 1]];
      const series = [{ name: 'm', tags: { h: 'a' }, columns: ['time', 'v'], values }];
      return JSON.stringify({ results: [{ series }] });
    };

    const runUntil = (second) => bench.wait(1_000 * second - cluster.world.nowMs);
    await runUntil(36);
    how(cluster, true);
    await runUntil(untilSecond);
    how(cluster, false);
    return { bench, cluster, runUntil };
  }

  test.for(schedules)('pages nobody after a freeze: %s', async (schedule) => {
    const { bench, runUntil } = await miss(freezing, schedule, [20, 30, 50]);
    await runUntil(120);
    expect(bench.told()).toEqual([]);
  });

  test('pages nobody after its query has failed', async () => {
    const { bench, runUntil } = await miss(cutOff, schedules[0], [20, 30, 50], 45);
    await runUntil(120);
    expect(bench.told()).toEqual([]);
  });

  test('pages with the others if the fault has returned for good', async () => {
    const { bench, runUntil } = await miss(freezing, schedules[0], [20, 30, 50, 60, 70, 80]);
    await runUntil(120);
    expect(bench.toldAt()).toEqual(['a=CRITICAL@70', 'a=OK@90']);
  });

  test("doesn't end the others' alert with its shorter count, but with the recovery", async () => {
    const { bench, cluster, runUntil } = await miss(cutOff, schedules[0], [40, 50, 60, 70, 80, 90, 100], 65);
    for (const member of [0, 1]) cluster.setInfluxDown(member, true);
    await runUntil(130);
    expect(bench.toldAt()).toEqual(['a=CRITICAL@60', 'a=OK@110']);
  });

  test("still pages if the others don't answer", async () => {
    const { bench, cluster, runUntil } = await miss(cutOff, schedules[0], [20, 30, 40, 50, 60], 45);
    silence(cluster, [0, 1]);
    await runUntil(52.5);
    expect(cluster.computed.at(-1)?.level).toBe('CRITICAL');
    await runUntil(120);
    expect(bench.told().at(-2)).toBe('a=CRITICAL');
  });

  test('still pages if it was the only one that has not died', async () => {
    const { bench, cluster, runUntil } = await miss(cutOff, schedules[0], [30, 40, 50, 60, 70], 45);
    for (const member of [0, 1]) cluster.crash(member);
    await runUntil(120);
    expect(bench.toldAt()).toEqual(['a=CRITICAL@60', 'a=OK@80']);
  });

  test('still pages if all members have missed that run', async () => {
    const everywhere = (cluster, isOn) => {
      for (const member of [0, 1, 2]) cluster.setInfluxDown(member, isOn);
    };
    const { bench, runUntil } = await miss(everywhere, schedules[0], [20, 30, 40, 50], 45);
    await runUntil(120);
    expect(bench.toldAt()).toEqual(['a=CRITICAL@50', 'a=OK@60']);
  });
});

describe.for([
  ['a deadman', '|deadman(0.0, 10s)'],
  [
    'a count of silent reports',
    `|stats(1s).align()|difference('emitted').as('emitted')|stateCount(lambda: "emitted" == 0 AND isPresent("h"))|alert().crit(lambda: "state_count" >= 14).critReset(lambda: "emitted" > 0)`,
  ],
])("%s whose alert is cleared while a woken member still counts the host's last points", ([, rule]) => {
  test('stays cleared, and watches the host again once it returns', async () => {
    const bench = await TaskBench.open(3, { t: `${from}${rule}${byHost}` });
    const { cluster } = bench;
    bench.isTelegraf = true;
    await bench.feed(61 - (cluster.wallSeconds % 20), { a: 1, b: 1 });

    const backlog = Array.from({ length: 3 }, (_, second) => `m,h=a v=1 ${cluster.wallSeconds + second}`);
    silence(cluster, [woken]);
    await bench.feed(3, { a: 1, b: 1 }, [0, 1]);
    await bench.feed(32, { b: 1 }, [0, 1]);
    cluster.process(woken).thaw();
    cluster.writeAsTelegraf(backlog.join('\n'), [woken]);
    await bench.feed(7, { b: 1 });

    cluster.world.track(cluster.member(0).topics.clear('alerts', 'a'), () => undefined);
    await bench.feed(60, { b: 1 });
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);

    await bench.feed(25, { a: 1, b: 1 });
    await bench.feed(35, { b: 1 });
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=CRITICAL']);
  });
});
