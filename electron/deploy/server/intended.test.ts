import { expect, test } from 'vitest';
import { stubClient } from '../testing/stub-client.ts';
import { fetchSilencedTasks, tellLosses, tellSilenced } from './intended.ts';

function memberTaking(field, tasks = []) {
  const taken = [];
  const api = stubClient(({ method, json }) => {
    if (method === 'GET') return { report: { tasks: { states: {} } }, tasks };
    if (!(field in json)) return 400;
    taken.push(json);
    return { unknown: [] };
  });
  return { name: 'a', taken, api };
}

const losses = ['x', 'y'].map((key) => ({ task: 'disk', left: { key, role: 'chat', count: 1 } }));

test.each([
  ['losses', { losses }],
  ['tasks', { tasks: ['disk'] }],
])('tells the losses to a member that takes %s', async (field, expected) => {
  const member = memberTaking(field);
  expect([await tellLosses(member, losses), member.taken]).toEqual([null, [expected]]);
});

test('excuses only the tasks that the planned silences have muted', async () => {
  const judged = (id, cause) => ({ id, health: [{ cause, state: 'cut', text: '' }] });
  const tasks = [judged('earlier', 'long-silence'), judged('cut', 'receiver-lost')];
  const member = memberTaking('tasks', tasks);
  const before = await fetchSilencedTasks(member);
  tasks.push(judged('planned', 'silenced'));
  expect([await tellSilenced(member, before), member.taken]).toEqual([null, [{ tasks: ['planned'] }]]);
});
