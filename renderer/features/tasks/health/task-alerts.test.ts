import { expect, test } from 'vitest';
import { inferredAlerts } from './task-alerts.ts';
import { stateLabel, stateLook } from './task-state.ts';

const task = (id, alertId, topic = 'ops') => ({
  id,
  model: {
    id,
    vars: {},
    script: `stream|from().measurement('cpu').groupBy('host')|alert().id('${alertId}').crit(lambda: TRUE).topic('${topic}')`,
  },
});
const rows = [
  task('cpu', '{{ .TaskName }}:{{ index .Tags "host" }}'),
  task('a', 'disk'),
  task('b', 'disk'),
  task('far', 'disk', 'other'),
];

test.each([
  ['only one script makes its ID', { topic: 'ops', id: 'cpu:web-03' }, { cpu: 'firing' }],
  ['two scripts make its ID', { topic: 'ops', id: 'disk' }, { a: 'maybe', b: 'maybe' }],
  ['its topic names the task', { topic: 'main:b:alert2', id: 'disk', task: 'b' }, { b: 'firing' }],
  ['no script makes its ID', { topic: 'ops', id: 'gone' }, {}],
])('on an original, the task of an alert if %s', (_, alert, expected) => {
  const alertsOf = inferredAlerts([alert], rows);

  const states = rows.flatMap(({ id }) => {
    const { firing, mayBeFiring } = alertsOf(id);
    if (firing !== null) return [[id, 'firing']];
    return mayBeFiring ? [[id, 'maybe']] : [];
  });
  expect(Object.fromEntries(states)).toEqual(expected);
});

test('a task that may be firing is not green', () => {
  const row = { diagnoses: [{ kind: 'well' }], firing: null, mayBeFiring: true, facts: { topics: ['ops'] } };

  expect([stateLabel(row, false), stateLook(row).ink]).toEqual(['May be firing', 'text-suspect']);
});
