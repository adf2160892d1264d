/** What `plan` and `apply` do about open alerts, dead members, limited logins and a server's secrets. */
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { standIn } from '../member/io/autoscale/testing/stand-in.ts';
import { call, test } from './fixtures/deployment.ts';
import { root } from './fixtures/lab-process.ts';

const script = (id: string, topic = 't', more = ''): string =>
  `dbrp "d"."r"

var limit = 1.0

stream
    |from()
        .groupBy('host')
    |alert()
        .id('${id}:{{ index .Tags "host" }}')
        .crit(lambda: "v" > limit)
        .stateChangesOnly()
        .topic('${topic}')
${more}`;
const post = (topic: string, url: string): string =>
  `topic: ${topic}\nid: pager\nkind: post\noptions:\n  url: ${url}\n`;
const settings = { 'kapacitor-lab.yaml': 'version: 2\nprune: ["*"]\n' };
const now = ['--yes', '--pause', '0s'];

test('alerts that nothing can end are named, and get OK only on request', async ({ deployment }) => {
  const { project, files, run } = deployment;
  const apis = (await deployment.members(2, true)).map(({ api }) => api);
  let refusals = 0;
  const accepted: string[] = [];
  const pager = await standIn(({ body }) =>
    refusals-- > 0 ? { status: 503, body: '' } : (accepted.push(body), { body: '' }),
  );
  const pages = (): string[] => accepted.map((body) => `${JSON.parse(body).id} ${JSON.parse(body).level}`).sort();
  const apply = (...more: string[]) => run(['apply', project, '--to', apis[0] ?? '', '--prune', ...now, ...more]);
  const base = { ...settings, 'handlers/p.yaml': post('t', pager.url) };
  try {
    files({ ...base, 'a.tick': script('a'), 'b.tick': script('b'), 'c.tick': script('c') });
    expect((await apply()).code).toBe(0);
    for (const api of apis) await call(api, 'POST', '/write?db=d&rp=r', 'm,host=web v=5 1772445600000000000');
    await expect.poll(pages).toEqual(['a:web CRITICAL', 'b:web CRITICAL', 'c:web CRITICAL']);

    files({ ...base, 'disabled/a.tick': script('a'), 'b.tick': script('b'), 'renamed.tick': script('c') });
    expect(await apply('--strict')).toMatchObject({ code: 1, text: expect.stringContaining('Blocked: task a') });
    expect(await apply()).toMatchObject({
      code: 0,
      text: expect.stringContaining('no task can end them: a:web in t.'),
    });

    files({ ...base, 'disabled/a.tick': script('a'), 'b.tick': script('new'), 'renamed.tick': script('c') });
    expect(await apply('--strict', '--clear-alerts')).toMatchObject({
      code: 0,
      text: expect.stringContaining('get OK: b:web in t.'),
    });
    await expect.poll(pages).toEqual(['a:web CRITICAL', 'b:web CRITICAL', 'b:web OK', 'c:web CRITICAL']);

    // The handler goes too, and must send the OK first, even if that takes a second attempt.
    refusals = 1;
    files({ ...settings, 'disabled/a.tick': script('a'), 'b.tick': script('new') });
    expect((await apply('--clear-alerts')).code).toBe(0);
    await expect.poll(pages).toContain('c:web OK');
  } finally {
    await pager.close();
  }
});

test('without InfluxDB, a field that only some lines have is kept after AND, and a misspelt one is not', async ({
  deployment,
}) => {
  const { project, files, run } = deployment;
  const [{ api }] = await deployment.members(1, false);
  const applyWith = (field: string) => {
    const conditions = `"host" != 'c' AND "${field}" > limit)\n        .warn(lambda: "host" != 'c' AND "${field}" > 0.5`;
    files({ ...settings, 'load.tick': script('load').replace('"v" > limit', conditions) });
    return run(['apply', project, '--to', api, '--yes', '--pause', '3s']);
  };

  // Telegraf writes this measurement as three lines.
  const lines = ['a', 'b', 'c'].flatMap((host) =>
    ['load5=0.1', 'uptime=7i', 'uptime_format="0:00"'].map((field) => `system,host=${host} ${field}`),
  );
  let writing = Promise.resolve();
  const write = () => call(api, 'POST', '/write?db=d&rp=r', lines.join('\n'));
  const timer = setInterval(() => void (writing = writing.then(write)), 300);

  try {
    expect((await applyWith('load5')).code).toBe(0);
    expect(await applyWith('lod5')).toMatchObject({ code: 1, text: expect.stringMatching(/rolled back.*lod5/) });
    expect((await call(api, 'GET', '/tasks/load')).script).toContain('"load5"');
  } finally {
    clearInterval(timer);
    await writing;
  }
});

test('without a dead member, apply deploys what needs no refused handler', async ({ deployment }) => {
  const { project, files, run } = deployment;
  const [first, second, dead] = await deployment.members(3, true, {
    toml: '[alert]\nredundancy = 3\n[[influxdb]]\nenabled = false\n',
  });
  const apply = (...more: string[]) => run(['apply', project, '--to', first?.api ?? '', '--prune', ...now, ...more]);
  const publish = 'topic: inner\nid: on\nkind: publish\noptions: { topics: [new] }\n';
  const base = { ...settings, 'handlers/p.yaml': post('t', 'http://127.0.0.1:1/a'), 'handlers/on.yaml': publish };
  files({ ...base, 'old.tick': script('old') });
  expect((await apply()).code).toBe(0);
  await dead?.stop('SIGKILL');
  const tasks = {
    'free.tick': script('free'),
    'needs.tick': script('old', 'new'),
    'through.tick': script('x', 'inner'),
  };
  files({ ...base, ...tasks, 'handlers/q.yaml': post('new', 'http://127.0.0.1:1/b') });
  expect(await apply()).toMatchObject({ code: 1, text: expect.stringContaining('add --skip-unreachable') });
  const { code, text } = await apply('--skip-unreachable');
  expect([code, text]).toEqual([
    3,
    expect.stringMatching(/Held back.*: task needs, task through, handler new\/pager, task old\./),
  ]);
  expect(text).toContain(`${new URL(dead?.api ?? '').host} can't be used`);
  for (const member of [first, second])
    expect((await call(member?.api ?? '', 'GET', '/tasks')).tasks).toMatchObject([{ id: 'free' }, { id: 'old' }]);
});

test('an export of a server can be planned without its secrets, and applied without losing them', async ({
  deployment,
}) => {
  const { project, run } = deployment;
  const [{ api, dir }] = await deployment.members(1, false, {
    http: 'auth-enabled = true',
    toml: '[auth]\nbcrypt-cost = 4\n[[influxdb]]\nenabled = false\n',
  });
  for (const name of ['API', 'Plan', 'Read']) {
    const words = ['user', 'add', name, '-permissions', `Kapacitor${name}`, '-config', join(dir, 'kapacitor.conf')];
    execFileSync(process.execPath, [join(root, 'dist/member/kapacitord.js'), ...words], { input: 'pw' });
  }
  const as = (name: string, ...words: string[]) =>
    run(words, { KAPACITOR_USERNAME: name, KAPACITOR_PASSWORD: 'pw', KAPACITOR_URL: api });
  const admin = (method: string, path: string, json?: object) =>
    call(api, method, `${path}?u=API&p=pw&script-format=raw`, json);
  const secret = script(
    'a',
    't',
    "        .post('http://joe:planted@127.0.0.1:1/x')\n        .header('Authorization', 'planted')\n",
  );
  await admin('POST', '/tasks', { id: 'a', script: secret, status: 'enabled' });
  await admin('POST', '/alerts/topics/t/handlers', {
    id: 'pager',
    kind: 'post',
    options: { url: 'http://127.0.0.1:1/?token=planted' },
  });
  for (const name of ['Read', 'Plan']) expect((await as(name, 'export', project, '--from', api)).code).toBe(1);
  expect((await as('API', 'export', project, '--from', api)).code).toBe(0);
  const file = join(project, 'tasks/a.tick');
  expect(readFileSync(file, 'utf8')).toContain("'http://__kept_secret__@127.0.0.1:1/x'");
  expect((await as('API', 'plan', project)).code).toBe(0);
  expect(await as('Read', 'plan', project)).toMatchObject({ code: 1, text: expect.stringContaining('KapacitorPlan') });

  const handler = join(project, 'handlers/t-pager.yaml');
  const exported = readFileSync(handler, 'utf8');
  writeFileSync(handler, post('t', '${HOOK}'));
  const same = await as('Plan', 'plan', project);
  expect([same.code, same.text]).toEqual([
    0,
    expect.stringMatching(/task a: secrets not compared\n.*\$\{HOOK\}.* not compared/),
  ]);
  writeFileSync(file, readFileSync(file, 'utf8').replace('1.0\n', '2.0\n'));
  const changed = await as('Plan', 'plan', project);
  expect([changed.code, changed.text.match(/^ +[-+].*/gm)]).toEqual([
    2,
    ['    -var limit = 1.0', '    +var limit = 2.0'],
  ]);
  expect(await as('Plan', 'apply', project, ...now)).toMatchObject({
    code: 1,
    text: expect.stringContaining('may only'),
  });

  writeFileSync(handler, exported);
  const applied = await as('API', 'apply', project, ...now);
  expect([applied.code, (await admin('GET', '/tasks/a')).script]).toEqual([0, secret.replace('1.0\n', '2.0\n')]);
  expect(same.text + changed.text + applied.text).not.toContain('planted');
});
