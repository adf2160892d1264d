/** `plan` and `apply` with the files that are no definitions: sideload files and maintenance windows. */
import fs from 'node:fs';
import { join } from 'node:path';
import { expect } from '@playwright/test';
import { call, test, type Deployment } from './fixtures/deployment.ts';

test.beforeEach(() => test.setTimeout(600_000));

function commandsOf({ run, project }: Deployment, api: string) {
  return async (code: number, command: string, ...more: string[]): Promise<string> => {
    const flags = command === 'apply' ? ['--yes', '--pause', '0s'] : [];
    const ended = await run([command, project, '--to', api, '--strict', ...flags, ...more]);
    expect(ended.code, ended.text).toBe(code);
    return ended.text;
  };
}

test('names the sideload files that differ from the project, or between members', async ({ deployment }) => {
  const [first, second] = await deployment.members(2, true);
  const ends = commandsOf(deployment, first.api);
  const folder = join(deployment.home, 'limits');
  fs.mkdirSync(folder);
  fs.writeFileSync(join(folder, 'db.yml'), '# As on the server.\nmost: 95.0\ntoken: real\n');
  const sideload = `|sideload().source('file://${folder}').order('{{.host}}.yml').field('most', 90.0)`;
  const alert = `|alert().crit(lambda: "v" > "most").stateChangesOnly().topic('t')`;
  const script = `// check-ignore: unhandled-topic\ndbrp "d"."autogen"\nstream|from().measurement('m')${sideload}${alert}`;
  const put = (text: string, more = {}) =>
    deployment.files({ 'tasks/busy.tick': script, 'sideload/limits/db.yml': text, ...more });
  put('token: example\nmost: 95\n');
  expect(await ends(2, 'plan')).toContain('no running task reads');
  expect(await ends(0, 'apply')).toContain('Every member has what the files define');

  put('token: example\nmost: 70\n', { 'sideload/limits/web.yml': 'most: 1\n' });
  expect(await ends(2, 'plan')).toContain('db.yml has other values, web.yml is missing');
  expect(await ends(3, 'apply')).toContain('/sideload/reload');
  expect(fs.readdirSync(folder)).toEqual(['db.yml']);
  put('most: 70\n', { 'kapacitor-lab.yaml': 'ignore: [sideload/]' });
  await ends(0, 'apply');

  put('most: 70\n');
  fs.writeFileSync(join(folder, 'db.yml'), 'most: 70\n');
  await call(first.api, 'POST', '/sideload/reload');
  expect(await ends(3, 'apply')).toContain(`loaded on ${new URL(second.api).host}: db.yml`);
  const comparison = async () => JSON.stringify((await call(first.api, 'GET', '/cluster')).comparison);
  await expect.poll(comparison, { timeout: 60_000 }).toContain('different sideload files');
  await call(second.api, 'POST', '/sideload/reload');
  await expect.poll(comparison, { timeout: 60_000 }).toContain('"same"');
  await ends(0, 'plan');
});

test("deploys, edits, exports and prunes a project's windows, and no others", async ({ deployment }) => {
  const [first, second] = await deployment.members(2, true);
  const ends = commandsOf(deployment, first.api);
  const listed = async () => (await call(second.api, 'GET', '/alerts/silences')).silences;
  const open = async () =>
    (await listed())
      .filter(({ ended }) => ended === null)
      .map(({ reason }) => reason)
      .sort();
  const ignore = '# check-ignore: selects-nothing, far-ahead\n';
  const weekly = (reason: string) =>
    `${ignore}match: { topic: t, tags-in: { host: [a, 'on'] } }\n` +
    `weekly: { days: [sat-sun], from: '22:00', to: '24:00', zone: Europe/Berlin }\nreason: ${reason}\n`;
  const dated = (year: number) =>
    `${ignore}match: { id: x }\nstart: ${year}-01-01T00:00:00+01:00\nfor: 2h\nreason: move\n`;
  const put = (more: Record<string, string>) =>
    deployment.files({
      'kapacitor-lab.yaml': 'version: 2\nprune: ["*"]',
      'handlers/h.yaml': 'topic: t\nid: h\nkind: post\noptions: { url: "http://127.0.0.1:1" }',
      ...more,
    });
  await call(first.api, 'POST', '/alerts/silences', {
    match: { id: 'y' },
    for: '2h',
    reason: 'by hand',
    author: 'anna',
  });

  put({
    'silences/backup.yaml': weekly('backup'),
    'silences/move.yaml': dated(2100),
    'silences/old.yaml': dated(2020),
  });
  expect(await ends(2, 'plan')).toMatch(
    /The silence old has expired[^]*new silence backup\n {2}Note: It holds alerts back for 4 hours each week[^]*3 to add/,
  );
  await ends(0, 'apply');
  await expect.poll(open).toEqual(['backup', 'by hand', 'move']);
  await ends(0, 'plan');

  const exported = join(deployment.home, 'exported');
  await deployment.run(['export', exported, '--from', first.api]);
  expect(fs.readdirSync(join(exported, 'silences'))).toEqual(['backup.yaml', 'move.yaml']);
  expect(await deployment.run(['plan', exported, '--to', first.api])).toMatchObject({ code: 0 });

  put({ 'silences/backup.yaml': weekly('dump') });
  expect(await ends(0, 'apply')).toMatch(
    /-reason: backup\s+\+reason: dump[^]*silence move, on all 2 members \(--prune would/,
  );
  await ends(0, 'apply', '--prune');
  await expect.poll(open).toEqual(['by hand', 'dump']);

  const { id } = (await listed()).find(({ reason }) => reason === 'dump');
  await call(second.api, 'DELETE', `/alerts/silences/${id}?author=anna`);
  put({ 'silences/backup.yaml': weekly('dump'), 'silences/move.yaml': dated(2100) });
  expect(await ends(0, 'apply')).toContain('Applied. The silence backup was ended by anna');
  await expect.poll(open).toEqual(['by hand', 'move']);
});
