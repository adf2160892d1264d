/** A login that may only read, or read and silence, sees no secret (rule D27). */
import { spawnSync } from 'node:child_process';
import { expect, onTestFinished, test } from 'vitest';
import { standIn } from '../../io/autoscale/testing/stand-in.ts';
import { until } from '../../io/testing/until.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
/** A plain word, which an admin still sees in errors. */
const secret = 'swordfish';

test('a limited login sees what is firing and failing, but no key from a script, a handler or a receiver', async () => {
  const receiver = await standIn(() => ({ status: 503, body: `Cannot POST /hook/${secret}` }));
  onTestFinished(() => receiver.close());
  const folder = await members.folder('[auth]\nbcrypt-cost = 4\n');
  spawnSync(process.execPath, [members.program, 'user', 'add', 'root', '-config', folder.config], { input: 'pw' });
  await members.start(folder, [], { KAPACITOR_HTTP_AUTH_ENABLED: 'true' });
  const call = (name: string, method: string, path: string, body?: unknown) =>
    fetch(new URL(path, `${folder.api.url}/`), {
      method,
      headers: { Authorization: `Token ${name}:pw` },
      body: typeof body === 'object' ? JSON.stringify(body) : body,
    });
  const post = async (path: string, body: unknown) => expect((await call('root', 'POST', path, body)).ok).toBe(true);
  const read = async (name: string, path: string): Promise<string> => {
    const response = await call(name, 'GET', path);
    expect(response.status).toBe(200);
    if (!path.endsWith('observations')) return response.text();
    let text = '';
    for await (const chunk of response.body) if (/handler-attempt.*\n/.test((text += Buffer.from(chunk)))) break;
    return text;
  };
  const url = `${receiver.url}/hook/${secret}`;
  const script = `var url = '${url}'\nstream|from().groupBy(*)|httpPost(url).captureResponse()|alert().id('a').crit(lambda: "v" > 0).topic('t')`;
  for (const name of ['read', 'silence', 'plan']) await post('users', { name, password: 'pw', permissions: [name] });
  for (const name of ['write_points', 'config_api']) await post('users', { name, password: 'pw', permissions: [name] });
  await post('alerts/topics/t/handlers', { id: 'h', kind: 'post', options: { url } });
  await post('templates', { id: 'p', type: 'stream', script });
  const vars = { url: { type: 'string', value: url } };
  await post('tasks', { id: 'k', 'template-id': 'p', vars, dbrps: [{ db: 'd', rp: 'r' }], status: 'enabled' });
  await call('root', 'PATCH', 'tasks/k', { vars: { url: { type: 'string', value: `${url}/2` } } });
  expect(await read('read', 'cluster/task-versions/k')).toMatch(/"number": 2.*"user": "".*"number": 1/s);
  await post('write?db=d&rp=r', 'm,error=disk v=1');

  for (const path of [
    'tasks',
    'tasks/k',
    'tasks?fields=last-errors',
    'cluster/task-versions/k',
    'templates',
    'templates/p',
    '../v1preview/tasks/k',
    'alerts/firing',
    'alerts/history',
    'alerts/topics/t/handlers',
    'alerts/topics/t/handlers/h',
    'cluster',
    'cluster/topics',
    'cluster/observations',
    '/metrics',
  ]) {
    await until(
      () => read('root', path),
      (text) => text.includes(secret),
    );
    for (const name of ['read', 'silence', 'plan']) expect(await read(name, path)).not.toContain(secret);
  }
  for (const name of ['read', 'silence', 'plan']) expect(await read(name, 'alerts/history')).not.toContain('"tested"');
  expect(await read('root', 'alerts/history')).toContain('"tested"');
  for (const name of ['write_points', 'config_api']) {
    const metrics = await read(name, '/metrics');
    expect(metrics).toContain('kapacitor_handler_last_error_timestamp_seconds{');
    expect(metrics).not.toContain(secret);
  }
  const may = async (name: string) => JSON.parse(await read(name, 'login')).may;
  expect(await Promise.all(['root', 'read', 'silence', 'config_api'].map(may))).toEqual([
    { change: true, silence: true, configure: true },
    { change: false, silence: false, configure: false },
    { change: false, silence: true, configure: false },
    { change: false, silence: false, configure: true },
  ]);
  for (const path of ['debug/vars', 'alerts/topics/t/events', 'cluster/loaded'])
    expect(await read('read', path)).not.toContain(secret);
  expect(JSON.parse(await read('read', 'alerts/firing')).alerts).toMatchObject([
    { id: 'a', tags: { error: 'disk' }, delivery: 'failing', failure: { handler: 'h' } },
  ]);
  expect(JSON.parse(await read('read', 'cluster')).warnings).toContainEqual(expect.stringContaining('handler "h"'));
  const [{ receivers }] = JSON.parse(await read('read', 'tasks?fields=receivers')).tasks;
  expect(receivers).toEqual([{ topic: 't', handler: 'h', kind: 'post' }]);
  expect(JSON.parse(await read('root', 'users/silence')).permissions).toEqual(['silence']);

  const silence = { match: { id: 'a' }, for: '1h', reason: 'work', author: 'ada' };
  const refusal = async (...request: Parameters<typeof call>) => {
    const response = await call(...request);
    return `${response.status} ${(await response.json()).error}`;
  };
  expect(await refusal('read', 'POST', 'alerts/silences', silence)).toBe(
    '403 the login "read" may only read, so nothing was changed; ask an admin for the permission KapacitorSilence',
  );
  expect((await call('silence', 'POST', 'alerts/silences', silence)).status).toBe(200);
  expect(await refusal('silence', 'DELETE', 'alerts/topics/t/events/a')).toBe(
    '403 the login "silence" may only read, silence and acknowledge, so nothing was changed; ask an admin for the permission KapacitorAPI',
  );
});

test("the person on call sees a refusal's status, and may send only refused alerts again", async () => {
  const key = 'k3yInThePath';
  let status = 400;
  const accepted: string[] = [];
  const receiver = await standIn(({ body }) => {
    if (status === 200) accepted.push(JSON.parse(body).id);
    return { status, body: `Cannot POST /hook/${key} for ${secret}` };
  });
  onTestFinished(() => receiver.close());
  const folder = await members.folder('[auth]\nbcrypt-cost = 4\n');
  spawnSync(process.execPath, [members.program, 'user', 'add', 'root', '-config', folder.config], { input: 'pw' });
  await members.start(folder, [], { KAPACITOR_HTTP_AUTH_ENABLED: 'true' });
  const call = async (name: string, path: string, body?: unknown) => {
    const response = await fetch(new URL(path, `${folder.api.url}/`), {
      method: body === undefined ? 'GET' : 'POST',
      headers: { Authorization: `Token ${name}:pw` },
      body: typeof body === 'object' ? JSON.stringify(body) : body,
    });
    return { status: response.status, ...JSON.parse((await response.text()) || '{}') };
  };
  const firing = (name: string, delivery: string) =>
    until(
      async () => (await call(name, 'alerts/firing')).alerts,
      (alerts) => alerts.filter((alert) => alert.delivery === delivery).length === 3,
    );
  for (const name of ['read', 'silence']) await call('root', 'users', { name, password: 'pw', permissions: [name] });
  await call('root', 'alerts/topics/t/handlers', {
    id: 'h',
    kind: 'post',
    options: { url: `${receiver.url}/hook/${key}` },
  });
  const script = `stream|from().groupBy('h')|alert().id('{{ index .Tags "h" }}').crit(lambda: TRUE).topic('t')`;
  await call('root', 'tasks', { id: 'k', type: 'stream', script, dbrps: [{ db: 'd', rp: 'r' }], status: 'enabled' });
  await call('root', 'write?db=d&rp=r', 'm,h=a v=1\nm,h=b v=1\nm,h=c v=1');

  expect((await firing('root', 'failing'))[0].failure.error).toBe(
    `POST returned non 2xx status code 400: Cannot POST /hook/*** for ${secret}`,
  );
  expect((await firing('silence', 'failing'))[0].failure.error).toBe(
    'status 400: [hidden: needs the permission KapacitorAPI]',
  );
  status = 200;
  const [one, all] = [{ id: 'a' }, { refused: true }].map((which) => ({ topic: 't', handler: 'h', ...which }));
  expect((await call('read', 'alerts/send-again', one)).status).toBe(403);
  expect((await call('silence', 'alerts/send-again', { ...one, ...all })).status).toBe(400);
  expect((await call('silence', 'alerts/send-again', one)).status).toBe(204);
  const { queued } = await call('silence', 'alerts/send-again', all);
  expect(queued.map(({ id }) => id).sort()).toEqual(['b', 'c']);
  await firing('silence', 'delivered');
  expect(await call('silence', 'alerts/send-again', one)).toMatchObject({
    status: 403,
    error: expect.stringContaining('only send again what'),
  });
  expect(accepted.sort()).toEqual(['a', 'b', 'c']);
});
