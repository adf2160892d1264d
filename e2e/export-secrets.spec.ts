/** An export has no key in it, and its plan against the source shows no change. */
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { call, test } from './fixtures/deployment.ts';
import { root } from './fixtures/lab-process.ts';

const password = 'nobody-else-has-this';
const pager = 'http://127.0.0.1:1';
const start = `dbrp "d"."autogen"\n\nvar pager = 'hush-var'\n\nvar given = ''\n\nstream\n    |from()\n        .measurement('mem')\n`;
const alert = `    |alert()\n        .crit(lambda: "used" > 90.0)\n        .topic('infra')\n        .post('${pager}/alertnotifications?sig=hush-sig')\n`;
const headers = [`'X-JWT', 'hush-jwt'`, `'X-Session', pager`, `'X-Auth', given`, `'X-Team', 'db'`];

test('an export has no key, and plans as no change, also with a login that may only plan', async ({ deployment }) => {
  const { project } = deployment;
  const [member] = await deployment.members(1, false, { http: 'auth-enabled = true' });
  for (const [user, permission] of Object.entries({ planner: 'KapacitorPlan', deployer: 'KapacitorAPI' })) {
    const words = ['user', 'add', user, '-permissions', permission, '-config', join(member.dir, 'kapacitor.conf')];
    execFileSync(process.execPath, [join(root, 'dist/member/kapacitord.js'), ...words], { input: `${password}\n` });
  }
  const send = (path: string, json: object) => call(member.api, 'POST', `${path}?u=deployer&p=${password}`, json);
  const run = (user: string, ...words: string[]) =>
    deployment.run(words, { KAPACITOR_USERNAME: user, KAPACITOR_PASSWORD: password });

  const script = start + alert + headers.map((header) => `        .header(${header})\n`).join('');
  await send('/tasks', {
    id: 'mem',
    status: 'enabled',
    script,
    vars: { given: { type: 'string', value: 'hush-given' } },
  });
  const options = {
    url: `${pager}/api?token=hush-token&code=hush3Jd8s1`,
    headers: { 'X-JWT': 'hush-header', 'X-Team': 'db' },
  };
  await send('/alerts/topics/infra/handlers', { id: 'pager', kind: 'post', options });

  const exported = await run('deployer', 'export', project, '--from', member.api);
  expect(exported.code, exported.text).toBe(0);
  const paths = ['tasks/mem.tick', 'tasks/mem.yaml', 'handlers/infra-pager.yaml'];
  const written = paths.map((path) => fs.readFileSync(join(project, path), 'utf8')).join('');
  expect(written).not.toContain('hush');
  expect(written).toMatch(/alertnotifications[^]*'X-Team', 'db'[^]*X-Team: db/);

  for (const user of ['deployer', 'planner']) {
    const plan = await run(user, 'plan', project, '--to', member.api);
    expect(plan.code, plan.text).toBe(0);
    expect(plan.text).toContain('No changes');
  }

  const file = join(project, 'handlers/infra-pager.yaml');
  fs.writeFileSync(
    file,
    fs
      .readFileSync(file, 'utf8')
      .replace('X-JWT: __kept_secret__', 'X-JWT: hush-new')
      .replace('X-Team: db', 'X-Team: web'),
  );
  const applied = await run('deployer', 'apply', project, '--to', member.api, '--yes', '--pause', '0s');
  expect(applied.code, applied.text).toBe(0);
  expect(applied.text).toMatch(/"X-Team": "db"[^]*"X-Team": "web"/);
  expect(applied.text).toContain('The secret header X-JWT changes.');
  expect(applied.text + fs.readFileSync(join(deployment.home, 'changes.jsonl'), 'utf8')).not.toContain('hush');

  const deployed = await call(member.api, 'GET', `/alerts/topics/infra/handlers/pager?u=deployer&p=${password}`);
  expect(deployed.options).toEqual({ ...options, headers: { 'X-JWT': 'hush-new', 'X-Team': 'web' } });
});
