import { expect, test } from 'vitest';
import { toShownReport } from './member-reports.ts';

const tasks = { running: 1, fed: 1, heard: 1, states: { working: 1 } };
const report = { 'uptime-ms': 5, ready: true, 'last-point-ms': 1, tasks, warnings: [], 'unlisted-warnings': 0 };

test.for([
  ['0.9.0', null],
  ['0.10.0', tasks],
  ['1.0.0', tasks],
])('a report counts only from 0.10.0 on: %s', ([release, shown]) => {
  const members = [
    { id: 'other', release: '0.5.0' },
    { id: 'self', release },
  ];
  expect(toShownReport({ 'member-id': 'self', members, report }, null, 10).tasks).toEqual(shown);
});

test('a member that gives no report proves nothing', () => {
  const shown = toShownReport({ 'member-id': 'self', members: [{ id: 'self' }] }, null, 10);
  expect(shown).toMatchObject({ tasks: null, isReady: null, warnings: [] });
});
