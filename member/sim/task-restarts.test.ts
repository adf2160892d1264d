/** Restarts and edits change nothing for the person on call (rule D32). */
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { warningTexts } from '../health/warnings/warning.ts';
import { source } from './sim-tasks.ts';
import { byHost, from, TaskBench } from './testing/task-bench.ts';

const hot = `|alert().crit(lambda: "v" > 5)`;
const lasting = `${from}|stateDuration(lambda: "v" > 5)|alert().crit(lambda: "state_duration" >= 20)${byHost}`;
const summed = `${from}|window().period(60s).every(10s).align()|sum('v')|alert().crit(lambda: "sum" > 40)${byHost}`;

const interruptions = {
  restart: (bench) => bench.restart(),
  reload: (bench, script) => bench.cluster.define('t', script),
  renumbering: (bench, script) => bench.cluster.define('t', script.replace(from, `${from}|where(lambda: "v" >= 0)`)),
};

describe.for(Object.entries(interruptions))('%s', ([, interrupt]) => {
  test('keeps a stateDuration, and the time since when', async () => {
    const bench = await TaskBench.open(1, { t: lasting });
    for (const second of [0, 10, 20]) await bench.write(second, { a: 9, b: second === 0 ? 1 : 9 });
    await interrupt(bench, lasting);
    await bench.write(30, { a: 9, b: 9 });
    await bench.write(40, { a: 1, b: 9 });
    expect(bench.toldAt()).toEqual(['a=CRITICAL@20', 'b=CRITICAL@30', 'a=OK@40']);
    expect(bench.cluster.deliveries[2].event.durationNs).toBe(20_000_000_000n);
  });

  test('keeps the level of each group that shares an ID', async () => {
    const script = `${from}${hot}.id('all').stateChangesOnly().topic('alerts')`;
    const bench = await TaskBench.open(1, { t: script });
    await bench.write(0, { a: 9, b: 1 });
    await interrupt(bench, script);
    await bench.write(10, { b: 1, a: 9 });
    await bench.write(20, { b: 1, a: 1 });
    expect(bench.toldAt()).toEqual(['all=CRITICAL@0', 'all=OK@20']);
  });

  test('keeps the state of inline handlers', async () => {
    const script = `${from}${hot}.id('{{ index .Tags "h" }}').stateChangesOnly().post('http://inbox')`;
    const bench = await TaskBench.open(1, { t: script });
    await bench.write(0, { a: 9, b: 9 });
    await interrupt(bench, script);
    await bench.write(10, { a: 9, b: 1 });
    expect(bench.told().slice(2)).toEqual(['b=OK']);
    expect(bench.cluster.deliveries[2].event.previousLevel).toBe('CRITICAL');
  });

  test("keeps an inline handler's backlog ahead of its new events", async () => {
    const script = `${from}${hot}.id('{{ index .Tags "h" }}').stateChangesOnly().post('http://inbox')`;
    const bench = await TaskBench.open(1, { t: script });
    const { faults } = bench.cluster.world.receiver;
    faults.add({ mode: 'down', member: null, handler: null });
    await bench.write(0, { a: 9 }, undefined, 20_000);
    await interrupt(bench, script);
    faults.clear();
    await bench.write(10, { a: 1 }, undefined, 60_000);
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });

  test('lets a window lower a level only once it is full', async () => {
    const bench = await TaskBench.open(1, { t: summed });
    for (let second = 0; second <= 60; second += 10) await bench.write(second, { a: 9 });
    await interrupt(bench, summed);
    await bench.write(70, { a: 1 });
    expect(warningTexts(bench.cluster.member(0).tasks.warmUpWarnings())).toEqual([
      expect.stringContaining('1 task is warming up: t;'),
    ]);
    for (let second = 80; second <= 140; second += 10) await bench.write(second, { a: 1 });
    expect(bench.toldAt()).toEqual(['a=CRITICAL@50', 'a=OK@130']);
    expect(bench.cluster.member(0).tasks.warmUpWarnings()).toEqual([]);
  });

  test('keeps the hosts that a deadman knows, and ends its alerts under their IDs', async () => {
    const script = `${from}|deadman(0.0, 5s).stateChangesOnly().topic('alerts')`;
    const bench = await TaskBench.open(1, { t: script });
    await bench.feed(12, { a: 1, b: 1, c: 1 });
    await bench.feed(12, { a: 1, b: 1 });
    await interrupt(bench, script);
    await bench.feed(15, { a: 1 });
    await bench.feed(10, { a: 1, b: 1, c: 1 });
    const levelsOf = (host) => bench.told().filter((one) => one.startsWith(`h=${host}:`));
    expect(levelsOf('a')).toEqual([]);
    expect(levelsOf('b')).toEqual([expect.stringMatching(/CRITICAL$/), expect.stringMatching(/OK$/)]);
    expect(levelsOf('c')).toEqual([`h=c:from1 for task 't'=CRITICAL`, `h=c:from1 for task 't'=OK`]);
  });
});

test('a level is on disk as soon as its event is', async () => {
  const bench = await TaskBench.open(1, { t: lasting });
  for (const second of [0, 20]) await bench.write(second, { a: 9 }, undefined, 100);
  await bench.restart(0, 'crash');
  await bench.write(30, { a: 9 });
  await bench.write(40, { a: 1 });
  expect(bench.toldAt()).toEqual(['a=CRITICAL@20', 'a=OK@40']);
});

test('an edited threshold is judged on the next window', async () => {
  const bench = await TaskBench.open(1, { t: summed });
  for (let second = 0; second <= 60; second += 10) await bench.write(second, { a: 9 });
  bench.cluster.define('t', summed.replace('> 40', '> 400'));
  for (let second = 70; second <= 140; second += 10) await bench.write(second, { a: 9 });
  expect(bench.toldAt()).toEqual(['a=CRITICAL@50', 'a=OK@70']);
});

describe.for([1, 3])('an edit during an incident, with %i members,', (count) => {
  const held = (warn: number, crit: number, hold = 20): string => `${from}
    |stateDuration(lambda: "v" > ${warn}).as('w')|stateDuration(lambda: "v" > ${crit}).as('c')
    |alert().warn(lambda: "w" >= ${hold}).crit(lambda: "c" >= ${hold})${byHost}`;

  test.for([20, 3_600])(
    'lowers it at once to the level of the new limits, if they must hold for %i s',
    async (hold) => {
      const bench = await TaskBench.open(count, { t: held(3, 5, hold) });
      for (const second of [-2 * hold, -hold]) await bench.write(second, { a: 9 });
      bench.cluster.define('t', held(4, 10, hold));
      for (const second of [1 - hold, -hold / 2, 10]) await bench.write(second, { a: 9 });
      expect(bench.toldAt()).toEqual([`a=CRITICAL@${-hold}`, `a=WARNING@${1 - hold}`]);
    },
  );

  test('does not delay its recovery', async () => {
    const script = `${from}|stateDuration(lambda: "v" > 5).as('bad')|stateDuration(lambda: "v" <= 5).as('good')
      |alert().crit(lambda: "bad" >= 10).critReset(lambda: "good" >= 20)${byHost}`;
    const bench = await TaskBench.open(count, { t: script });
    for (const second of [0, 10, 20]) await bench.write(second, { a: second < 20 ? 9 : 1 });
    bench.cluster.define('t', `${script}.details('new')`);
    for (const second of [30, 40, 50]) await bench.write(second, { a: 1 });
    expect(bench.toldAt()).toEqual(['a=CRITICAL@10', 'a=OK@40']);
  });
});

test('a difference of stats misses no point just before or after a reload', async () => {
  const script = `${from}|stats(2s).align()|difference('emitted')|stateCount(lambda: "difference" == 0)
    |alert().crit(lambda: "state_count" >= 7)${byHost}`;
  const bench = await TaskBench.open(1, { t: script });
  for (let round = 0; round < 4; round++) {
    await bench.write(10 * round, { before: 1 }, undefined, 1);
    if (round === 2) bench.cluster.define('t', script);
    await bench.write(10 * round, { after: 1 }, undefined, 10_000);
  }
  expect(bench.told()).toEqual([]);
});

test('state of two points does not count as warming up', async () => {
  const bench = await TaskBench.open(1, { t: `${from}|derivative('v')${hot}${byHost}` });
  await bench.write(0, { a: 1 });
  await bench.restart();
  expect(bench.cluster.member(0).tasks.warmUpWarnings()).toEqual([]);
});

test('an alert that is added above another one gets none of its state', async () => {
  const warn = `|alert().id('w').warn(lambda: "v" > 50).post('http://inbox')`;
  const crit = `${hot}.id('c').stateChangesOnly().post('http://inbox')`;
  const bench = await TaskBench.open(1, { t: `var data = ${from}\ndata${crit}` });
  await bench.write(0, { a: 9 });
  bench.cluster.define('t', `var data = ${from}\ndata${warn}\ndata${crit}`);
  await bench.write(10, { a: 9 });
  expect([bench.told(), bench.shown(0, 'main:t:alert2'), bench.shown(0, 'main:t:alert3')]).toEqual([
    ['c=CRITICAL'],
    [],
    ['c=CRITICAL'],
  ]);
});

test.for([
  ['a new filter on its tag', `${from}|where(lambda: "h" != 'b')`],
  ['another grouping', from.replace(`'h'`, `'h', 'rack'`)],
])('a deadman forgets a host after %s', async ([, edited]) => {
  const deadman = `|deadman(0.0, 5s)${byHost}`;
  const bench = await TaskBench.open(1, { t: from + deadman });
  await bench.feed(12, { a: 1, b: 1 });
  bench.cluster.define('t', edited + deadman);
  await bench.feed(20, { a: 1, b: 1 });
  expect(bench.told()).toEqual([]);
});

test('state without a period warms up for 15 minutes', async () => {
  const script = `${from}|cumulativeSum('v')|alert().crit(lambda: "cumulativeSum" > 100)${byHost}`;
  const bench = await TaskBench.open(1, { t: script });
  await bench.write(0, { a: 200 });
  await bench.restart();
  for (const second of [60, 900, 960]) await bench.write(second, { a: 1 });
  expect(bench.toldAt()).toEqual(['a=CRITICAL@0', 'a=OK@960']);
});

test('stopping a task raises no alert from half-joined points', async () => {
  const joined = `var b = stream|from().measurement('b')\nstream|from().measurement('a')|join(b).as('a', 'b').fill(0.0)`;
  const bench = await TaskBench.open(1, { t: `${joined}|alert().crit(lambda: "b.v" < 1).topic('alerts')` });
  await bench.lines(0, ['a v=5', 'b v=5']);
  await bench.lines(10, ['a v=5']);
  bench.cluster.tasks(0).runner.stop('t');
  await bench.wait(500);
  expect(bench.told()).toEqual([]);
});

describe('for random scripts and data', () => {
  const small = fc.integer({ min: 2, max: 6 });
  const reducer = fc.constantFrom('mean', 'max', 'min', 'sum', 'count', 'last', 'median');
  const stage = fc.oneof(
    fc.tuple(small, fc.constantFrom(0, 10, 20), reducer).map(([points, every, reduce]) => {
      const timing = every === 0 ? '' : `.every(${every}s).align()`;
      return `|window().period(${20 * points}s)${timing}|${reduce}('v')|eval(lambda: float("${reduce}")).as('v')`;
    }),
    fc
      .tuple(small, reducer)
      .map(
        ([points, reduce]) =>
          `|window().periodCount(${points}).everyCount(1)|${reduce}('v')|eval(lambda: float("${reduce}")).as('v')`,
      ),
    small.map((points) => `|movingAverage('v', ${points}).as('v')`),
    fc.constant(`|derivative('v').unit(10s)|eval(lambda: abs("v")).as('v')`),
    fc.constant(`|shift(30s)`),
    fc.constant(`|stateCount(lambda: "v" > 4.0)|eval(lambda: float("state_count") * 2.0).as('v')`),
    fc.constant(`|stateDuration(lambda: "v" > 4.0).unit(5s).as('v')`),
  );
  const script = fc
    .tuple(fc.array(stage, { maxLength: 2 }), fc.integer({ min: 2, max: 8 }), fc.boolean(), fc.boolean())
    .map(([stages, limit, hasWarn, repeats]) => {
      const levels = `.crit(lambda: "v" > ${limit}.0)${hasWarn ? `.warn(lambda: "v" > ${limit - 1}.0)` : ''}`;
      return `${from}${stages.join('')}|alert()${levels}${repeats ? byHost.replace('.stateChangesOnly()', '') : byHost}`;
    });
  /** Each value lasts for a few points. */
  const series = fc
    .array(fc.tuple(fc.integer({ min: 0, max: 9 }), small), { minLength: 10, maxLength: 10 })
    .map((runs) => runs.flatMap(([value, length]) => Array(length).fill(value)));
  const ending = fc.constantFrom(0, 9);

  async function play(text, points, interrupt) {
    const bench = await TaskBench.open(1, { t: text });
    for (const [index, values] of points.entries()) {
      await interrupt(bench, index);
      await bench.write(10 * index, values, undefined, 30);
    }
    await bench.wait(500);
    return { events: bench.cluster.deliveries.map(({ event }) => event), shown: bench.shown() };
  }

  test('an interruption adds no OK, and both runs end on the same levels', async () => {
    const cases = fc.record({
      script,
      a: series,
      b: series,
      ending,
      at: fc.nat(40),
      how: fc.constantFrom('restart', 'reload'),
    });
    await fc.assert(
      fc.property(cases, async ({ script: text, a, b, ending: last, at, how }) => {
        const points = Array.from({ length: 100 }, (_, index) => ({ a: a[index] ?? last, b: b[index] ?? 9 - last }));
        const whole = await play(text, points, () => undefined);
        const broken = await play(text, points, (bench, index) => index === at && interruptions[how](bench, text));
        const levelAt = ({ id, timeNs }) =>
          whole.events.findLast((one) => one.id === id && one.timeNs <= timeNs)?.level;
        const falseOks = broken.events.filter((event) => event.level === 'OK' && (levelAt(event) ?? 'OK') !== 'OK');
        expect(falseOks.map(({ id, timeNs }) => `${id} at ${timeNs}`)).toEqual([]);
        const open = ({ shown }) => shown.filter((one) => !one.endsWith('=OK'));
        expect(open(broken)).toEqual(open(whole));
      }),
      { numRuns: Number(process.env['PROPERTY_RUNS'] ?? 40) },
    );
  }, 3_600_000);
});

test('a stateDuration that was remembered is warm at once, and ends its alert on time', async () => {
  const lasting = `${from}|stateDuration(lambda: "v" == 0).as('calm')`;
  const script = `${lasting}|alert().crit(lambda: "v" > 0).critReset(lambda: "calm" >= 60)${byHost}`;
  const bench = await TaskBench.open(1, { t: script });
  await bench.write(100, { a: 1 });
  await bench.restart();
  for (const second of [110, 160, 170]) await bench.write(second, { a: 0 });
  expect(bench.toldAt()).toEqual(['a=CRITICAL@100', 'a=OK@170']);
});

test('a weekly series keeps its state across a restart', async () => {
  const week = 7 * 86_400;
  const bench = await TaskBench.open(1, { t: lasting });
  await bench.write(0, { a: 9 });
  await bench.restart();
  bench.cluster.tasks(0).runner.wake(1000 * week);
  await bench.write(week, { a: 9 });
  expect(bench.told()).toEqual(['a=CRITICAL']);
});

describe('after a reload, a barrier', () => {
  const counted = `|window().period(1ms)|sum('v')|alert().crit(lambda: "sum" > 5).stateChangesOnly().topic('alerts')`;

  test('ends the alert of a group that never reports again, once its window is warm', async () => {
    const script = `${from}|barrier().idle(1m).delete(TRUE)${counted}`;
    const bench = await TaskBench.open(1, { t: script });
    await bench.feed(2, { a: 9 });
    bench.cluster.define('t', script);
    await bench.wait(17 * 60_000);
    expect(bench.told()).toEqual(['m:h=a=CRITICAL', 'm:h=a=OK']);
  });

  test("lets a restored group's backlog pass", async () => {
    const script = `${from}|barrier().idle(5s)${hot}${byHost}`;
    const bench = await TaskBench.open(1, { t: script });
    await bench.write(0, { a: 9 });
    bench.cluster.define('t', script);
    await bench.wait(30_000);
    await bench.write(1, { a: 1 });
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK']);
  });
});

test('refused points end no alert, and leave the member ready', async () => {
  const bench = await TaskBench.open(1, { t: summed });
  const { tasks } = bench.cluster.member(0);
  for (let second = 0; second <= 60; second += 10) await bench.write(second, { a: 9 });
  tasks.dataRefused(source.db, source.rp);
  expect([tasks.warmUpWarnings().length, tasks.notReadyReasons()]).toEqual([1, []]);
  for (let second = 110; second <= 200; second += 10) await bench.write(second, { a: 9 });
  expect(bench.toldAt()).toEqual(['a=CRITICAL@50']);
});

test.for([1, 3])(
  'with %i members, a firing rule pages in a topic that has an OK from an earlier incident',
  async (count) => {
    const scriptFor = (topic: string) => `${from}${hot}${byHost}`.replace(`'alerts'`, `'${topic}'`);
    const bench = await TaskBench.open(count, { t: scriptFor('alerts') });
    await bench.feed(2, { a: 9 });
    await bench.feed(2, { a: 1 });

    bench.cluster.define('t', scriptFor('other'));
    await bench.feed(4, { a: 9 });

    bench.cluster.define('t', scriptFor('alerts'));
    await bench.feed(2, { a: 9 });
    expect(bench.told()).toEqual(['a=CRITICAL', 'a=OK', 'a=CRITICAL']);
  },
);
