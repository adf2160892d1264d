import { expect, test } from 'vitest';
import { groupConsequences } from './problem-words.ts';

const problem = (code, facts) => ({ code, text: 'Any words.', subjects: [], facts });

test.each([
  [[problem('no-data', { source: 'a' }), problem('no-data', { source: 'b' })], 'Data has stopped in 2 databases'],
  [[problem('no-data', { source: 'a' }), problem('no-data', { source: 'a' })], 'Any words'],
  [[problem('task-failing', { unit: 'query' })], 'Queries fail'],
  [[problem('task-failing')], 'Any words'],
])('the consequences %j have the title "%s"', (problems, title) => {
  expect(groupConsequences(problems).map((group) => group.title)).toEqual([title]);
});
