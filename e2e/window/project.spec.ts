/** A developer's day: a git checkout is the project, and its files are edited both outside and inside the window. */
import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { hasInfluxd } from '../../member/daemon/testing/influxd-process.ts';
import type { AppHost } from '../fixtures/app-host.ts';
import { freshHome, removeHome, startHost } from '../fixtures/app-host.ts';
import { expectNoViolation } from '../fixtures/axe.ts';
import { expectToFit, withHugeText } from '../fixtures/huge-text.ts';
import { run } from '../fixtures/lab-process.ts';
import { write, type InboxRecord } from '../fixtures/member-api.ts';
import { inboxOf, labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { reportTime } from '../fixtures/timing.ts';
import { expect, test } from '../fixtures/app-test.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

test.describe.configure({ mode: 'serial' });

const scratch = mkdtempSync(join(tmpdir(), 'kapacitor-project-'));
const checkout = join(scratch, 'alert-rules');
const marker = join(scratch, 'program-ran');
const home = freshHome();
let app: AppHost;
let apis: readonly string[];

/** The inline handler gives every member a topic of its own, which shows that each of them runs the script. */
const script = (limit: string) => `dbrp "telegraf"."autogen"

stream
    |from()
        .measurement('room')
        .groupBy('name')
    |alert()
        .id('{{ index .Tags "name" }}')
        .crit(lambda: "celsius" > ${limit})
        .topic('rooms')
        .post('https://example.com/rooms')
`;

function save(path: string, text: string) {
  mkdirSync(dirname(join(checkout, path)), { recursive: true });
  writeFileSync(join(checkout, path), text);
}

const git = (...words: string[]) =>
  execFileSync('git', ['-c', 'user.name=test', '-c', 'user.email=test@example.com', ...words], {
    cwd: checkout,
    stdio: 'pipe',
  });
const file = (name: string | RegExp) => app.page.getByRole('listbox', { name: 'Files' }).getByRole('option', { name });
const editor = () => app.page.getByRole('textbox', { name: 'Text of tasks/room.tick' });
const button = (name: string) => app.page.getByRole('button', { name, exact: true });

async function scriptsOf(id: string) {
  const answers = await Promise.all(apis.map((api) => fetch(`${api}/kapacitor/v1/tasks/${id}?script-format=raw`)));
  return Promise.all(answers.map(async (answer) => (answer.ok ? (await answer.json()).script : null)));
}

const everywhere = (id: string, text: string | null) =>
  expect.poll(() => scriptsOf(id), { intervals: [25] }).toEqual([text, text, text]);

async function expectAlertFromAll(name: string, task = 'room') {
  const inbox = await inboxOf(home);
  await write(apis, `room,name=${name} celsius=35 ${Date.now()}000000`);
  const senders = async () => {
    const { deliveries }: { deliveries: InboxRecord[] } = await (await fetch(`${inbox}/deliveries`)).json();
    const posts = deliveries
      .filter(({ id }) => id === name)
      .flatMap(({ by }) => by.filter(({ handler }) => handler === 'post'));
    return new Set(posts.map(({ member }) => member)).size;
  };
  await expect.poll(senders).toBe(1);
  for (const api of apis) {
    const event = async () =>
      (await fetch(`${api}/kapacitor/v1/alerts/topics/main:${task}:alert2/events/${name}`)).json();
    await expect.poll(event).toMatchObject({ state: { level: 'CRITICAL' } });
  }
}

async function type(text: string) {
  await editor().click();
  await app.page.keyboard.press('ControlOrMeta+a');
  await app.page.keyboard.insertText(text);
}

test.beforeAll(async ({ hostKind }) => {
  save('tasks/room.tick', script('50.0'));
  save('tasks/warm.lp', 'room,name=lab celsius=35 1000000000\n');
  save(
    'tasks/warm.test.yml',
    'script: room.tick\ndata: warm.lp\nalerts:\n  - { time: 1970-01-01T00:00:01Z, level: CRITICAL, id: lab }\n',
  );
  save(
    'handlers/touch.json',
    JSON.stringify({ topic: 'rooms', id: 'touch', kind: 'exec', options: { prog: 'touch', args: [marker] } }),
  );
  save(
    'handlers/page.yaml',
    'topic: nights\nid: page\nkind: post\noptions:\n  url: https://example.com/page?token=s3cr3t\n',
  );
  git('init', '-b', 'main');
  git('add', '.');
  git('commit', '-m', 'Watch the rooms');
  git('switch', '-c', 'templates');
  git('rm', 'tasks/room.tick');
  save('templates/limit.tick', script('limit').replace('\nstream', '\nvar limit float\n\nstream'));
  save('tasks/cellar.yaml', 'template-id: limit\nvars:\n  limit: { type: float, value: 20.0 }\n');
  git('add', '.');
  git('commit', '-m', 'Use a template');
  git('switch', 'main');
  app = await startHost(hostKind, home);
  await new FirstStart(app.page).startLab();
  apis = (await runningMembers(home)).map(({ api }) => api);
});

test.afterAll(async () => {
  await app.close();
  removeHome(home);
  rmSync(scratch, { recursive: true, force: true });
  expect(app.complaints()).toEqual([]);
});

test('a file saved outside reaches all members, and a broken one leaves the last good version running @browser', async () => {
  await new LabWindow(app.page, home).goTo('Tasks');
  await button('Tests and folder').click();
  await app.openFolder(checkout, () => app.page.getByRole('menuitem', { name: 'Open folder' }).click());
  await expect(file('tasks/room.tick, same on 3 members')).toBeVisible();
  await expect(file('handlers/touch.json, same on 3 members')).toBeVisible();
  await expect(file('tasks/warm.test.yml, fails')).toBeVisible();
  await file(/^tasks\/warm.test.yml/).click();
  await button('Show its data').click();
  await expect(app.page.getByRole('button', { name: 'Data: warm.test.yml' })).toBeVisible();

  const savedMs = performance.now();
  save('tasks/room.tick', script('30.0'));
  await everywhere('room', script('30.0'));
  reportTime('a saved file is on all members', performance.now() - savedMs, 1_000);
  await expectAlertFromAll('kitchen');
  await expect(editor()).toContainText('30.0');
  await expect(file('tasks/warm.test.yml, passes')).toBeVisible();
  await expect(app.page.getByRole('status', { name: 'What it sees' })).toContainText('would be critical');
  await expectNoViolation(app.page, 'the project');
  await withHugeText(app.page, () => expectToFit(app.page.getByText('The lab follows this folder').first()));
  await button(/^Data: /).click();
  await app.page.getByRole('menuitem', { name: 'Last 5 minutes' }).click();

  save('tasks/room.tick', script('30.0').replace('.crit(', '.critical('));
  await expect(file('tasks/room.tick, has an error')).toBeVisible();
  await expect(
    app.page.getByRole('alert').filter({ hasText: 'The members keep the last good version.' }),
  ).toContainText('line 9: alert() has no property or node named critical.');
  await expectAlertFromAll('hall');
  git('restore', '.');
  await everywhere('room', script('50.0'));
});

test('the folder runs no program until it is trusted', async () => {
  expect(existsSync(marker)).toBe(false);
  await button('Trust this folder').click();
  await expect(button('Trust this folder')).toBeHidden();
  await write(apis, `room,name=oven celsius=99 ${Date.now()}000000`);
  await expect.poll(() => existsSync(marker)).toBe(true);
});

test('a draft is tested, survives a reload, and never overwrites a change on disk unasked', async () => {
  await type(script('31.0'));
  await expect(app.page.getByText('The test passes with this draft')).toBeVisible();
  await app.page.reload();
  await expect(editor()).toContainText('31.0');
  save('tasks/room.tick', script('60.0'));
  await expect(file('tasks/room.tick, changed on disk')).toBeVisible();
  await button('Save').click();
  await expect(app.page.getByRole('dialog', { name: 'tasks/room.tick has changed on disk' })).toContainText(
    /60\.0.*31\.0/,
  );
  expect(readFileSync(join(checkout, 'tasks/room.tick'), 'utf8')).toBe(script('60.0'));
  await button('Keep my draft').click();
  await everywhere('room', script('31.0'));
  expect(readFileSync(join(checkout, 'tasks/room.tick'), 'utf8')).toBe(script('31.0'));
  git('restore', '.');
});

test('switching branches replaces the tasks', async () => {
  git('switch', 'templates');
  await everywhere('room', null);
  await expect(file('tasks/cellar.yaml, same on 3 members')).toBeVisible();
  await expectAlertFromAll('cellar', 'cellar');
  git('switch', 'main');
  await everywhere('cellar', null);
  await everywhere('room', script('50.0'));
});

test('an export has no secrets, and one for an original has no tests', async () => {
  const [ours, original] = [join(scratch, 'ours'), join(scratch, 'original')];
  expect(await labCommand(home, 'export', ours)).toContain('A secret was removed from handler page of topic nights');
  await labCommand(home, 'export', original, '--for', '1.5');
  expect(readFileSync(join(ours, 'tasks/room.tick'), 'utf8')).toBe(script('50.0'));
  expect(readFileSync(join(ours, 'handlers/nights-page.yaml'), 'utf8')).toContain('token=__kept_secret__');
  expect(
    readdirSync(join(ours, 'tasks')).filter((name) => !readdirSync(join(original, 'tasks')).includes(name)),
  ).toEqual(['warm.lp', 'warm.test.yml']);
  expect((await run('lab/kapacitor-lab.js', ['check', original])).stdout).toMatch(/ 0 errors, /);
  await expect(labCommand(home, 'export', ours)).rejects.toThrow('exists already');
});

test('one click starts InfluxDB for a subquery, whose incident becomes a test', async () => {
  test.skip(!hasInfluxd, 'influxd is not installed');
  await file(/^tasks\/room.tick/).click();
  await type(
    `batch|query('SELECT mean(usage_idle) FROM (SELECT * FROM telegraf.autogen.cpu)').period(10s).every(5s).align()|alert().crit(lambda: TRUE).topic('rooms')`,
  );
  await button('Start InfluxDB').click();
  // The saved version is a stream rule, which can't run on the answers to the draft's query.
  const headline = app.page.getByRole('status', { name: 'What it sees' });
  await expect(headline).toContainText('can’t tell what this change would do', { timeout: 120_000 });
  await button('Backtest').click();
  await button('Last 7 days').click();
  await app.page.getByRole('menu').getByText('Last hour').click();
  await expect(app.page.getByRole('status', { name: 'Estimate' })).toContainText(/SELECT mean.*About/);
  await button('Run backtest').click();
  await expect(app.page.getByRole('status', { name: 'Backtest result' })).toHaveText(
    /^The draft pages once instead of 0\./,
  );
  await expect(app.page.getByText('No checked value could be drawn')).toBeVisible();
  await expectNoViolation(app.page, 'the backtest');
  await withHugeText(app.page);
  await button('Save as test').click();
  await app.page.getByRole('textbox', { name: 'Name of the test' }).fill('always');
  await button('Save test').click();
  await expect
    .poll(() => readdirSync(join(checkout, 'tasks')))
    .toEqual(['always.query1.json', 'always.test.yml', 'room.tick', 'warm.lp', 'warm.test.yml']);
});

test('at 1280 by 720, the editor shows 20 lines, with the view or the tests beside it', async ({ fresh }) => {
  const { page, home: own } = await fresh();
  const folder = mkdtempSync(join(scratch, 'low-'));
  writeFileSync(join(folder, 'room.tick'), script('50.0'));
  await page.setViewportSize({ width: 1_280, height: 720 });
  await new FirstStart(page).startLab();
  await labCommand(own, 'project', folder);
  await new LabWindow(page, own).goTo('Tasks');
  const lines = () =>
    page
      .locator('.cm-scroller')
      .first()
      .evaluate((box) => box.clientHeight / (box.querySelector('.cm-line')?.clientHeight ?? Infinity));
  const beside = [
    page.getByRole('region', { name: 'What the rule sees' }),
    page.getByRole('complementary', { name: 'Tests' }),
  ];
  await expect(page.getByRole('textbox', { name: 'Text of room.tick' })).toBeVisible();
  for (const pane of beside) {
    if (!(await pane.isVisible())) await page.keyboard.press('ControlOrMeta+i');
    await expect(pane).toBeVisible();
    expect(await lines()).toBeGreaterThanOrEqual(20);
  }
});
