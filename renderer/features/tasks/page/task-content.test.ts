import { expect, test } from 'vitest';
import { enteredSavedTask } from './task-content.ts';

test('shows the variables of a task as they would be typed, and keeps its databases when they change', () => {
  const period = { type: 'duration', value: 90_000_000_000, description: '' };
  const templates = [{ id: 't', script: 'var period duration', vars: { period: { ...period, value: null } } }];
  const dbrps = [
    { db: 'a', rp: 'x' },
    { db: 'b', rp: 'y' },
  ];
  const task = { id: 'idle', script: templates[0].script, templateId: 't', vars: { period }, dbrps };

  expect(enteredSavedTask(task, { template: '' }, templates).values).toEqual({ period: '90s' });
  expect(enteredSavedTask(task, { template: 't', values: { period: '1m' } }, templates).content).toMatchObject({
    dbrps,
    vars: { period: { value: '1m' } },
  });
});
