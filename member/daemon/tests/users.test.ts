/** Tests API authorization and the sources of user accounts on a real member (rule D27). */
import { spawnSync } from 'node:child_process';
import { chmodSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, onTestFinished, test, vi } from 'vitest';
import { until } from '../../io/testing/until.ts';
import { startMetaStandIn } from '../../services/users/meta-stand-in.ts';
import { hasInfluxd, startInfluxd } from '../testing/influxd-process.ts';
import { influxSection, type MemberFolder } from '../testing/member-process.ts';
import { useMembers } from '../testing/use-members.ts';

const members = useMembers();
const cheap = '[auth]\nbcrypt-cost = 4\n';

/** The permission that each route needs. A new route fails the test until it is listed here. */
const routes: Readonly<Record<string, 'everybody' | 'ping' | 'write' | 'config' | 'users' | 'api'>> = {
  '/': 'api',
  '/api/v2/write': 'write',
  '/api/v3/write_lp': 'write',
  '/health': 'everybody',
  '/ping': 'everybody',
  '/ready': 'everybody',
  '/metrics': 'ping',
  '/kapacitor/v1/:routes': 'api',
  '/kapacitor/v1/alerts/acknowledgements': 'api',
  '/kapacitor/v1/alerts/acknowledgements/': 'api',
  '/kapacitor/v1/alerts/firing': 'api',
  '/kapacitor/v1/alerts/history': 'api',
  '/kapacitor/v1/alerts/history/summary': 'api',
  '/kapacitor/v1/alerts/send-again': 'api',
  '/kapacitor/v1/alerts/silences': 'api',
  '/kapacitor/v1/alerts/silences/': 'api',
  '/kapacitor/v1/alerts/task-alert': 'api',
  '/kapacitor/v1/alerts/topics': 'api',
  '/kapacitor/v1/alerts/topics/': 'api',
  '/kapacitor/v1/api/v2/tasks': 'api',
  '/kapacitor/v1/cluster': 'api',
  '/kapacitor/v1/cluster/carried-alerts': 'api',
  '/kapacitor/v1/cluster/handler-tests': 'api',
  '/kapacitor/v1/cluster/intended': 'api',
  '/kapacitor/v1/cluster/keys': 'api',
  '/kapacitor/v1/cluster/handler-checks': 'api',
  '/kapacitor/v1/cluster/loaded': 'api',
  '/kapacitor/v1/cluster/shared-tasks': 'api',
  '/kapacitor/v1/cluster/sources': 'api',
  '/kapacitor/v1/cluster/members': 'api',
  '/kapacitor/v1/cluster/members/': 'api',
  '/kapacitor/v1/cluster/observations': 'api',
  '/kapacitor/v1/cluster/removed': 'api',
  '/kapacitor/v1/cluster/tasks/': 'api',
  '/kapacitor/v1/cluster/task-versions/': 'api',
  '/kapacitor/v1/cluster/task-backlogs/': 'api',
  '/kapacitor/v1/cluster/topics': 'api',
  '/kapacitor/v1/cluster/duties': 'api',
  '/kapacitor/v1/cluster/receivers': 'api',
  '/kapacitor/v1/cluster/events': 'api',
  '/kapacitor/v1/cluster/load-history': 'api',
  '/kapacitor/v1/cluster/task-costs': 'api',
  '/kapacitor/v1/cluster/traffic': 'api',
  '/kapacitor/v1/config': 'config',
  '/kapacitor/v1/config/': 'config',
  '/kapacitor/v1/config/effective': 'config',
  '/kapacitor/v1/debug/pprof/': 'api',
  '/kapacitor/v1/debug/pprof/cmdline': 'api',
  '/kapacitor/v1/debug/pprof/profile': 'api',
  '/kapacitor/v1/debug/pprof/symbol': 'api',
  '/kapacitor/v1/debug/pprof/trace': 'api',
  '/kapacitor/v1/debug/vars': 'api',
  '/kapacitor/v1/login': 'ping',
  '/kapacitor/v1/loglevel': 'api',
  '/kapacitor/v1/ping': 'ping',
  '/kapacitor/v1/recordings': 'api',
  '/kapacitor/v1/recordings/': 'api',
  '/kapacitor/v1/recordings/batch': 'api',
  '/kapacitor/v1/recordings/points': 'api',
  '/kapacitor/v1/recordings/query': 'api',
  '/kapacitor/v1/recordings/stop': 'api',
  '/kapacitor/v1/recordings/stream': 'api',
  '/kapacitor/v1/replays': 'api',
  '/kapacitor/v1/replays/': 'api',
  '/kapacitor/v1/replays/batch': 'api',
  '/kapacitor/v1/replays/query': 'api',
  '/kapacitor/v1/service-tests': 'api',
  '/kapacitor/v1/service-tests/': 'api',
  '/kapacitor/v1/sideload/reload': 'api',
  '/kapacitor/v1/storage/': 'api',
  '/kapacitor/v1/storage/backup': 'api',
  '/kapacitor/v1/storage/stores': 'api',
  '/kapacitor/v1/subscriptions': 'api',
  '/kapacitor/v1/tasks': 'api',
  '/kapacitor/v1/tasks/': 'api',
  '/kapacitor/v1/templates': 'api',
  '/kapacitor/v1/templates/': 'api',
  '/kapacitor/v1/users': 'users',
  '/kapacitor/v1/users/': 'users',
  '/kapacitor/v1/write': 'write',
  '/kapacitor/v1preview/': 'api',
  '/kapacitor/v1preview/logs': 'api',
  '/write': 'write',
};

const reading = [
  ...['firing', 'history', 'history/summary', 'silences', 'topics', 'topics/'].map((path) => `alerts/${path}`),
  ...['', '/duties', '/events', '/loaded', '/observations', '/receivers', '/shared-tasks', '/topics', '/traffic'].map(
    (path) => `cluster${path}`,
  ),
  'cluster/task-versions/',
  'debug/vars',
  'tasks',
  'tasks/',
  'templates',
  'templates/',
].map((path) => `GET /kapacitor/v1/${path}`);
const silencing = ['silences', 'acknowledgements'].flatMap((path) => [
  `POST /kapacitor/v1/alerts/${path}`,
  `DELETE /kapacitor/v1/alerts/${path}/`,
]);

/**
 * The test users. `permissions` uses the syntax of `kapacitord user add`. `opens` lists the routes, or groups of
 * them, that the user may call.
 */
const users: Readonly<Record<string, { readonly permissions: string; readonly opens: readonly string[] }>> = {
  admin: {
    permissions: 'KapacitorAPI,KapacitorConfigAPI,WriteData',
    opens: ['ping', 'write', 'config', 'users', 'api'],
  },
  operator: { permissions: 'KapacitorAPI', opens: ['ping', 'api'] },
  configurer: { permissions: 'KapacitorConfigAPI', opens: ['ping', 'config'] },
  writer: { permissions: 'WriteData:telegraf', opens: ['ping', 'write'] },
  stranger: { permissions: 'WriteData:other', opens: ['ping'] },
  reader: { permissions: 'KapacitorRead', opens: ['ping', ...reading] },
  planner: {
    permissions: 'KapacitorPlan',
    opens: [
      'ping',
      ...reading,
      ...['tasks/', 'handler-checks', 'sources'].map((path) => `GET /kapacitor/v1/cluster/${path}`),
    ],
  },
  silencer: {
    permissions: 'KapacitorSilence',
    opens: ['ping', ...reading, ...silencing, 'POST /kapacitor/v1/alerts/send-again'],
  },
};

const basic = (name: string, password: string): Record<string, string> => ({
  Authorization: `Basic ${Buffer.from(`${name}:${password}`).toString('base64')}`,
});

async function ask(url: string, method: string, headers: Record<string, string>, body?: string): Promise<number> {
  const response = await fetch(url, { method, headers, ...(body === undefined ? {} : { body }) });
  // Some responses stream indefinitely, so cancel the rest of the body.
  await response.body?.cancel();
  return response.status;
}

/** Runs `kapacitord user` with the password on standard input. */
function user(folder: MemberFolder, password: string, ...words: readonly string[]): string {
  const command = [members.program, 'user', ...words, '-config', folder.config];
  const { status, stdout, stderr } = spawnSync(process.execPath, command, { input: password, encoding: 'utf8' });
  return status === 0 ? stdout : stderr;
}

const originOf = (folder: MemberFolder): string => folder.api.url.replace('/kapacitor/v1', '');

beforeAll(() => {
  vi.stubEnv('KAPACITOR_HTTP_AUTH_ENABLED', 'true');
  return () => vi.unstubAllEnvs();
});

test('refused writers show in a note and a metric, and only the log names them, without a password or an alert', async () => {
  const folder = await members.folder(cheap);
  user(folder, 'changeit\n', 'add', 'admin');
  user(folder, 'changeit\n', 'add', 'telegraf', '-permissions', 'WriteData:telegraf');
  const member = await members.start(folder);
  const read = async (path) => (await fetch(originOf(folder) + path, { headers: basic('admin', 'changeit') })).text();

  for (const [database, token] of [
    ['telegraf', 'telegraf:old-secret'],
    ['telegraf', 'half-secret:other-secret'],
    ['other', 'telegraf:changeit'],
  ]) {
    const url = `${originOf(folder)}/api/v2/write?bucket=${database}`;
    expect(await ask(url, 'POST', { Authorization: `Token ${token}` }, 'm v=1')).toBe(401);
  }
  expect(await ask(`${folder.api.url}/tasks`, 'GET', basic('admin', 'no-write'))).toBe(401);

  const cluster = await read('/kapacitor/v1/cluster');
  expect(JSON.parse(cluster).report.warnings).toMatchObject([
    {
      code: 'write-logins-refused',
      impact: 'none',
      severity: 'none',
      summary: 'writes were refused because of their login: a missing permission, no valid login',
    },
  ]);
  expect(await read('/metrics')).toMatch(/^kapacitor_writes_unauthorized_total 3$/m);
  expect(await read('/health')).not.toContain('warning');

  await until(() => member.log().includes('refused writes'));
  expect(member.log().match(/refused writes because of their login.*/g)).toEqual([
    expect.stringContaining('count=1 logins="a wrong password for the user telegraf" last_host=127.0.0.1'),
  ]);
  expect(member.log() + cluster).not.toMatch(/old-secret|half-secret|other-secret/);
});

test('every user can do exactly what the permissions allow, on every route', async () => {
  const folder = await members.folder(cheap);
  for (const [name, { permissions }] of Object.entries(users))
    user(folder, 'changeit\n', 'add', name, '-permissions', permissions);
  await members.start(folder);
  const origin = originOf(folder);
  const listed = await fetch(`${folder.api.url}/:routes`, { headers: basic('admin', 'changeit') });
  const patterns = Object.entries((await listed.json()) as Record<string, readonly string[]>);
  expect(patterns.map(([pattern]) => pattern).sort()).toEqual(Object.keys(routes).sort());

  const asked = [
    ...Object.entries(users).map(([name, { opens }]) => ({ name, opens, headers: basic(name, 'changeit') })),
    { name: 'admin with a wrong password', opens: [], headers: basic('admin', 'change it') },
    { name: 'nobody', opens: [], headers: {} },
  ];
  const wrong: string[] = [];
  let count = 0;
  for (const [pattern, methods] of patterns) {
    for (const method of methods.filter((candidate) => candidate !== 'OPTIONS')) {
      for (const { name, opens, headers } of asked) {
        const body = method === 'GET' || method === 'HEAD' ? undefined : '';
        const status = await ask(
          `${origin}${pattern}?db=telegraf&bucket=telegraf/autogen&seconds=0.01`,
          method,
          headers,
          body,
        );
        const place = routes[pattern] ?? '';
        const isOpen =
          place === 'everybody' ||
          opens.includes(method === 'HEAD' ? 'ping' : place) ||
          opens.includes(`${method} ${pattern}`);
        if (isOpen === (status === 401 || status === 403)) wrong.push(`${name}: ${method} ${pattern}: ${status}`);
        count++;
      }
    }
  }
  expect(wrong).toEqual([]);
  expect(count).toBeGreaterThan(400);
});

test('the preview path of a route needs the same permission as the route', async () => {
  const folder = await members.folder(cheap);
  user(folder, 'changeit', 'add', 'operator', '-permissions', 'KapacitorAPI');
  await members.start(folder);
  const preview = `${originOf(folder)}/kapacitor/v1preview`;
  expect(await ask(`${preview}/tasks`, 'GET', basic('operator', 'changeit'))).toBe(200);
  expect(await ask(`${preview}/config`, 'GET', basic('operator', 'changeit'))).toBe(403);
});

test('an admin manages users through the API, and their name and password work as a token', async () => {
  const folder = await members.folder(`${cheap}enabled = false\nmeta-addr = "127.0.0.1:1"\nmeta-ca = "missing.pem"\n`);
  user(folder, 'changeit', 'add', 'root');
  await members.start(folder);
  const call = async (method, path, body, headers = basic('root', 'changeit')) => {
    const response = await fetch(`${folder.api.url}/users${path}`, { method, headers, body: JSON.stringify(body) });
    return response.status === 200 ? response.json() : response.status;
  };
  const write = (bucket, token) =>
    fetch(`${originOf(folder)}/api/v2/write?bucket=${bucket}`, { method: 'POST', headers: { Authorization: token } });

  // Both at once, so that neither may overwrite the other.
  const [ann] = await Promise.all([
    call('POST', '', { name: 'ann', password: 'a', type: 'admin' }),
    call('POST', '', { name: 'bob', password: 'b:c', permissions: ['api'] }),
  ]);
  expect(ann).toEqual({
    link: { rel: 'self', href: '/kapacitor/v1/users/ann' },
    name: 'ann',
    type: 'admin',
    permissions: [],
  });
  for (const bad of [
    { name: 'bob', password: 'x' },
    { name: 'a b', password: 'x' },
    { name: 'x' },
    { name: 'x', password: 'x', permissions: ['root'] },
  ])
    expect(await call('POST', '', bad)).toBe(400);
  expect(await call('PATCH', '/bob', { type: 'admin' }, basic('bob', 'b:c'))).toBe(403);
  expect(await (await write('d', 'Token bob:b:c')).json()).toMatchObject({ code: 'unauthorized' });

  expect(await call('PATCH', '/bob', { permissions: ['write_points'] }, basic('ann', 'a'))).toMatchObject({
    permissions: ['write_points'],
  });
  for (const scheme of ['Token', 'Bearer']) expect((await write('d', `${scheme} bob:b:c`)).status).toBe(204);
  expect((await write('d', 'Token bob:wrong')).status).toBe(401);
  expect((await call('GET', '?fields=type&offset=1')).users).toEqual([
    { link: expect.anything(), name: 'bob', type: 'normal' },
    { link: expect.anything(), name: 'root', type: 'normal' },
  ]);
  await call('PATCH', '/ann', { type: 'normal' });
  expect(await call('GET', '', undefined, basic('ann', 'a'))).toBe(403);
  expect([await call('DELETE', '/bob'), await call('GET', '/bob')]).toEqual([204, 404]);
});

test('a member without users refuses everybody and says what to do; new and removed users take effect at once', async () => {
  const { folder, member } = await members.startNew(cheap);
  const tasks = `${folder.api.url}/tasks`;
  expect(member.log()).toContain('nobody can use the API');
  expect(member.log()).toContain('kapacitord user add NAME');
  expect(await ask(tasks, 'GET', basic('alice', 'changeit'))).toBe(401);

  expect(user(folder, 'changeit\n', 'add', 'alice')).toContain('alice may use the API');
  const file = join(folder.dir, 'data/users.json');
  expect(statSync(file).mode & 0o777).toBe(0o600);
  expect(readFileSync(file, 'utf8')).not.toContain('changeit');
  expect(await ask(tasks, 'GET', basic('alice', 'changeit'))).toBe(200);

  expect(user(folder, 'other', 'password', 'alice')).toContain('Changed');
  expect(await ask(tasks, 'GET', basic('alice', 'changeit'))).toBe(401);
  expect(await ask(tasks, 'GET', basic('alice', 'other'))).toBe(200);
  user(folder, '', 'remove', 'alice');
  expect(await ask(tasks, 'GET', basic('alice', 'other'))).toBe(401);
  expect(member.log()).not.toContain('changeit');
});

test('a user can be added before the first start', async () => {
  const folder = await members.folder(cheap);
  expect(user(folder, 'changeit', 'add', 'alice')).toContain('alice may use the API');
  await members.start(folder);
  expect(await ask(`${folder.api.url}/tasks`, 'GET', basic('alice', 'changeit'))).toBe(200);
});

test.each([
  [['add'], 'user add takes one name'],
  [['add', '~subscriber'], 'the name must consist of letters'],
  [['add', 'bob', '-permissions', 'Everything'], 'a permission must be KapacitorAPI'],
  [['remove', 'bob'], 'there is no user bob'],
  [['grant', 'bob'], 'must be add, password, remove or list'],
])('refuses the command user %j with the reason', async (words, reason) => {
  expect(user(await members.folder(cheap), 'changeit', ...words)).toContain(reason);
});

test('if everybody can read the users file, the member does not start', async () => {
  const folder = await members.folder(cheap);
  const file = join(folder.dir, 'users.json');
  vi.stubEnv('KAPACITOR_AUTH_USERS_FILE', file);
  onTestFinished(() => void vi.stubEnv('KAPACITOR_AUTH_USERS_FILE', undefined));
  user(folder, 'changeit', 'add', 'alice');
  chmodSync(file, 0o644);
  await expect(members.start(folder)).rejects.toThrow('Run: chmod 600');
});

test('users come from a meta service, and stay valid while cached if it is down', async () => {
  const standIn = await startMetaStandIn({ port: 0, bcryptCost: 4 });
  if (!standIn.ok) throw new Error(standIn.error);
  const { address } = standIn.value;
  const change = async (action: string, record: object): Promise<void> => {
    const body = JSON.stringify({ action, user: record });
    expect(await ask(`http://${address}/user`, 'POST', {}, body)).toBe(200);
  };
  await change('create', { name: 'phantom', password: 'changeit' });
  const { folder, member } = await members.startNew(`${cheap}meta-addr = "${address}"\ncache-expiration = "1h"`);
  const status = (path: string): Promise<number> => ask(folder.api.url + path, 'GET', basic('phantom', 'changeit'));
  expect(await status('/tasks')).toBe(403);
  await member.end('SIGTERM');
  await change('add-permissions', { name: 'phantom', permissions: { '': ['KapacitorAPI'] } });
  await members.start(folder);
  expect([await status('/tasks'), await status('/config')]).toEqual([200, 403]);
  await standIn.value.close();
  expect(await status('/tasks')).toBe(200);
  expect(await ask(`${folder.api.url}/tasks`, 'GET', basic('phantom', 'guess'))).toBe(503);
});

test('if the configuration says so, any name and password may do everything, as in 1.5.4', async () => {
  const { folder } = await members.startNew('[auth]\naccept-any-user = true');
  expect(await ask(`${folder.api.url}/config`, 'GET', basic('a', 'b'))).toBe(200);
  expect(await ask(`${folder.api.url}/config`, 'GET', {})).toBe(401);
});

describe.skipIf(!hasInfluxd)('with a real influxd (skipped when none is on PATH)', () => {
  test('its subscriptions contain the token from the member, which no log shows', async () => {
    const influxd = await startInfluxd();
    onTestFinished(() => influxd.dispose());
    await influxd.query('CREATE DATABASE telegraf');
    const subscribing = { 'kapacitor-hostname': '127.0.0.1', 'subscription-mode': 'server' };
    const folder = await members.folder(`${cheap}${influxSection([influxd.url], subscribing)}`);
    user(folder, 'changeit', 'add', 'alice');
    const member = await members.start(folder);
    const subscriptions = await until(
      () => influxd.query('SHOW SUBSCRIPTIONS'),
      (shown) => shown.includes('~subscriber:'),
    );
    await until(
      async () => {
        await influxd.write('telegraf', 'probe value=1');
        return (await fetch(`${folder.api.url}/debug/vars`, { headers: basic('alice', 'changeit') })).text();
      },
      (vars) => vars.includes('"probe"'),
    );
    const [, token = ''] = /~subscriber:([\w-]+)@/.exec(subscriptions) ?? [];
    expect(token).toHaveLength(43);
    expect(member.log()).toContain('~subscriber:[REDACTED]@');
    expect(member.log()).not.toContain(token);
    await member.end('SIGTERM');
    await members.start(folder);
    expect(await influxd.query('SHOW SUBSCRIPTIONS')).toBe(subscriptions);
  });
});
