/** What a simulated member learns of its rules over time, and what it still knows after a restart. */
import { expect, test } from 'vitest';
import { nobody } from '../../member/alerts/model/notes.ts';
import { OpenProblems } from '../../member/daemon/open-problems.ts';
import { problemsOf } from '../../member/daemon/problems.ts';
import { TaskCluster } from '../../member/sim/task-cluster.ts';
import { definedTask } from './other-rules.ts';

const rule = (name: string, lead = '', above = ''): string =>
  `${lead}\nstream|from().measurement('${name}')${above}|alert().crit(lambda: "v" > 0).stateChangesOnly().topic('alerts')`;

async function watched(scripts: Record<string, string>, count = 1, settings = {}) {
  const cluster = await TaskCluster.open(count, 1, settings);
  for (const [id, script] of Object.entries(scripts)) cluster.define(id, script);
  const startWatch = (index: number): void => {
    const [member, tasks] = [cluster.member(index), cluster.tasks(index)];
    member.status.start({
      warnings: () => member.warnings(),
      tasks: () => Object.keys(scripts).map((id) => definedTask(tasks, id, 'alerts')),
      notReadyReasons: () => [],
      load: () => ({ cpu: 0, 'memory-bytes': 0 }),
    });
  };
  for (let index = 0; index < count; index++) startWatch(index);
  return {
    cluster,
    states: () =>
      cluster
        .member(0)
        .status.tasks()
        .map(({ findings }) => findings[0].state),
    pass: async (minutes: number, ...lines: string[]): Promise<void> => {
      for (let step = 0; step < 2 * minutes; step++) {
        cluster.write(lines.map((line) => `${line} ${cluster.wallSeconds}`).join('\n'));
        await cluster.world.run(30_000);
      }
    },
    crashFor: async (minutes: number): Promise<void> => {
      cluster.crash(0);
      await cluster.world.run(60_000 * minutes);
      await cluster.start(0);
      startWatch(0);
    },
  };
}

test('after two days and a restart, a renamed field breaks one rule, and blinds one that hides its errors', async () => {
  const hiding = rule('disk', '', `|eval(lambda: "v").as('v').quiet()`);
  const { cluster, states, pass, crashFor } = await watched({ cpu: rule('cpu'), disk: rule('disk'), hiding });
  await pass(2 * 24 * 60, 'cpu v=0', 'disk v=0');
  await crashFor(120);
  expect(states()).toEqual(['waiting', 'waiting', 'waiting']);
  await pass(1, 'cpu v=0', 'disk v=0');
  expect(states()).toEqual(['ready', 'ready', 'ready']);
  await pass(4, 'cpu v=0', 'disk used=0');
  expect(states()).toEqual(['ready', 'broken', 'quiet']);
  await pass(2, 'cpu v=0', 'disk used=0');
  await crashFor(1);
  await pass(1, 'cpu v=0', 'disk used=0');
  expect(states()).toEqual(['ready', 'broken', 'blind']);
  expect(
    cluster
      .member(0)
      .warnings()
      .map(({ code }) => code),
  ).toEqual(['task-failing']);
  cluster.member(0).status.accept({ tasks: ['disk', 'hiding'] });
  expect(states()).toEqual(['ready', 'broken', 'quiet']);
  await pass(1, 'cpu v=0', 'disk v=0');
  expect(states()).toEqual(['ready', 'ready', 'ready']);
});

test('one outage is one alert for all rules that expect its data, and a later one is another', async () => {
  const expecting = (name: string, time: string): string => rule(name, `var expect_data = ${time}`);
  const { cluster, pass } = await watched({
    a: expecting('a', '2m'),
    b: expecting('b', '10m'),
    c: expecting('c', '2m'),
  });
  const [member, open] = [cluster.member(0), new OpenProblems([])];
  const alertsAfter = async (minutes: number, ...lines: string[]) => {
    let points = [];
    for (let minute = 0; minute < minutes; minute++) {
      await pass(1, ...lines);
      const problems = problemsOf({
        self: 'm',
        dead: [],
        backlogs: [],
        differences: [],
        lastingDifferences: [],
        warnings: member.warnings(),
      });
      points = open.statistics(problems, {
        upMs: cluster.world.nowMs,
        silentMs: (id) => member.status.task(id).record.silentMs,
      });
    }
    return points.filter(({ values }) => values.severity === 1).map(({ tags }) => tags.problem);
  };
  expect(await alertsAfter(2, 'a v=0', 'b v=0', 'c v=0')).toEqual([]);
  expect(await alertsAfter(15, 'c v=0')).toEqual(['expected data is missing']);
  expect(await alertsAfter(5, 'd v=0')).toEqual(['expected data is missing', 'expected data is missing: c']);
  expect(await alertsAfter(8, 'a v=0', 'b v=0', 'c v=0')).toEqual([]);
});

test('a rule is cut behind a publish handler, across a restart, and a later deployment does not excuse that', async () => {
  const { cluster, states, pass, crashFor } = await watched({ cpu: rule('cpu').replace('alerts', 'first') });
  const spec = { topic: 'first', id: 'on', kind: 'publish', options: { topics: ['alerts'] }, match: '' };
  await cluster.finish(cluster.member(0).handlers.create(spec));
  await pass(11, 'cpu v=0');
  await cluster.finish(cluster.member(0).handlers.delete('alerts', 'post'));
  await pass(2, 'cpu v=0');
  await crashFor(1);
  await pass(1, 'cpu v=0');
  cluster.member(0).status.accept({ tasks: ['another'] });
  expect(states()).toEqual(['cut']);
  cluster.member(0).status.accept({ tasks: ['cpu'] });
  expect(states()).toEqual(['unwired']);
});

test.each([
  [1, 'is sent again', []],
  [3, 'is sent again', []],
  [3, 'is sent again just before it ends', []],
  [3, 'has ended unheard', ['handler-gave-up']],
])('with %i members, a loss whose alert %s leaves the warnings %j', async (count, how, left) => {
  const { cluster, pass } = await watched({ cpu: rule('cpu') }, count);
  const members = Array.from({ length: count }, (_, index) => cluster.member(index));
  const codes = () => [...new Set(members.flatMap((one) => one.warnings().map(({ code }) => code)))];
  cluster.world.receiver.faults.add({ mode: 'status-400', member: null, handler: null });
  await pass(1, 'cpu v=1');
  cluster.world.receiver.faults.clear();
  expect(codes()).toEqual(['handler-gave-up']);
  if (how !== 'has ended unheard')
    await cluster.finish(members.at(-1).history.sendRefused({ topic: 'alerts', handler: 'post' }, nobody));
  await cluster.world.run(200);
  await pass(1, how === 'is sent again' ? 'cpu v=1' : 'cpu v=0');
  expect(codes()).toEqual(left);
});

test("Send again ends the warning about a script's handler too", async () => {
  const script = rule('cpu').replace(".topic('alerts')", ".post('http://pager')");
  const { cluster, pass } = await watched({ cpu: script }, 3, { sharing: [0, 1, 2] });
  const codes = () => [
    ...new Set(
      [0, 1, 2].flatMap((at) =>
        cluster
          .member(at)
          .warnings()
          .map(({ code }) => code),
      ),
    ),
  ];
  cluster.world.receiver.faults.add({ mode: 'status-400', member: null, handler: null });
  await pass(1, 'cpu v=1');
  cluster.world.receiver.faults.clear();
  expect(codes()).toEqual(['handler-gave-up']);
  await cluster.finish(cluster.member(0).history.sendRefused({ topic: 'script:cpu', handler: 'post-0' }, nobody));
  await pass(1, 'cpu v=1');
  expect(codes()).toEqual([]);
});

test('a CRITICAL that no handler matches is named until it recovers', async () => {
  const { cluster, pass } = await watched({ cpu: rule('cpu').replace('alerts', 'first') });
  const spec = { topic: 'first', id: 'on', kind: 'publish', options: { topics: ['alerts'] }, match: "name() == 'cup'" };
  await cluster.finish(cluster.member(0).handlers.create(spec));
  const notes = () =>
    cluster
      .member(0)
      .status.report()
      .warnings.filter(({ code }) => code === 'alerts-unmatched');
  await pass(1, 'cpu v=1');
  expect(notes()).toMatchObject([{ summary: 'no handler of first has matched 1 alert at CRITICAL', impact: 'none' }]);
  await pass(1, 'cpu v=0');
  expect(notes()).toEqual([]);
});
