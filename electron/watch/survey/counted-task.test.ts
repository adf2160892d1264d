import { expect, test } from 'vitest';
import { judgeTask } from '../../../member/health/tasks/judge.ts';
import { examineTask } from '../../../member/tasks/outline-task.ts';
import { CountedHistory } from './counted-task.ts';

const wired = {
  reach: null,
  unusable: [],
  isEnabled: true,
  hasAlerts: true,
  stop: null,
  source: null,
  receivers: [{ route: { end: { obstacle: null } }, isRefusing: null, silence: 'none' }],
};

/** Readings ten seconds apart, of a task that had run for an hour. */
function after(script: string, readings: object[]) {
  const counted = new CountedHistory();
  for (const [index, nodes] of readings.entries())
    counted.take(
      { executing: true, 'last-enabled': '', stats: { 'node-stats': nodes } },
      { outline: examineTask({ id: 't', script })?.outline ?? null, digest: '' },
      3_600_000 + 10_000 * index,
      10_000,
    );
  return { state: judgeTask(counted.history.updateRecord(wired))[0].state, growth: counted.growth() };
}

const stream = (points: number, groups = 1) => ({
  stream0: {},
  from1: { collected: points, emitted: points },
  alert2: { collected: points, working_cardinality: groups },
});
const streamed = (readings: object[]) => after('stream|from()|alert()', readings);

test('data that stops is a note after 40 s, and a restart of the server is none', () => {
  expect(streamed([1, 2, 3, 4, 4, 4, 4, 4].map((points) => stream(points))).state).toBe('quiet');
  expect(streamed([91, 92, 93, 94, 1, 2, 3, 4].map((points) => stream(points))).state).toBe('unverified');
});

test.each([
  [[10, 40, 70, 100], { from: 10, to: 100 }],
  [[10, 500, 500, 500], undefined],
  [[10, 40, 70, 100, 90], undefined],
  [[5_000, 5_020, 5_040, 5_060], undefined],
])('the groups %j have the growth %j', (groups, growth) => {
  expect(streamed(groups.map((count, index) => stream(index, count))).growth).toEqual(growth);
});

test('a query that is usually empty is not broken by errors of the past', () => {
  const stateWith = (errors: number) =>
    after("batch|query('SELECT v FROM a.b.c').every(1m)|alert()", [{ batch0: {}, query1: { errors }, alert2: {} }])
      .state;
  expect([stateWith(5), stateWith(59)]).toEqual(['waiting', 'broken']);
});

test('a node that fails beside or behind the alerts loses writes, and no alert', () => {
  const nodes = { ...stream(9), eval3: { collected: 2, errors: 2 }, influxdb_out4: {}, alert5: {} };
  const start = "var data = stream|from()\ndata|alert()\nvar sum = data|eval(lambda: 1).as('a')\nsum|influxDBOut()\n";
  expect(after(`${start}data|alert()`, [nodes]).state).toBe('stuck');
  expect(after(`${start}sum|alert()`, [nodes]).state).toBe('broken');
});

test('the errors of a task without an outline prove nothing', () => {
  const nodes = (count: number) => ({ ...stream(count), alert2: { collected: count, errors: count } });
  const readings = [10, 20, 30].map(nodes);
  expect([after('stream|from()|alert()', readings).state, after('stream|later()', readings).state]).toEqual([
    'broken',
    'unverified',
  ]);
});

test('an OK from a failed condition does not show that the alert works', () => {
  const alert2 = { collected: 3, errors: 3, emitted: 1, alerts_triggered: 1, oks_triggered: 1 };
  expect(after('stream|from()|alert().crit(lambda: "mean" > 40)', [{ ...stream(3), alert2 }]).state).toBe('broken');
});
