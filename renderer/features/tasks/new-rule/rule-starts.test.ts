import { expect, test } from 'vitest';
import { dataStarts } from './rule-starts.ts';

test('the user’s own measurements come first, even with a rule', () => {
  const measurements = ['cpu', 'disk', 'orders', 'requests'].map((name) => ({ db: 'telegraf', rp: 'autogen', name }));
  const tasks = ['cpu', 'orders'].map((id) => ({ id, vars: {}, script: `stream|from().measurement('${id}')` }));

  expect(dataStarts(measurements, tasks).map(({ name }) => name)).toEqual(['requests', 'orders', 'disk', 'cpu']);
});
