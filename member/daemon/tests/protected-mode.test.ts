/** A member without logins, as another computer meets it. A proxy's header makes a caller on loopback count as one. */
import { existsSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { MemberFolder } from '../testing/member-process.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const handlers = '/kapacitor/v1/alerts/topics/cpu/handlers';

function addToHttp({ config }: MemberFolder, lines: string): void {
  writeFileSync(config, readFileSync(config, 'utf8').replace('[http]\n', `[http]\n${lines}\n`));
}

async function fromOutside({ ports }: MemberFolder, request: string, body?: string, headers = {}) {
  const [method, path] = request.split(' ');
  const response = await fetch(`http://127.0.0.1:${ports.api}${path}`, {
    method,
    body,
    headers: { 'x-forwarded-for': '192.0.2.7', ...headers },
  });
  return { status: response.status, text: await response.text() };
}

test('D27: other computers may write points and monitor, and get both remedies for everything else', async () => {
  const { folder, api } = await members.startNew();
  const statusOf = async (request: string, body?: string) => (await fromOutside(folder, request, body)).status;

  for (const path of ['/write?db=d&rp=r', '/kapacitor/v1/write?db=d&rp=r', '/api/v2/write?bucket=d/r'])
    expect([path, await statusOf(`POST ${path}`, 'cpu v=1')]).toEqual([path, 204]);
  for (const path of ['/ping', '/kapacitor/v1/ping', '/kapacitor/v1preview/ping'])
    expect([path, await statusOf(`GET ${path}`)]).toEqual([path, 204]);
  for (const path of ['/kapacitor/v1/debug/vars', '/health', '/metrics'])
    expect([path, await statusOf(`GET ${path}`)]).toEqual([path, 200]);
  await expect.poll(() => statusOf('GET /ready')).toBe(200);

  const closed = ['tasks', 'config', 'cluster', 'logs', 'storage/backup', 'debug/pprof/', 'no-such-route'];
  for (const path of closed) expect([path, await statusOf(`GET /kapacitor/v1/${path}`)]).toEqual([path, 403]);
  expect(await statusOf('GET /on-call/')).toBe(403);

  const handler = JSON.stringify({ id: 'program', kind: 'exec', options: { prog: 'never-run' } });
  const refused = await fromOutside(folder, `POST ${handlers}`, handler);
  expect(refused.status).toBe(403);
  expect(refused.text).toMatch(/add users and set \[http\] auth-enabled = true.*allow-without-login = true"/);
  expect((await fetch(`${api.url}/alerts/topics/cpu/handlers/program`)).status).toBe(404);
});

test('/health tells another computer only how many warnings there are', async () => {
  const folder = await members.folder();
  addToHttp(folder, 'page-url = "https://alerts.example.com"');
  await members.start(folder);

  const own = await (await fetch(`http://127.0.0.1:${folder.ports.api}/health`)).json();
  expect(own.warnings).toEqual([expect.stringContaining('page-url is set')]);
  expect(JSON.parse((await fromOutside(folder, 'GET /health')).text).warnings).toEqual([
    'this member has 1 warning; see GET /kapacitor/v1/cluster',
  ]);
});

test("the owner's secret counts as a login", async () => {
  const folder = await members.folder();
  addToHttp(folder, 'owner-secret = "made-up"');
  await members.start(folder);

  const login = { authorization: `Basic ${btoa('lab:made-up')}` };
  expect((await fromOutside(folder, 'GET /kapacitor/v1/tasks', undefined, login)).status).toBe(200);
  expect((await fromOutside(folder, 'GET /kapacitor/v1/tasks')).status).toBeOneOf([401, 403]);
});

test('D3: a mistyped key stops a first start, before anything is written', async () => {
  const folder = await members.folder();
  addToHttp(folder, 'auth_enabled = true');

  const { status, stderr } = members.run('-config', folder.config);
  expect(status).toBe(1);
  expect(stderr).toContain('run: unknown key "auth_enabled" in [http]; did you mean "auth-enabled"?');
  expect(existsSync(join(folder.dir, 'data', 'kapacitor.db'))).toBe(false);
});

test('allow-without-login opens the API, but not beside a mistyped key, with which a member still starts again', async () => {
  const folder = await members.folder();
  addToHttp(folder, 'allow-without-login = true');
  const first = await members.start(folder);
  expect((await fromOutside(folder, 'GET /kapacitor/v1/tasks')).status).toBe(200);
  await first.end('SIGTERM');

  addToHttp(folder, 'auth_enabled = true');
  const second = await members.start(folder);
  expect(await fromOutside(folder, 'GET /kapacitor/v1/tasks')).toEqual({
    status: 403,
    text: expect.stringContaining('First correct the mistyped key'),
  });
  expect((await fetch(`${folder.api.url}/tasks`)).status).toBe(200);
  expect(second.log()).toContain('[http] allow-without-login has no effect');
});
