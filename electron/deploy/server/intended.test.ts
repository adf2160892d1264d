import { expect, test } from 'vitest';
import { err, ok } from '../../../member/base/result.ts';
import { fetchSilencedTasks, tellLosses, tellSilenced } from './intended.ts';

function memberTaking(field, tasks = []) {
  const taken = [];
  const call = async (method, _path, { json } = {}) => {
    if (method === 'GET') return ok({ status: 200, body: ok({ report: { tasks: { states: {} } } }) });
    if (!(field in json)) return ok({ status: 400, body: err('unknown field') });
    taken.push(json);
    return ok({ status: 200, body: ok({ unknown: [] }) });
  };
  return { name: 'a', taken, api: { call, read: async () => ({ tasks }) } };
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
  const judged = (id, cause) => ({ id, health: [{ cause }] });
  const tasks = [judged('earlier', 'long-silence'), judged('cut', 'receiver-lost')];
  const member = memberTaking('tasks', tasks);
  const before = await fetchSilencedTasks(member);
  tasks.push(judged('planned', 'silenced'));
  expect([await tellSilenced(member, before), member.taken]).toEqual([null, [{ tasks: ['planned'] }]]);
});
