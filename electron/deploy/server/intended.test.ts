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

test('tells the losses to a member', async () => {
  const member = memberTaking('losses');
  expect([await tellLosses(member, losses), member.taken]).toEqual([null, [{ losses }]]);
});

test('warns if the member refuses them', async () => {
  expect(await tellLosses(memberTaking('tasks'), losses)).toContain('a may report a task as cut off');
});

test('excuses only the tasks that the planned silences have muted', async () => {
  const judged = (id, cause) => ({ id, health: [{ cause, state: 'cut', text: '' }] });
  const tasks = [judged('earlier', 'long-silence'), judged('cut', 'receiver-lost')];
  const member = memberTaking('tasks', tasks);
  const before = await fetchSilencedTasks(member);
  tasks.push(judged('planned', 'silenced'));
  expect([await tellSilenced(member, before), member.taken]).toEqual([null, [{ tasks: ['planned'] }]]);
});
