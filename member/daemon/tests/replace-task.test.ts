/** `PUT /cluster/tasks/ID` on a real member. */
import { expect, test } from 'vitest';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const script = `var limit = 1.0\nstream|from()|alert().id('x').crit(lambda: "v" > limit).stateChangesOnly().topic('t')|httpOut('o')`;
const dbrps = [{ db: 'd', rp: 'r' }];

test('replaces a task whole, and keeps its open alert', async () => {
  const { api } = await members.startNew();
  await api.post('/templates', { id: 'limit', script });
  await api.define({ id: 'a', 'template-id': 'limit', vars: { limit: { type: 'float', value: 2 } } });
  await api.write('m v=5');
  await api.shows('/alerts/topics/t', /CRITICAL/);
  expect((await api.ask('PUT', '/cluster/tasks/a', { script, dbrps })).status).toBe(200);
  const task = await api.get('/cluster/tasks/a');
  expect([task['template-id'] ?? '', task.vars ?? {}, task.executing]).toEqual(['', {}, true]);
  await api.write('m v=6\nm v=0');
  await api.shows('/alerts/topics/t', /"OK"/);
  expect((await api.get('/alerts/topics/t')).collected).toBe(2);
});

test('keeps the old task if it refuses the new one', async () => {
  const { api } = await members.startNew();
  await api.define({ id: 'a', script });
  for (const body of [{ script: 'stream|frm()', dbrps }, { script }, [], '{'])
    expect((await api.ask('PUT', '/cluster/tasks/a', body)).status).toBe(400);
  expect(await api.get('/tasks/a?script-format=raw')).toMatchObject({ script, executing: true });
  expect((await api.ask('GET', '/cluster/tasks/b')).status).toBe(404);
});
