import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest';
import { freePorts } from '../../../member/io/testing/free-ports.ts';
import { aConnection } from '../../contract/testing/states.ts';
import { fakeKapacitor, type FakeKapacitor } from '../../deploy/testing/fake-kapacitor.ts';
import { parseCommand } from '../../testing/parse-command.ts';
import type { EventLine } from '../output/event-lines.ts';
import { resolveOneOfTwo } from '../targets/cluster-target.ts';
import { runImport } from './import-command.ts';

// Keeps the tests away from this computer's key store.
vi.mock('../../connections/secrets/desktop-secrets.ts', () => ({ desktopSecrets: async () => null }));

const dbrps = [{ db: 'telegraf', rp: 'autogen' }];
const template = { id: 'tpl', type: 'stream', script: 'var m string\nstream|from().measurement(m)' };
const task = (id: string, more: object = {}) => ({
  id,
  'template-id': '',
  type: 'stream',
  dbrps,
  script: 'stream|from()',
  status: 'enabled',
  vars: {},
  executing: true,
  ...more,
});
const vars = { m: { type: 'string', value: 'cpu', description: '' } };
const diskScript = 'dbrp "telegraf"."autogen"\n\nstream|from()';
const handler = { id: 'ops', kind: 'slack', options: { channel: '#ops' }, match: 'changed()' };

const configOf = (sections) => ({
  sections: Object.fromEntries(Object.entries(sections).map(([name, options]) => [name, { elements: [{ options }] }])),
});

let source: FakeKapacitor;
let target: FakeKapacitor;
beforeEach(async () => {
  source = await started({
    '/templates/tpl': template,
    '/tasks/cpu': task('cpu', { 'template-id': 'tpl', script: template.script, vars }),
    '/tasks/disk': task('disk', { script: diskScript, status: 'disabled' }),
    '/alerts/topics/cpu/handlers/ops': handler,
  });
  target = await started({});
});

async function started(definitions: Parameters<typeof fakeKapacitor>[0]): Promise<FakeKapacitor> {
  // Some tests close the fake and then call it. Another file's server must not get its port.
  const [port] = await freePorts(1);
  const fake = await fakeKapacitor(definitions, port);
  onTestFinished(() => fake.close());
  return fake;
}

interface Ran {
  readonly code: number;
  readonly events: readonly EventLine[];
  readonly text: string;
  readonly trouble: readonly string[];
}

async function run(
  line: string,
  interrupted = new Promise<void>(() => undefined),
  home = '/nonexistent',
  variables = {},
): Promise<Ran> {
  const command = parseCommand(['import', ...line.split(' ')], variables);
  if (!command.ok || command.value.kind !== 'import') throw new Error(line);
  const events: EventLine[] = [];
  const texts: string[] = [];
  const trouble: string[] = [];
  const code = await runImport(command.value, {
    home,
    variables,
    interrupted,
    output: {
      event: (event) => void events.push(event),
      text: (text) => void texts.push(text),
      block: (text) => void texts.push(text),
      trouble: (text) => void trouble.push(text),
      progress: () => undefined,
    },
  });
  return { code, events, text: texts.join('\n'), trouble };
}

const writes = ({ asked }: FakeKapacitor): readonly string[] =>
  asked.filter(({ method }) => method !== 'GET').map(({ method, path }) => `${method} ${path}`);
const outcomes = ({ events }: Ran): readonly string[] =>
  events.flatMap(({ event, ...item }) =>
    event === 'import' ? [`${String(item['id'])} ${String(item['outcome'])}`] : [],
  );

describe('import into a member', () => {
  test('copies templates before their tasks, copies tasks disabled, and only reads from the source', async () => {
    const ran = await run(`--from ${source.url} --to ${target.url}`);
    expect([ran.code, ran.trouble, writes(source)]).toEqual([0, [], []]);
    expect(writes(target)).toEqual([
      'POST /templates',
      'POST /alerts/topics/cpu/handlers',
      'POST /tasks',
      'POST /tasks',
      'PUT /cluster/carried-alerts',
    ]);
    expect(target.asked.flatMap(({ method, body }) => (method === 'POST' ? [body] : []))).toEqual([
      template,
      handler,
      { id: 'cpu', 'template-id': 'tpl', dbrps, status: 'disabled', vars },
      // This task's script declares its own databases. The member would reject a request that specifies them again.
      { id: 'disk', 'template-id': '', type: 'stream', script: diskScript, status: 'disabled', vars: {} },
    ]);
    expect(ran.text).toContain(`kapacitor -url ${target.url} enable cpu`);
    expect(ran.events.at(-1)).toEqual({
      event: 'imported',
      items: 4,
      failed: 0,
      secretsRemoved: [],
      secretsToEnter: [],
      leftBehind: ['all of it: no /config'],
    });
  });

  test('copies alert services first, and names the secrets to enter and what it leaves behind', async () => {
    const url = 'https://pager.example.com/?token=hunter22';
    source.definitions.set(
      '/config',
      configOf({
        influxdb: { name: 'prod', enabled: true },
        httppost: { endpoint: 'pager', url },
        telegram: { enabled: true, token: true },
        smtp: { enabled: true, host: 'old', password: true },
      }),
    );
    target.definitions.set('/config', configOf({ telegram: { enabled: false }, smtp: { enabled: true, host: 'new' } }));
    const ran = await run(`--from ${source.url} --to ${target.url} --replace`);
    expect(target.asked.filter(({ method }) => method === 'POST').slice(0, 3)).toMatchObject([
      { path: '/config/httppost', body: { add: { endpoint: 'pager', url } } },
      { path: '/config/telegram/', body: { set: { enabled: true, token: 'removed' } } },
      { path: '/templates' },
    ]);
    expect([ran.code, ran.events.at(-1)]).toMatchObject([0, { secretsToEnter: ['config telegram: token'] }]);
    expect(ran.text).toMatch(/left behind:\s+\[smtp\]: the target has other settings.*\s+\[influxdb\/prod\]/);
    expect(ran.text).toMatch(/Enter them again.*\s+config telegram: token/);
  });

  test('gives no global service to a target that runs tasks', async () => {
    source.definitions.set('/config', configOf({ smtp: { enabled: true, global: true } }));
    target.definitions.set('/config', configOf({ smtp: { enabled: false } }));
    target.definitions.set('/tasks/own', task('own'));
    expect((await run(`--from ${source.url} --to ${target.url}`)).text).toContain('[smtp]: it is global');
    expect(writes(target)).not.toContain('POST /config/smtp/');
  });

  test('reads every task when there are more than a hundred', async () => {
    for (let i = 0; i < 250; i++) source.definitions.set(`/tasks/t${i}`, task(`t${i}`));
    expect((await run(`--from ${source.url} --to ${target.url}`)).code).toBe(0);
    expect([...target.definitions.keys()].filter((key) => key.startsWith('/tasks/')).length).toBe(252);
  });

  test('keeps existing definitions, says so, and replaces them if asked to', async () => {
    const own = task('disk', { script: 'stream|from()|log()' });
    target.definitions.set('/tasks/disk', own);
    const kept = await run(`--from ${source.url} --to ${target.url}`);
    expect([kept.code, target.definitions.get('/tasks/disk')]).toEqual([1, own]);
    expect(kept.text).toContain(
      'task disk: the target has a different one with this name; use --replace to replace it',
    );
    const replaced = await run(`--from ${source.url} --to ${target.url} --replace`);
    expect([replaced.code, outcomes(replaced)]).toEqual([
      0,
      ['tpl unchanged', 'ops unchanged', 'cpu unchanged', 'disk replaced'],
    ]);
    expect(target.definitions.get('/tasks/disk')).toMatchObject({ status: 'disabled' });
  });

  // An original can't remove a task's last var, so such a task is deleted and defined again.
  test.each([{}, vars])('keeps the old task when its replacement is refused (vars: %j)', async (own) => {
    const old = { script: 'stream|from()|log()', status: 'enabled', vars: own };
    target.definitions.set('/tasks/disk', task('disk', old));
    target.onRequest = (_method, _path, { script }) => (String(script).startsWith('dbrp') ? 'no method "dbrp"' : null);
    const ran = await run(`--from ${source.url} --to ${target.url} --replace`);
    expect([ran.code, ran.text.includes('task disk: no method "dbrp"')]).toEqual([1, true]);
    expect(target.definitions.get('/tasks/disk')).toMatchObject(old);
    expect(writes(target).includes('DELETE /tasks/disk')).toBe(own === vars);
  });

  test('names what it could not copy and why, and copies the rest', async () => {
    source.onRequest = (_method, path) => (path === '/tasks/cpu' ? 'unexpected end of JSON input' : null);
    target.onRequest = (method, path) => (method === 'POST' && path === '/templates' ? 'unknown node "x"' : null);
    const ran = await run(`--from ${source.url} --to ${target.url}`);
    expect([ran.code, outcomes(ran)]).toEqual([1, ['cpu failed', 'tpl failed', 'ops copied', 'disk copied']]);
    expect(ran.text).toContain('task cpu: unexpected end of JSON input');
    expect(ran.text).toContain('template tpl: unknown node "x"');
  });

  test('adds no handler to a topic that the target already uses', async () => {
    target.definitions.set('/alerts/topics/cpu', { collected: 3 });
    const ran = await run(`--from ${source.url} --to ${target.url}`);
    expect([ran.code, target.definitions.has('/alerts/topics/cpu/handlers/ops')]).toEqual([1, false]);
    expect(ran.text).toContain('handler ops of topic cpu: this topic already receives alerts');
  });

  test('completes an interrupted copy when it is run again', async () => {
    let interrupt = (): void => undefined;
    const interrupted = new Promise<void>((resolve) => (interrupt = resolve));
    target.onRequest = (method) => {
      if (method === 'POST') interrupt();
      return null;
    };
    const first = await run(`--from ${source.url} --to ${target.url}`, interrupted);
    expect([first.code, outcomes(first)]).toEqual([1, ['tpl copied']]);
    expect(first.trouble).toEqual(['interrupted; run the same command again to copy the rest']);
    const second = await run(`--from ${source.url} --to ${target.url}`);
    expect([second.code, outcomes(second)]).toEqual([0, ['tpl unchanged', 'ops copied', 'cpu copied', 'disk copied']]);
  });
});

describe("a source that can't be used", () => {
  test('an unreachable source gives one clear line without credentials', async () => {
    await source.close();
    const ran = await run(`--from ${source.url.replace('//', '//joe:secret@')} --to ${target.url}`);
    expect([ran.code, ran.trouble.length, ran.text, target.asked]).toEqual([1, 1, '', []]);
    expect(ran.trouble[0]).toMatch(
      /^cannot reach http:\/\/127\.0\.0\.1:\d+: connect ECONNREFUSED .*; nothing was copied$/,
    );
  });

  test('an unreachable target also gives one clear line', async () => {
    await target.close();
    const ran = await run(`--from ${source.url} --to ${target.url}`);
    expect([ran.code, ran.trouble.length, ran.text]).toEqual([1, 1, '']);
    expect(ran.trouble[0]).toMatch(/^cannot reach .*; nothing was copied$/);
  });

  test('a source that fails half-way leaves the target untouched', async () => {
    source.onRequest = (_method, path) => {
      if (path === '/tasks/disk') void source.close();
      return null;
    };
    const ran = await run(`--from ${source.url} --to ${target.url}`);
    expect([ran.code, ran.trouble.length, target.asked]).toEqual([1, 1, []]);
    expect(ran.trouble[0]).toMatch(/^cannot reach .*; nothing was copied$/);
  });

  test('sends the credentials from the URL with every request', async () => {
    await run(`--from ${source.url}/?u=joe&p=secret --to ${target.url.replace('//', '//ann:word@')}`);
    const basic = (login: string) => new Set([`Basic ${Buffer.from(login).toString('base64')}`]);
    expect(new Set(source.asked.map(({ credentials }) => credentials))).toEqual(basic('joe:secret'));
    expect(new Set(target.asked.map(({ credentials }) => credentials))).toEqual(basic('ann:word'));
  });

  test('gives KAPACITOR_PASSWORD only to the target, and with --yes asks nothing', async () => {
    const home = mkdtempSync(join(tmpdir(), 'import-'));
    onTestFinished(() => rmSync(home, { recursive: true }));
    const prod = aConnection({
      name: 'prod',
      urls: [target.url],
      login: 'password',
      user: 'ann',
      isReadOnly: false,
      isProduction: true,
    });
    writeFileSync(join(home, 'connections.json'), JSON.stringify({ version: 1, connections: [prod] }));
    expect((await run(`--from ${source.url} --to prod --yes`, undefined, home)).trouble[0]).toContain(
      'KAPACITOR_PASSWORD',
    );

    const variables = { KAPACITOR_USERNAME: 'ann', KAPACITOR_PASSWORD: 'word' };
    const saved = await resolveOneOfTwo({ cluster: { connection: 'prod' }, isConfirmed: true }, variables, home);
    expect(saved.value.secrets).toEqual({ password: 'word' });

    const ran = await run(`--from ${source.url} --to ${target.url} --yes`, undefined, home, variables);
    expect([ran.code, ran.trouble]).toEqual([0, []]);
    expect(source.asked.filter(({ credentials }) => credentials)).toEqual([]);
    expect(target.asked.at(-1).credentials).toBe(`Basic ${btoa('ann:word')}`);
  });

  test('reads a saved connection through its first address that answers', async () => {
    const gone = await started({});
    await gone.close();
    const home = mkdtempSync(join(tmpdir(), 'import-'));
    onTestFinished(() => rmSync(home, { recursive: true }));
    const connections = [aConnection({ name: 'old', urls: [gone.url, source.url] })];
    writeFileSync(join(home, 'connections.json'), JSON.stringify({ version: 1, connections }));
    const ran = await run(`--from old --to ${new URL(target.url).host}`, undefined, home);
    expect([ran.code, ran.trouble, writes(source)]).toEqual([0, [], []]);
    expect(target.definitions.has('/tasks/cpu')).toBe(true);
    expect(ran.text).toContain(`Stop ${source.url}, then start them`);
  });
});

describe('Flux tasks', () => {
  test('are all named as left behind, and the rest is copied', async () => {
    for (let at = 0; at < 101; at++)
      source.definitions.set(`/api/v2/tasks/${at}`, { id: String(at), name: `flux${at}` });
    const { text } = await run(`--from ${source.url} --to ${target.url}`);
    expect(new Set(text.match(/flux\d+ \(Flux\)/g)).size).toBe(101);
    expect(text).toMatch(/^Tasks +2 +0 +101$/m);
    expect(target.definitions.has('/tasks/cpu')).toBe(true);
  });

  test("are reported if the source can't list them", async () => {
    source.onRequest = (_method, path) => (path === '/api/v2/tasks' ? 'out of order' : null);
    const { text } = await run(`--from ${source.url} --to ${target.url}`);
    expect(text).toMatch(/Flux tasks.*could not be listed.*out of order/);
  });
});
