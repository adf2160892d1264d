/** What a real member's API says about failing tasks, and how it ends alerts. The rules are tested in `sim/task-*`. */
import { expect, test } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const from = `stream|from().measurement('m').groupBy('path')`;

test('DELETE clears one alert, even if its ID has a slash, and the others become stale without their task', async () => {
  const { api } = await members.startNew();
  await api.define({ id: 't', script: `${from}|alert().id('{{ .Group }}').crit(lambda: "v" > 5).topic('disk')` });
  await api.write('m,path=/var v=9\nm,path=/tmp v=9');
  await api.delete('/alerts/topics/disk/events/path=/var');
  await api.delete('/tasks/t');
  const { events } = await api.get('/alerts/topics/disk/events');
  expect(events.map(({ id, state }) => [id, state.level, state.stale])).toEqual([
    ['path=/tmp', 'CRITICAL', true],
    ['path=/var', 'OK', undefined],
  ]);
});

test('a task that fails on every point, or has stopped, is a warning, and shows its last error', async () => {
  const { api } = await members.startNew();
  await api.define({ id: 'failing', script: `${from}|eval(lambda: "nope" * 2.0).as('x')` });
  await api.define({ id: 'stopped', script: `${from}|httpOut('o')|httpOut('o')` });
  await api.write('m v=1 1\nm v=1 2');
  const { warnings } = await until(
    () => api.get('/cluster'),
    (cluster) => cluster.warnings.length === 2,
  );
  expect(warnings).toEqual([
    expect.stringMatching(/^1 task is stopped with an error: stopped \(http_out3: /),
    expect.stringMatching(/^1 task is failing on every point: failing \(eval2: /),
  ]);
  expect((await api.get('/tasks/failing'))['last-errors']).toMatchObject({ eval2: { count: 2 } });
});

test('a task’s last errors tell a misspelt field from one that only some lines have', async () => {
  const { api } = await members.startNew();
  for (const id of ['load5', 'lod5'])
    await api.define({ id, script: `${from}|alert().crit(lambda: "path" != 'c' AND "${id}" > 5).topic('load')` });

  await api.write('m,path=a load5=1 1');
  await api.write('m,path=a uptime=7 1\nm,path=c uptime=7 1');

  const neverFound = async (id: string) => (await api.get(`/tasks/${id}`))['last-errors']?.alert2['never-found'];
  await expect.poll(() => neverFound('load5')).toEqual([]);
  await expect.poll(() => neverFound('lod5')).toEqual(['lod5']);
});

test('only a member of a cluster warns about a window without align()', async () => {
  const [one, other] = await Promise.all([members.startNew(), members.startNew()]);
  const script = `${from}|window().period(1m).every(1m)|alert().crit(lambda: "v" > 5).topic('disk')`;
  await one.api.define({ id: 't', script });
  expect(await one.api.get('/tasks/t')).not.toHaveProperty('warnings');
  await one.api.post('/cluster/members', { rpc: (await other.api.get('/cluster')).members[0].rpc });
  expect((await one.api.get('/tasks/t')).warnings).toEqual([expect.stringMatching(/^window2 has no align\(\)/)]);
});
