import { expect, test } from 'vitest';
import { aMember, aReport, aWarning } from '../../../../electron/contract/testing/states.ts';
import { reportsOn, taskWarnings } from './task-reports.ts';

function codesOf(warning, fed = 1) {
  const report = aReport({ warnings: [warning], tasks: { running: 200, fed, heard: fed } });
  return [...reportsOn({ id: 'cpu', topics: ['infra'], isFed: false }, taskWarnings([aMember(1, { report })])).keys()];
}

test('a task has the warnings that name it, and those of its topic’s handlers', () => {
  expect(codesOf(aWarning('no-data', '', ['cpu']))).toEqual(['no-data']);
  expect(codesOf(aWarning('no-data', '', ['disk']))).toEqual([]);
  expect(codesOf(aWarning('alerts-refused', '', ['infra/pager']))).toEqual(['alerts-refused']);
});

test('a task that a long list has left out is not called well', () => {
  const long = { ...aWarning('no-data', '', ['disk']), hasMore: true };
  expect([codesOf(long, 0), codesOf(long, 1)]).toEqual([['no-data'], ['task-idle']]);
});
