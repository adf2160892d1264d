import { expect, test } from 'vitest';
import { seriesToLines } from '../../../electron/contract/series/series-points.ts';
import { inOwnGroup } from './own-group.ts';
import { realSeries } from './series-steps.ts';
import { scriptOf } from '../rules/rule-script.ts';
import { freshRule, withAmount, withField, withKind } from '../rules/rule.ts';
import { incidentFor } from './task-incident.ts';

const place = { db: 'shop', rp: 'autogen' };
const real =
  'every 5s\njobs,dc=east,queue=bills|mail\n  depth: 10i for 1m\n  done: 0i rising 2/s for 1m\n  state: "up"\n';
const series = realSeries([{ ...place, lines: seriesToLines(real).value }]);
const taskOf = (script: string) => ({ id: 't', script, status: 'enabled', vars: {}, dbrps: [place] });
const jobs = `stream|from().measurement('jobs').where(lambda: "dc" == 'east').groupBy('queue')`;
const alert = (condition: string): string => `|alert().crit(lambda: ${condition}).slack()`;
const deep = taskOf(jobs + alert('"depth" > 600'));
const whole = (depth: number): string =>
  `every 5s\njobs,dc=east,queue=made-up\n  depth: ${depth}i\n  done: 110i rising 2/s\n  state: "up"\n`;

test('makes up whole points in a group of their own, until every rule that reads them has recovered', () => {
  const slow = taskOf(`${jobs}|window().period(1m).every(10s)|max('depth')${alert('"max" > 99')}`);
  expect(incidentFor(deep, { tasks: [slow], series, isFollowing: false }).value).toMatchObject({
    place,
    raise: whole(900),
    end: { text: whole(10), seconds: 85 },
  });
});

test('does not stop a series that a deadman would miss', () => {
  const tasks = [taskOf(`${jobs}|deadman(0.0, 1m)`)];
  expect(incidentFor(deep, { tasks, series, isFollowing: false }).value.end).toEqual({
    text: whole(10),
    seconds: undefined,
  });
});

test("does not mix made-up points into an application's own group", () => {
  const ungrouped = taskOf(`stream|from()${alert('"depth" > 600')}`);
  expect(incidentFor(ungrouped, { tasks: [], series, isFollowing: false }).error).toContain('would share one alert');
});

test.for([
  [`${jobs}|where(lambda: "queue" == 'mail')${alert('"depth" < 4')}`, 'queue=mail\n  depth: 2i'],
  [jobs + alert(`"state" == 'down'`), 'state: "down"'],
  [`${jobs}|derivative('done')${alert('"done" > 200.0')}`, 'done: 110i rising 300/s'],
  [`${jobs}|deadman(0.0, 1m).slack()`, 'depth: gap'],
  [
    `var limit = 90\nbatch|query('SELECT mean(depth) FROM shop.autogen.jobs').period(5m).every(1m)${alert('"mean" > limit')}`,
    'depth: 95i',
  ],
])("replaces one of production's series for %s", ([script, part]) => {
  expect(incidentFor(taskOf(script), { tasks: [], series, isFollowing: true }).value).toMatchObject({
    raise: expect.stringContaining(part),
    end: null,
  });
});

test('knows the points of a rule from the form before any has come', () => {
  const rule = withAmount(
    { ...withField(freshRule, 'ms'), db: 'shop', measurement: 'http', each: ['path'] },
    'crit',
    500,
  );
  expect(incidentFor(taskOf(scriptOf(rule)), { tasks: [], series, isFollowing: false }).value).toMatchObject({
    raise: 'every 1s\nhttp,path=made-up\n  ms: 750\n',
    end: { text: 'every 1s\nhttp,path=made-up\n  ms: 250\n' },
  });
});

test.for([
  [jobs + alert('"depth" > 600'), 'jobs,dc=east,queue=made-up\n  depth: 900\n'],
  [`${jobs}|window().period(10s).every(5s)|min('free')${alert('"min" < 10')}`, '\n  free: 5\n'],
  [jobs + alert(`"state" == 'down'`), '\n  state: "down"\n'],
  [`${jobs}|deadman(0.0, 10s).slack()`, '\n  value: 1 for 23s, gap\n'],
  [
    `batch|query('''SELECT mean(depth) FROM shop.autogen.jobs WHERE dc = 'east' ''').period(10s).every(5s).groupBy('queue')${alert('"mean" > 600')}`,
    'jobs,dc=east,queue=made-up\n  depth: 900\n',
  ],
])('learns from a pasted script what its points look like: %s', ([script, part]) => {
  expect(incidentFor(taskOf(script), { tasks: [], series: [], isFollowing: false })).toMatchObject({
    value: { raise: expect.stringContaining(part) },
  });
});

test.for([
  [jobs, 'has no alert node'],
  [`stream|from()${alert('"depth" > 600')}`, 'names no measurement'],
  [jobs + alert('"depth" > 600 AND "depth" < 500'), 'none of the values'],
])('says why it cannot make this fire: %s', ([script, part]) => {
  expect(incidentFor(taskOf(script), { tasks: [], series: [], isFollowing: false }).error).toContain(part);
});

test.for([
  ['"depth" > 8', 4],
  ['"depth" < 100', 150],
])('finds other normal values if the real ones fire %s already', ([condition, calm]) => {
  const incident = incidentFor(taskOf(jobs + alert(condition)), { tasks: [], series, isFollowing: false });

  expect(incident.value.end.text).toBe(whole(calm));
  expect(incident.value.raise).not.toContain(`depth: ${calm}i`);
});

test("makes a rule on a change fire, although the real points are too far apart for the rule's window", () => {
  const sparse = realSeries([{ ...place, lines: 'sb,q=a depth=120 0\nsb,q=a depth=120 23000000000\n' }]);
  const base = { ...withField(freshRule, 'depth'), db: 'shop', measurement: 'sb', each: ['q'] };
  const rule = { ...withKind(base, 'relative'), ago: '30s', every: '5s', over: '10s' };

  const incident = incidentFor(taskOf(scriptOf(rule)), { tasks: [], series: sparse, isFollowing: false });
  expect(incident.value.raise).toContain('every 1s\nsb,q=made-up');
});

test('ends an alert with values beyond its reset, although the real ones are not', () => {
  const task = taskOf(`${jobs}|alert().crit(lambda: "depth" > 600).critReset(lambda: "depth" < 8).slack()`);
  expect(incidentFor(task, { tasks: [], series, isFollowing: false }).value.end.text).toBe(whole(4));
});

test('a second incident on one measurement gets a group of its own', () => {
  const incident = incidentFor(deep, { tasks: [], series, isFollowing: false }).value;
  const written = (name, text) => [{ name, text }];
  const numbered = (depth) => whole(depth).replace('made-up', 'made-up-2');

  expect(inOwnGroup(incident, written('raise-other', whole(0)))).toMatchObject({
    raise: numbered(900),
    end: { text: numbered(10) },
  });
  expect(inOwnGroup(incident, written(incident.name, whole(0)))).toEqual(incident);
  expect(inOwnGroup(incident, written('raise-other', whole(0).replace('jobs', 'mail')))).toEqual(incident);
});
