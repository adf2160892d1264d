/** `PUT /cluster/carried-alerts` on a real member. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import { json } from 'node:stream/consumers';
import { expect, onTestFinished, test } from 'vitest';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const path = '/cluster/carried-alerts';
const script = `stream|from()|alert().id('x').crit(lambda: "v" > 1).stateChangesOnly().topic('t')`;
const alert = { topic: 't', id: 'x', level: 'CRITICAL', time: '2020-01-01T00:00:00Z', duration: '1h', message: 'hot' };

test('keeps a carried alert across a restart, and shows it once its task has data', async () => {
  const { api, member, folder } = await members.startNew();
  await api.define({ id: 'a', script, status: 'disabled' });
  expect((await api.ask('PUT', path, { tasks: ['a', 'unknown'], alerts: [alert] })).status).toBe(200);
  await member.end('SIGKILL');
  await members.start(folder);
  await api.patch('/tasks/a', { status: 'enabled' });
  await api.write('m v=5');
  await api.shows('/alerts/topics/t/events/x', /"hot"/);
  expect(await api.get('/tasks/a')).toMatchObject({ stats: { 'node-stats': { alert2: { alerts_triggered: 0 } } } });
});

test('refuses alerts that it cannot read', async () => {
  const { api } = await members.startNew();
  const wrong = [{ level: 'OK' }, { time: 'noon' }, { duration: '1 h' }, { id: 1 }];
  const bodies = [...wrong.map((part) => ({ tasks: [], alerts: [{ ...alert, ...part }] })), { alerts: [] }, [], '{'];
  for (const body of bodies) expect((await api.ask('PUT', path, body)).status).toBe(400);
});

test.for([
  ['a topic', 't', 't', ''],
  ['the script', 'main:a:alert2', 'main:a:alert2', '[alert]\nshare-script-handlers = false'],
  ['a shared script', 'main:a:alert2', 'script:a', ''],
])(
  'lists the alerts of silent hosts until data or a clear ends them, with the handler in %s',
  async ([, topic, shown, toml]) => {
    const told: string[] = [];
    const pager = createServer((request, response) => {
      void json(request).then(({ id, level }) => {
        told.push(`${id} ${level}`);
        response.end();
      });
    }).listen(0, '127.0.0.1');
    onTestFinished(() => pager.close().closeAllConnections());
    await once(pager, 'listening');
    const url = `http://127.0.0.1:${pager.address().port}`;
    const { api } = await members.startNew(toml);
    await api.ask('POST', '/alerts/topics/t/handlers', {
      id: 'pager',
      kind: 'post',
      match: 'changed()',
      options: { url },
    });
    const rule = `stream|from().groupBy('h')|alert().id('{{ index .Tags "h" }}').crit(lambda: "v" > 1).stateChangesOnly()`;
    await api.define({
      id: 'a',
      script: rule + (topic === 't' ? ".topic('t')" : `.post('${url}')`),
      status: 'disabled',
    });
    await api.ask('PUT', path, {
      tasks: ['a'],
      alerts: ['back', 'hot', 'retired'].map((id) => ({ ...alert, topic, id })),
    });
    const firing = async () => (await api.get('/alerts/firing')).alerts;
    expect(await firing()).toEqual([]);
    await api.patch('/tasks/a', { status: 'enabled' });
    expect(await firing()).toMatchObject(
      ['back', 'hot', 'retired'].map((id) => ({ topic: shown, id, level: 'CRITICAL', stale: true })),
    );

    await api.ask('POST', '/alerts/acknowledgements', { author: 'me', alerts: [{ topic: shown, id: 'hot' }] });
    await api.ask('DELETE', `/alerts/topics/${shown}/events/retired`);
    await api.write('m,h=hot v=5\nm,h=back v=0');
    await expect.poll(() => told.toSorted(), { timeout: 30_000 }).toEqual(['back OK', 'retired OK']);
    expect(await firing()).toMatchObject([
      { id: 'hot', tags: { h: 'hot' }, acknowledgement: { id: expect.any(String) } },
    ]);
  },
);
