import { expect, test } from 'vitest';
import { taskSchema } from '../../../member/api/routes/definitions.ts';
import { withoutShortTimes, withOwnTimes, withShortTimes } from './short-times.ts';

const own = {
  hold: { type: 'duration', value: 900e9, description: 'Backups take\nten minutes.' },
  warn: { type: 'float', value: 80, description: '' },
};

test('puts back the times that the user had set, and removes the others', () => {
  const short = withShortTimes(own, { hold: 10, clear: 5 });
  expect(short).toMatchObject({ hold: { value: 10e9 }, clear: { value: 5e9 }, warn: own.warn });
  expect(withOwnTimes(short)).toEqual(own);
});

test('shortening twice still remembers the first times', () => {
  const short = withShortTimes(own, { hold: 10 });
  expect(withShortTimes(short, { hold: 10 })).toEqual(short);
});

test('a task leaves the lab with the times that the user had set', () => {
  const vars = withShortTimes(own, { hold: 10, clear: 5 });
  const task = taskSchema.parse({ id: 'disk_full', type: 'stream', dbrps: [], script: '', status: 'enabled', vars });
  const { tasks } = withoutShortTimes({ templates: [], tasks: [task], handlers: [], unreadable: [] });
  expect(tasks).toEqual([{ ...task, vars: own }]);
});
