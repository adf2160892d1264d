/** Applies random projects to random clusters. `APPLY_RUNS` and `APPLY_SEED` make it try more, or others. */
import { existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { isDeepStrictEqual } from 'node:util';
import { expect } from '@playwright/test';
import * as fc from 'fast-check';
import { call, test, type Deployment } from './fixtures/deployment.ts';
import { originalKapacitord, withoutOriginal } from './fixtures/secured-member.ts';

const runs = {
  numRuns: Number(process.env['APPLY_RUNS'] ?? 3),
  seed: Number(process.env['APPLY_SEED'] ?? 1),
  endOnFailure: true,
};
const variables = { HOOK: 'http://127.0.0.1:1/planted-new\n', KEY: 'planted-key' };

const script = (limit: number): string =>
  `dbrp "d"."r"\n\nvar limit = ${limit}.0\n\nstream\n    |from()\n    |alert()\n        .details('http://wiki/disk-removed')\n        .crit(lambda: "v" > limit)\n        .topic('t')\n`;

const limit = fc.integer({ min: 1, max: 2 });
const maybe = <T>(one: fc.Arbitrary<T>) => fc.option(one, { freq: 3 });
const task = fc.record({ limit, variable: maybe(limit), isTemplated: fc.boolean(), isEnabled: fc.boolean() });
type Task = typeof task extends fc.Arbitrary<infer T> ? T : never;
const tasksOf = <T>(one: fc.Arbitrary<T>) =>
  fc.record({ my_a: maybe(one), my_b: maybe(one), my_c: maybe(one), theirs: maybe(one) });
const handlersOf = (...urls: string[]) =>
  fc.record({ my_h: maybe(fc.constantFrom(...urls)), my_i: maybe(fc.constantFrom(...urls)) });

const aProject = fc.record({
  template: limit,
  tasks: tasksOf(fc.record({ task, folder: fc.constantFrom('tasks', 'tasks', 'team/tasks', 'disabled', 'archive') })),
  handlers: handlersOf('${HOOK}', 'http://127.0.0.1:1/plain'),
  hasEnvironment: fc.boolean(),
  hasSecondDocument: fc.constantFrom(false, false, false, true),
  prunes: fc.boolean(),
});
const aMember = fc.record({
  template: limit,
  tasks: tasksOf(task),
  handlers: handlersOf('http://127.0.0.1:1/planted-old', 'http://joe:planted@127.0.0.1:1/plain'),
});
type Project = typeof aProject extends fc.Arbitrary<infer T> ? T : never;
type Member = typeof aMember extends fc.Arbitrary<infer T> ? T : never;
type Reading = Record<string, unknown>;

const present = <T>(all: Readonly<Record<string, T | null>>) =>
  Object.entries(all).filter((entry): entry is [string, T] => entry[1] !== null);
const varsOf = ({ variable }: Task) => (variable === null ? {} : { limit: { type: 'float', value: variable } });
const statusOf = ({ isEnabled }: Task): string => (isEnabled ? 'enabled' : 'disabled');

function filesOf({ template, tasks, handlers, hasEnvironment, hasSecondDocument }: Project): Record<string, string> {
  const files: Record<string, string> = {
    'kapacitor-lab.yaml': `version: 2\nignore: [archive/]\nprune: ["my_*"]\n${hasSecondDocument ? '---\nignore: []\n' : ''}`,
    'templates/shared.tick': script(template),
  };
  for (const [id, { task: one, folder }] of present(tasks)) {
    files[`${folder}/${id}.yaml`] = JSON.stringify({
      ...(one.isTemplated ? { 'template-id': 'shared' } : {}),
      vars: varsOf(one),
      status: statusOf(one),
    });
    if (!one.isTemplated) files[`${folder}/${id}.tick`] = script(one.limit);
  }
  for (const [id, url] of present(handlers))
    files[`handlers/${id}.yaml`] =
      `topic: t\nid: ${id}\nkind: post\noptions:\n  url: ${url}\n  headers:\n    X-Key: \${KEY}\n`;
  const overlays = present(handlers).map(([id]) => [`t/${id}`, { options: { headers: { Team: 'ops' } } }]);
  files['environments/prod.yaml'] = JSON.stringify({ handlers: hasEnvironment ? Object.fromEntries(overlays) : {} });
  return files;
}

/** What a member that had `before` must have afterwards. */
function expected(project: Project, before: Reading): Reading {
  const { template, tasks, handlers, hasEnvironment, hasSecondDocument, prunes } = project;
  const after: Reading = { 'template shared': script(template) };
  const withFiles = [
    ...present(tasks).map(([id]) => `task ${id}`),
    ...present(handlers).map(([id]) => `handler t/${id}`),
  ];
  for (const [name, had] of Object.entries(before).filter(([one]) => one !== 'template shared')) {
    if (prunes && !hasSecondDocument && name.includes('my_') && !withFiles.includes(name)) continue;
    const { templateId } = had as { templateId?: string };
    after[name] = templateId === 'shared' ? { ...(had as object), script: script(template) } : had;
  }
  for (const [id, { task: one, folder }] of present(tasks)) {
    const had = after[`task ${id}`];
    if (folder === 'disabled' && had !== undefined)
      after[`task ${id}`] = { ...had, status: 'disabled', executing: false };
    if (!folder.endsWith('tasks')) continue;
    after[`task ${id}`] = {
      templateId: one.isTemplated ? 'shared' : '',
      script: script(one.isTemplated ? template : one.limit),
      variable: one.variable,
      status: statusOf(one),
      executing: one.isEnabled,
    };
  }
  for (const [id, url] of present(handlers))
    after[`handler t/${id}`] = {
      url: url.replace('${HOOK}', variables.HOOK.trim()),
      headers: { 'X-Key': variables.KEY, ...(hasEnvironment ? { Team: 'ops' } : {}) },
    };
  return after;
}

async function read(api: string): Promise<Reading> {
  const reading: Reading = {};
  for (const { id, script: text } of (await call(api, 'GET', '/templates?script-format=raw')).templates)
    reading[`template ${id}`] = text;
  for (const { id } of (await call(api, 'GET', '/tasks')).tasks) {
    const {
      script: text,
      status,
      executing,
      vars,
      'template-id': templateId,
    } = await call(api, 'GET', `/tasks/${id}?script-format=raw`);
    reading[`task ${id}`] = { templateId, script: text, variable: vars?.limit?.value ?? null, status, executing };
  }
  for (const { id, options } of (await call(api, 'GET', '/alerts/topics/t/handlers')).handlers)
    reading[`handler t/${id}`] = options;
  return reading;
}

async function setUp(api: string, { template, tasks, handlers }: Member, setsHandlers: boolean): Promise<void> {
  for (const name of Object.keys(await read(api)).toReversed()) {
    const [kind, id = ''] = name.split(/ t\/| /);
    if (kind !== 'handler') await call(api, 'DELETE', `/${kind}s/${id}`);
    else if (setsHandlers) await call(api, 'DELETE', `/alerts/topics/t/handlers/${id}`);
  }
  await call(api, 'POST', '/templates', { id: 'shared', type: 'stream', script: script(template) });
  for (const [id, one] of present(tasks)) {
    const source = one.isTemplated ? { 'template-id': 'shared' } : { type: 'stream', script: script(one.limit) };
    await call(api, 'POST', '/tasks', { id, ...source, vars: varsOf(one), status: statusOf(one) });
  }
  for (const [id, url] of setsHandlers ? present(handlers) : [])
    await call(api, 'POST', '/alerts/topics/t/handlers', {
      id,
      kind: 'post',
      options: { url, headers: { Cookie: 'planted-cookie' } },
    });
}

async function prepare(
  deployment: Deployment,
  apis: readonly string[],
  isCluster: boolean,
  project: Project,
  members: readonly Member[],
) {
  deployment.files(filesOf(project));
  for (const [at, member] of members.entries()) await setUp(apis[at] ?? '', member, at === 0 || !isCluster);
  return {
    before: await Promise.all(apis.map(read)),
    words: [deployment.project, '--env', 'prod', ...(project.prunes ? ['--prune'] : [])],
  };
}

function expectNoSecret({ home }: Deployment, ...texts: string[]): void {
  const log = join(home, 'changes.jsonl');
  expect([...texts, existsSync(log) ? readFileSync(log, 'utf8') : ''].join()).not.toContain('planted');
}

type Fault = 'cancel' | 'refusal' | 'silence';

/** Stands before the servers, and lets their write number `at` go wrong. After `silence`, that server is out of reach. */
async function faultyLinks(apis: readonly string[], fault: Fault, at: number, cancel: () => void) {
  let writes = 0;
  const servers = apis.map((api) => {
    let isSilent = false;
    return createServer((request, response) => {
      const { method = 'GET', url = '' } = request;
      const isHit = method !== 'GET' && writes++ === at;
      if (isSilent) return void response.destroy();
      if (isHit && fault === 'refusal') return void response.writeHead(500).end('{"error":"the disk is full"}');
      if (isHit && fault === 'cancel') cancel();
      const pass = async (): Promise<void> => {
        const body = await buffer(request);
        const answer = await fetch(api + url, {
          method,
          ...(body.length === 0 ? {} : { body }),
          signal: AbortSignal.timeout(20_000),
        });
        const text = await answer.text();
        isSilent ||= isHit && fault === 'silence';
        if (isSilent) response.destroy();
        else
          response
            .writeHead(
              answer.status,
              Object.fromEntries([...answer.headers].filter(([name]) => /^x-|-type$/.test(name))),
            )
            .end(text);
      };
      pass().catch(() => response.destroy());
    });
  });
  await Promise.all(servers.map((server) => new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve))));
  return {
    hosts: servers.map((server) => `127.0.0.1:${(server.address() as AddressInfo).port}`),
    close: () => servers.forEach((server) => server.close().closeAllConnections()),
  };
}

for (const isOriginal of [false, true]) {
  const options = isOriginal
    ? { program: originalKapacitord, toml: '[reporting]\nenabled = false\n[[influxdb]]\nenabled = false\n' }
    : {};

  test.describe(isOriginal ? 'on originals' : 'on our members', () => {
    test.skip(isOriginal && originalKapacitord === '', withoutOriginal);
    test.setTimeout(300_000 + runs.numRuns * 90_000);

    test('after apply, every member equals the files, and the next plan is empty', async ({ deployment }) => {
      const apis = (await deployment.members(2, !isOriginal, options)).map(({ api }) => api);
      const property = fc.property(aProject, fc.tuple(aMember, aMember), async (project, members) => {
        const { before, words } = await prepare(deployment, apis, !isOriginal, project, members);
        const to = ['--to', apis.join(',')];
        const applied = await deployment.run(['apply', ...words, ...to, '--yes', '--pause', '0s'], variables);
        const isWithheld = before.some(
          (one) => !isDeepStrictEqual(expected(project, one), expected({ ...project, hasSecondDocument: false }, one)),
        );
        expect(applied.code, applied.text).toBe(isWithheld ? 3 : 0);
        expect(await Promise.all(apis.map(read)), applied.text).toEqual(before.map((one) => expected(project, one)));
        const next = await deployment.run(['plan', ...words, ...to, '--json'], variables);
        expect([next.code, JSON.parse(next.text).changes]).toEqual([isWithheld ? 2 : 0, []]);
        expectNoSecret(deployment, applied.text, next.text);
      });
      await fc.assert(property, runs);
    });

    test('an interrupted apply leaves what was there before, or names what it has left', async ({ deployment }) => {
      const apis = (await deployment.members(2, false, options)).map(({ api }) => api);
      const faults = fc.constantFrom<Fault>('cancel', 'refusal', 'silence');
      const property = fc.property(
        aProject,
        fc.tuple(aMember, aMember),
        faults,
        fc.nat(13),
        async (project, members, fault, at) => {
          const { before, words } = await prepare(deployment, apis, false, project, members);
          const links = await faultyLinks(apis, fault, at, () => running.child.kill('SIGINT'));
          const to = links.hosts.map((host) => `http://${host}`).join(',');
          const running = deployment.run(
            ['apply', ...words, '--to', to, '--yes', '--pause', '0s', '--json'],
            variables,
          );
          const { code, text } = await running.finally(links.close);
          const events = text.split('\n').flatMap((line) => (line.startsWith('{') ? [JSON.parse(line)] : []));
          const { status = 'done', oldFiles = [] } = events.find(({ event }) => event === 'rolled-out') ?? {};
          if (status !== 'done') expect(code).toBe(1);
          for (const [index, had] of before.entries()) {
            const named: string[] = oldFiles
              .filter(({ member }: { member: string }) => member === links.hosts[index])
              .map(
                ({ kind, topic, id }: Record<string, string>) => `${kind} ${topic === null ? '' : `${topic}/`}${id}`,
              );
            // A template that is left changed has changed its tasks too.
            const isNamed = ([name, one]: [string, unknown]): boolean =>
              named.includes(name) ||
              (named.includes('template shared') && (one as { templateId?: string }).templateId === 'shared');
            const rest = (reading: Reading) =>
              Object.fromEntries(Object.entries(reading).filter((entry) => !isNamed(entry)));
            expect(rest(await read(apis[index] ?? '')), text).toEqual(
              status === 'done' ? expected(project, had) : rest(had),
            );
          }
          expect(status === 'stuck' ? 'silence' : fault, text).toBe(fault);
          expectNoSecret(deployment, text);
        },
      );
      await fc.assert(property, runs);
    });
  });
}
