import { expect, test } from 'vitest';
import { quoting, warning } from '../health/warnings/warning.ts';
import { loadWarnings } from '../services/load/load-problems.ts';
import { OpenProblems } from './open-problems.ts';
import { byHost, from, TaskBench } from '../sim/testing/task-bench.ts';
import { problemsOf } from './problems.ts';

const nothing = {
  self: 'a:9092',
  dead: [],
  backlogs: [],
  warnings: [],
  differences: [],
  lastingDifferences: [],
};
const backlog = (topic: string, ageMs: number, isFailing = true) => ({
  topic,
  handler: 'pager',
  kind: 'post',
  waiting: 2,
  oldest: { event: 'x', ageMs },
  isFailing,
  waitingError: isFailing ? 'https://h/s3cr3t: status 503: s3cr3t' : null,
  givenUp: { count: 0, agoMs: 0 },
});

test('a receiver that is down is one problem, which has its status and no secret', () => {
  const warnings = [warning('handler-behind', ['cpu/pager'], 'it has 2 events waiting', '; last error: s3cr3t')];
  expect(problemsOf({ ...nothing, warnings, backlogs: [backlog('cpu', 45_000), backlog('disk', 1_000)] })).toEqual([
    {
      code: 'handler-behind',
      subjects: ['the post handler pager'],
      text: 'the post handler pager of topics cpu, disk has been unable to deliver 4 alerts for 45 s (status 503); kapacitor history lists them, with the error',
      ending: 'the post handler pager of topics cpu, disk has no alerts waiting any more',
      isCritical: true,
      isDue: true,
    },
  ]);
});

test('a failure is due after 30 s, and a wait without a failure after a minute', () => {
  const isDue = (ageMs: number, isFailing: boolean) =>
    problemsOf({ ...nothing, backlogs: [backlog('cpu', ageMs, isFailing)] })[0]?.isDue;
  expect([isDue(29_000, true), isDue(30_000, true), isDue(59_000, false), isDue(60_000, false)]).toEqual([
    false,
    true,
    undefined,
    true,
  ]);
});

test('alerts that wait for a dead owner are part of that problem', () => {
  const warnings = [warning('no-owner', ['cpu'], 'alerts are not being sent')];
  expect(problemsOf({ ...nothing, warnings, dead: ['b:9092'] })).toMatchObject([
    { text: expect.stringContaining('b:9092 is dead, and alerts are not being sent') },
  ]);
  expect(problemsOf({ ...nothing, warnings })).toMatchObject([{ isCritical: true }]);
});

test.for([
  [quoting('store-unwritable', [], '', 'cannot write to the store: s3cr3t'), 2],
  [warning('rpc-unreachable', ['c:9091'], 'no calls'), 1],
  [warning('clocks-differ', [], 'the clock is wrong'), 1],
  [quoting('handler-unusable', ['h of topic t'], '', '[slack] is not enabled'), 1],
])('if two members have the warning %j, that is %i alerts', ([one, count]) => {
  const all = ['a:9092', 'b:9092'].flatMap((self) => problemsOf({ ...nothing, self, warnings: [one] }));
  expect(new Set(all.flatMap(({ subjects }) => subjects)).size).toBe(count);
  expect(JSON.stringify(all)).not.toContain('s3cr3t');
});

const settled = { upMs: 86_400_000, isCompared: true, working: () => 'all' };

/** Each word is one write, and each letter in it a subject of one problem. Returns the alerts that are open after each. */
function openAlerts(writes: string, inherited: string[] = []): string {
  const open = new OpenProblems(inherited.map((name) => ({ name, tags: {}, text: '', isCritical: false })));
  const openAfter = (word: string): string =>
    open
      .statistics(
        [{ subjects: word.replace('-', '').split(''), text: '', ending: '', isCritical: false, isDue: true }],
        settled,
      )
      .flatMap(({ tags, values }) => (values.severity > 0 ? [tags.problem] : []))
      .join('') || '-';
  return writes.split(' ').map(openAfter).join(' ');
}

test('a problem that is seen only once raises nothing, and one that comes and goes is one alert', () => {
  expect(openAlerts('a - a a - - a - - - - - - -')).toBe('- - - a a a a a a a a a - -');
});

test('subjects that begin together are one alert, and a later one gets its own', () => {
  expect(openAlerts('b ab ab abc abc')).toBe('- - a a ac');
});

test('an alert from before a restart goes on with its problem, or ends without it', () => {
  expect(openAlerts('- ab ab ab ab ab ab', ['a', 'x'])).toBe('ax ax ax ax ax a a');
});

test('alerts that were refused have their own status, and not that of one that is waiting', async () => {
  const bench = await TaskBench.open(1, { t: `${from}|alert().crit(lambda: "v" > 5)${byHost}` });
  const { faults } = bench.cluster.world.receiver;
  faults.add({ mode: 'status-403', member: null, handler: null });
  await bench.write(1, { a: 9, b: 9 }, undefined, 20_000);
  faults.clear();
  faults.add({ mode: 'down', member: null, handler: null });
  await bench.write(2, { c: 9 }, undefined, 45_000);
  const [{ text }] = problemsOf({ ...nothing, backlogs: bench.cluster.member(0).topics.handlerBacklogs() });
  expect(text).toMatch(
    /deliver 1 alert for \d+ s \(connection refused\), and has given up on 2 alerts \(the last with status 403\);/,
  );
});

/** Whether the alert is still open after ten writes without its problem. */
function lasts(open: OpenProblems, evidence): boolean {
  const writes = Array.from({ length: 10 }, () => open.statistics([], { ...settled, ...evidence }));
  return writes.flat().every(({ tags, values }) => tags.problem === 'none' || values.severity > 0);
}

const failing = 'failing on every point: cpu';

test.for([
  [failing, '1 task is failing on every point on a:9092: cpu', { working: () => 'unknown' }],
  [failing, '1 task is failing on every point on a:9092: cpu', { working: () => 'some', upMs: 60_000 }],
  ['x', 'the post handler pager of topic t has given up on 2 alerts', { upMs: 600_000 }],
  ['x', 'on a:9092, points are dated in the future, which stops windows until that time', { upMs: 600_000 }],
  ['x', 'on a:9092, no task reads the points written to "d"."rp"', { upMs: 60_000 }],
  ['x', 'on a:9092, the clock of this member is 9s ahead', { upMs: 10_000 }],
  ['x', '1 task differs between members: cpu', { isCompared: false }],
])('after an upgrade, the alert "%s %s" ends only on evidence', ([name, text, lacking]) => {
  const open = new OpenProblems([{ name, tags: {}, text, isCritical: false }]);
  expect([lasts(open, lacking), lasts(open, {})]).toEqual([true, false]);
});

test.for([
  ['unknown', true],
  ['all', false],
  [undefined, false],
])('after a reload, the alert of a failing task whose working nodes are %s lasts: %s', ([nodes, isOpen]) => {
  const open = new OpenProblems([]);
  const problem = { code: 'task-failing', subjects: [failing], text: '', ending: '', isCritical: false, isDue: true };
  for (let write = 0; write < 2; write++) open.statistics([problem], settled);
  expect(lasts(open, { working: () => nodes })).toBe(isOpen);
});

/** The open alerts after eight writes in which these task files are broken. */
function withBroken(open: OpenProblems, ...files: string[]) {
  const warnings = loadWarnings(
    files.map((subject) => ({ error: 'failed to load tasks: s3cr3t', about: { code: 'task-file-broken', subject } })),
  );
  const writes = Array.from({ length: 8 }, () => open.statistics(problemsOf({ ...nothing, warnings }), settled));
  return writes
    .at(-1)
    .flatMap(({ tags, values, texts }) =>
      values.severity > 0 ? [{ name: tags.problem, tags, text: texts.text, isCritical: false }] : [],
    );
}

const names = (alerts) => alerts.map(({ name }) => name);
const [first, second] = ['[load] failed to load tasks on a:9092', '[load] failed to load tasks: c.tick on a:9092'];

test('files that break together are one alert, and a later one gets its own, which outlasts the first', () => {
  const open = new OpenProblems([]);
  expect(names(withBroken(open, 'a.tick', 'b.tick'))).toEqual([first]);
  expect(names(withBroken(open, 'a.tick', 'b.tick', 'c.tick'))).toEqual([first, second]);
  expect(withBroken(open, 'c.tick')).toMatchObject([{ name: second, text: expect.stringContaining('tasks: c.tick;') }]);
});

test('a file that breaks during a restart gets its own alert too', () => {
  const before = withBroken(new OpenProblems([]), 'a.tick', 'b.tick');
  expect(names(withBroken(new OpenProblems(before), 'b.tick', 'c.tick'))).toEqual([first, second]);
});

test('the alert that 0.5.0 has raised for two broken files neither ends nor pages again', () => {
  const open = new OpenProblems([{ name: first, tags: {}, text: '', isCritical: false }]);
  expect(names(withBroken(open, 'a.tick', 'b.tick'))).toEqual([first]);
});

/** The open alerts as `ID level`, after enough writes with these findings for any other to end. */
function alertsWith(open: OpenProblems, findings, evidence = {}): string[] {
  const write = () =>
    open.statistics(problemsOf({ ...nothing, ...findings }), { ...settled, silentMs: () => 0, ...evidence });
  return Array.from({ length: 8 }, write)
    .at(-1)
    .flatMap(({ tags, values }) => (values.severity > 0 ? `${tags.problem} ${values.severity}` : []));
}

const unreachable = warning('influxdb-unreachable', ['default'], 'it is gone');
const outage = `[[influxdb]] "default" can't be reached, so tasks may get no data`;
const queries = { ...warning('task-failing', ['a', 'b'], 'they fail'), cause: { code: 'influxdb-unreachable' } };
const overdue = warning('data-overdue', ['c'], 'it is missing');

test('an outage of InfluxDB is one alert for all members, which lasts until the last query works again', () => {
  const open = new OpenProblems([]);
  expect(alertsWith(new OpenProblems([]), { self: 'b:9092', warnings: [unreachable] })).toEqual([`${outage} 1`]);
  expect(alertsWith(open, { warnings: [unreachable] })).toEqual([`${outage} 1`]);
  const all = [unreachable, queries, overdue];
  expect(alertsWith(open, { warnings: all }, { silentMs: () => 60_000 })).toEqual([`${outage} 1`]);
  expect(alertsWith(open, { warnings: [queries] })).toEqual([`${outage} 1`]);
  expect(alertsWith(open, {})).toEqual([]);
});

test('data that stops long after InfluxDB has gone gets an alert of its own', () => {
  const open = new OpenProblems([]);
  alertsWith(open, { warnings: [unreachable] }, { upMs: 20_000 });
  expect(alertsWith(open, { warnings: [unreachable, overdue] }, { silentMs: () => 60_000 })).toHaveLength(2);
});

test('an alert that is open already ends only with its own trouble', () => {
  const open = new OpenProblems([{ name: `${outage} on a:9092`, tags: {}, text: '', isCritical: false }]);
  expect(alertsWith(open, { warnings: [unreachable] })).toEqual([`${outage} on a:9092 1`]);
  const earlier = new OpenProblems([]);
  expect(alertsWith(earlier, { warnings: [queries] })).toEqual(['failing on every point: a 1']);
  expect(alertsWith(earlier, { warnings: [unreachable, queries] })).toEqual([
    'failing on every point: a 1',
    `${outage} 1`,
  ]);
  expect(alertsWith(earlier, { warnings: [queries] })).toEqual(['failing on every point: a 1']);
});

test('a service that is off is one alert for all its topics, at the level of the deliveries that fail', () => {
  const off = (topic) => quoting('handler-unusable', [`pager of topic ${topic}`], '', '[slack] is not enabled');
  const [open, warnings] = [new OpenProblems([]), [off('cpu'), off('disk')]];
  const id = "the handler pager of topic cpu can't send, because [slack] is not enabled";
  expect(alertsWith(open, { warnings })).toEqual([`${id} 1`]);
  expect(alertsWith(open, { warnings, backlogs: [backlog('disk', 45_000)] })).toEqual([`${id} 2`]);
});

test('handlers with one destination share an alert', () => {
  const backlogs = ['a', 'b', 'c'].map((handler) => ({ ...backlog('cpu', 45_000), handler }));
  const destinationOf = ({ handler }) => (handler === 'c' ? 'other' : 'same');
  expect(alertsWith(new OpenProblems([]), { backlogs, destinationOf })).toEqual([
    'the post handler a 2',
    'the post handler c 2',
  ]);
});

test('a task that has never had a handler raises no alert for differing', () => {
  const differences = [warning('tasks-differ', ['paging', 'trial'], 'they differ')];
  const findings = { differences, lastingDifferences: differences };
  expect(alertsWith(new OpenProblems([]), { ...findings, leavesToOthers: () => true })).toEqual([]);
  const leavesToOthers = (task) => task === 'paging';
  expect(alertsWith(new OpenProblems([]), { ...findings, leavesToOthers })).toEqual(['unlike: trial 1']);
});
