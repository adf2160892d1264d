/** Fails each GET of `plan`, `apply`, `rollout` and `ok-to-stop` in turn. None may take that for good news. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { aConnection } from '../electron/contract/testing/states.ts';
import { noProject, saveProjectRecord } from '../electron/lab/project/project-record.ts';
import { standIn } from '../member/io/autoscale/testing/stand-in.ts';
import { call, test, type Deployment, type Ended } from './fixtures/deployment.ts';
import { faultyProxy, type Fault, type SeenRead } from './fixtures/faulty-proxy.ts';

test.describe.configure({ timeout: 600_000 });

const faults: readonly Fault[] = [502, 'closed'];
const withoutInflux = { toml: '[[influxdb]]\nenabled = false\n' };

/** Every connection reads these for the window. No result of a command depends on them. */
const backgroundPaths = ['/cluster/observations', '/cluster/topics'];

const script = (limit: number, db = 'd'): string =>
  `dbrp "${db}"."r"\n\nstream\n    |from()\n    |alert()\n        .crit(lambda: "v" > ${limit})\n        .topic('t')\n`;

let pager: Awaited<ReturnType<typeof standIn>>;
test.beforeAll(async () => {
  pager = await standIn(() => ({ body: '' }));
});
test.afterAll(() => pager.close());

const defineTask = (api: string) => call(api, 'POST', '/tasks', { id: 'cpu', script: script(1), status: 'enabled' });

function definePager(api: string) {
  return call(api, 'POST', '/alerts/topics/t/handlers', { id: 'pager', kind: 'post', options: { url: pager.url } });
}

/** Starts a member, and writes a project that changes its task and its handler. */
async function startOutdatedMember(deployment: Deployment, db = 'd'): Promise<string> {
  const [{ api }] = await deployment.members(1, false, withoutInflux);
  await defineTask(api);
  await definePager(api);

  deployment.files({
    'kapacitor-lab.yaml': 'version: 5\nid: team\nprune: ["*"]\n',
    'tasks/cpu.tick': script(2, db),
    'handlers/pager.yaml': `topic: t\nid: pager\nkind: post\nmatch: changed() == TRUE\noptions:\n  url: ${pager.url}\n`,
  });
  return api;
}

/** Returns a function that runs the command once, through a new proxy. */
function throughProxy(api: string, command: (url: string) => Promise<Ended>) {
  return async (chooseFault: (read: SeenRead) => Fault | null = () => null) => {
    const proxy = await faultyProxy(api, chooseFault);
    const { code, text } = await command(proxy.url).finally(proxy.close);
    return { code, text: text.replaceAll(new URL(proxy.url).host, 'proxy'), reads: proxy.reads };
  };
}

function failureTable(reads: readonly SeenRead[], ignored = backgroundPaths) {
  const paths = new Set(reads.map(({ path }) => path).filter((path) => !ignored.includes(path)));
  expect(paths.size).toBeGreaterThan(1);
  if (process.env['EVERY_FAULT'] === '1') return [...paths].flatMap((path) => faults.map((fault) => ({ path, fault })));

  // Each case waits for the command's retries, so only the nightly run gives every path both faults.
  return [...paths].toSorted().map((path, index) => ({ path, fault: faults[index % faults.length] }));
}

test('plan fails, or says what it could not check', async ({ deployment }) => {
  const api = await startOutdatedMember(deployment, 'other');
  const plan = throughProxy(api, (url) => deployment.run(['plan', deployment.project, '--to', url, '--prune']));
  const usual = await plan();
  expect(usual.code, usual.text).toBe(2);

  for (const { path, fault } of failureTable(usual.reads)) {
    const { code, text } = await plan((read) => (read.path === path ? fault : null));

    // The statistics only add a remark about a new database.
    if (path === '/debug/vars') expect.soft(text).toContain('the members do not show what they receive');
    else expect.soft(code, `${fault} for ${path}: ${text}`).toBe(1);
  }

  const failedOnce = new Set<string>();
  const retried = await plan(({ path }) => {
    const isFirst = !failedOnce.has(path);
    failedOnce.add(path);
    return isFirst ? 502 : null;
  });
  expect.soft(retried.text).toBe(usual.text);

  for (const status of [403, 404]) {
    const blocked = await plan(({ path }) => (/^\/(cluster\/|config|debug|alerts\/firing)/.test(path) ? status : null));
    expect
      .soft(blocked)
      .toMatchObject({ code: 2, text: expect.stringContaining('It is unknown whether it comes from') });
  }
});

const deployments = {
  apply: ({ run, project }: Deployment, url: string) => run(['apply', project, '--to', url, '--yes', '--pause', '0s']),

  async rollout({ run, project, home }: Deployment, url: string) {
    const connections = [aConnection({ name: 'prod', urls: [url], isReadOnly: false, isProduction: false })];
    writeFileSync(join(home, 'connections.json'), JSON.stringify({ version: 1, connections }));
    mkdirSync(join(home, 'lab'), { recursive: true });
    await saveProjectRecord(join(home, 'lab'), { ...noProject, dir: project });

    return run(['rollout', '--lab', 'lab', '--to', 'prod', '--pause', '0s']);
  },
};

// Until their first write, both read what a plan reads.
for (const [name, command] of Object.entries(deployments)) {
  test(`${name} rolls back if a read fails after a write`, async ({ deployment }) => {
    const api = await startOutdatedMember(deployment);
    const deploy = throughProxy(api, async (url) => {
      await call(api, 'PATCH', '/tasks/cpu', { script: script(1) });
      await call(api, 'PATCH', '/alerts/topics/t/handlers/pager', [{ op: 'replace', path: '/match', value: '' }]);
      return command(deployment, url);
    });
    const usual = await deploy();
    expect(usual.code, usual.text).toBe(0);

    // By now, these only show a member's state and load, or spare definitions from --prune.
    const ignored = [...backgroundPaths, '/ping', '/cluster', '/debug/vars', '/cluster/loaded'];
    const laterReads = usual.reads.filter(({ isAfterWrite }) => isAfterWrite);
    const refusals = [
      { path: '/tasks/cpu', fault: 404 },
      { path: '/alerts/firing', fault: 403 },
    ];

    for (const { path, fault } of [...failureTable(laterReads, ignored), ...refusals]) {
      const { code, text } = await deploy((read) => (read.isAfterWrite && read.path === path ? fault : null));
      const task = await call(api, 'GET', '/tasks/cpu?script-format=raw');

      // The last comparison with the files comes after the rollout has passed all of its checks.
      const hasPassed = text.includes('the plan was applied, but the result is unknown');
      expect
        .soft([code, task.script, task.executing], `${fault} for ${path}: ${text}`)
        .toEqual([1, script(hasPassed ? 2 : 1), true]);
    }
  });
}

test('apply keeps a pager while it is unknown whether its OKs have arrived', async ({ deployment }) => {
  const { files, run, project } = deployment;
  const api = await startOutdatedMember(deployment);
  await call(api, 'POST', '/write?db=d&rp=r', 'm v=5');
  await expect.poll(async () => (await call(api, 'GET', '/alerts/firing')).alerts).toHaveLength(1);

  files({ 'kapacitor-lab.yaml': 'version: 2\nprune: ["*"]\n', 'other.tick': 'dbrp "d"."r"\nstream|from()|log()' });
  const apply = throughProxy(api, (url) =>
    run(['apply', project, '--to', url, '--yes', '--pause', '0s', '--prune', '--clear-alerts']),
  );
  const ended = await apply(({ path }) => (path === '/cluster/topics' ? 502 : null));

  expect(ended).toMatchObject({ code: 1, text: expect.stringContaining('unknown whether these OKs') });
  expect(await call(api, 'GET', '/alerts/topics/t/handlers')).toMatchObject({ handlers: [{ id: 'pager' }] });
});

test('ok-to-stop says yes only if all of its reads succeed', async ({ deployment }) => {
  const options = { toml: `[alert]\nredundancy = 2\n${withoutInflux.toml}` };
  const [leaving, staying] = await deployment.members(2, true, options);
  for (const { api } of [leaving, staying]) await defineTask(api);
  await definePager(leaving.api);

  const ask = throughProxy(leaving.api, async (url) => {
    for (const { api } of [leaving, staying]) await call(api, 'POST', '/write?db=d&rp=r', 'm v=0');
    return deployment.run(['ok-to-stop', new URL(url).host, url]);
  });
  await expect.poll(() => ask(), { timeout: 120_000 }).toMatchObject({ code: 0 });
  const usual = await ask();

  // The list of tasks is read only to try the login.
  for (const { path, fault } of failureTable(usual.reads, [...backgroundPaths, '/tasks'])) {
    const { code, text } = await ask((read) => (read.path === path ? fault : null));
    expect.soft(code, `${fault} for ${path}: ${text}`).toBe(3);
  }

  let failures = 1;
  const retried = await ask(({ path }) => (path === '/cluster/duties' && failures-- > 0 ? 502 : null));
  expect(retried.code, retried.text).toBe(0);
});
