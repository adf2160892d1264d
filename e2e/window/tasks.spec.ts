/**
 * Tests that the UI and the command line show the same tasks, errors and statistics. A change made in either must be
 * visible in both.
 */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { until } from '../../member/io/testing/until.ts';
import { kapacitor, run } from '../fixtures/lab-process.ts';
import { write } from '../fixtures/member-api.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';

const id = 'e2e_hot';
const script = `stream
    |from()
        .measurement('room')
        .where(lambda: "floor" == 'first')
    |alert()
        .crit(lambda: "celsius" > 30.0)
        .topic('rooms')
`;

const folder = mkdtempSync(join(tmpdir(), 'kapacitor-tasks-'));
const file = join(folder, `${id}.tick`);
test.afterAll(() => rmSync(folder, { recursive: true, force: true }));

async function cli(api: string, ...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await kapacitor(api, ...args);
  if (code !== 0) throw new Error(`kapacitor ${args.join(' ')}: ${stderr}`);
  return stdout;
}

async function defineOn(apis: readonly string[], text = script): Promise<void> {
  writeFileSync(file, text);
  for (const api of apis) {
    await cli(api, 'define', id, '-tick', file, '-dbrp', 'rooms.autogen');
    await cli(api, 'enable', id);
  }
}

const apisOf = async (home: string): Promise<readonly string[]> => (await runningMembers(home)).map(({ api }) => api);

test.afterEach(async ({ lab }) => {
  for (const api of await apisOf(lab.home)) await cli(api, 'delete', 'tasks', id);
});

test('lists what `kapacitor list tasks` lists on each member, and follows changes from a terminal', async ({ lab }) => {
  const apis = await apisOf(lab.home);
  await lab.goTo('Tasks');
  await expect(lab.tasks.task('cpu_high')).toBeVisible();
  await expect(lab.tasks.task(id)).toBeHidden();

  // With a topic that has no handler, the list would name that problem instead.
  await defineOn(apis.slice(0, 2), script.replace("'rooms'", "'cpu-alerts'"));
  const definedMs = performance.now();
  await expect(lab.tasks.task(id)).toContainText('it is missing on kapacitor-3.');
  console.log(`a new task appeared ${Math.round(performance.now() - definedMs)} ms after its command`);
  for (const [index, api] of apis.entries()) {
    const [, ...lines] = (await cli(api, 'list', 'tasks')).trim().split('\n');
    const listed = lines.map((line) => line.split(' ')[0] ?? '').toSorted();
    const rows = lab.tasks.list
      .getByRole('row')
      .filter({ hasNotText: new RegExp(`missing on .*kapacitor-${index + 1}|Template`) });
    const shown = await rows.locator('[role=gridcell][title]:first-child').allTextContents();
    // Another test may have left a draft in the shared lab.
    expect(shown.map((name) => name.replace(/ edited$/, '')).toSorted()).toEqual(listed);
  }

  await cli(apis[0] ?? '', 'disable', id);
  await expect(lab.tasks.task(id)).toContainText(/kapacitor-[12] has another version/);
});

test('underlines an error where `kapacitor define` finds it, in plain words, and completes words', async ({ lab }) => {
  const [api = ''] = await apisOf(lab.home);
  await defineOn([api]);
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  const wrong = script.replace('.measurement', '.measurment');
  writeFileSync(file, wrong);
  const { stderr } = await kapacitor(api, 'define', id, '-tick', file);
  await lab.tasks.write(id, wrong);
  await expect(lab.tasks.underlined).toHaveText('measurment');
  await expect(lab.tasks.problem).toHaveText('from() has no property or node named measurment.');
  expect(stderr).toContain('line 3 char 10: no method or property "measurment"');

  await lab.tasks.write(id, 'stream\n    |from()\n    ');
  await lab.page.keyboard.type('|win');
  await lab.page.getByRole('option', { name: /^window/ }).click();
  await expect(lab.tasks.editor(id)).toContainText('|window()');
  // The old script's error goes away after a pause in typing. That moves the editor, and the word leaves the pointer.
  await expect(async () => {
    await lab.page.mouse.move(0, 0);
    await lab.tasks.editor(id).getByText('from', { exact: true }).hover();
    await expect(lab.page.getByText('Selects the points that a stream task reads.')).toBeVisible({ timeout: 3_000 });
  }).toPass({ timeout: 30_000 });
  await lab.tasks.discard.click();
});

test('shows the figures of `kapacitor show` at each node', async ({ lab }) => {
  const apis = await apisOf(lab.home);
  await defineOn(apis);
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  await lab.tasks.show('Steps');
  await expect(lab.tasks.step('alert')).toBeVisible();
  const lines = [
    'room,floor=first celsius=35 1000000000',
    'room,floor=first celsius=20 2000000000',
    'room,floor=second celsius=40 3000000000',
  ];
  await write(apis.slice(0, 1), lines.join('\n'), 'rooms');
  await expect(lab.tasks.step('from')).toContainText('on the member: 2');
  await expect(lab.tasks.step('alert')).toContainText('on the member: 2');
  const shown = await cli(apis[0] ?? '', 'show', id);
  expect(shown).toMatch(/stream0 -> from1 \[processed="3"\]/);
  expect(shown).toMatch(/from1 -> alert2 \[processed="2"\]/);
  expect(shown).toMatch(/alerts_triggered="2"/);

  await write(apis, lines.join('\n'), 'rooms');
  await lab.tasks.view.getByRole('button', { name: /^Counters from/ }).click();
  await lab.page.getByRole('menuitem', { name: 'All members' }).click();
  await expect(lab.tasks.step('from')).toContainText('on the member: 8');
});

test('defines a task on several members, says who refused, and repeats only that', async ({ lab }) => {
  const apis = await apisOf(lab.home);
  await defineOn(apis);
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  await lab.tasks.write(id, script.replace('30.0', '32.0'));
  await labCommand(lab.home, 'fault', 'stop', 'kapacitor-3');
  await lab.tasks.save.click();
  const dialog = lab.page.getByRole('dialog', { name: `Save ${id} on members` });
  await expect(dialog).toContainText('Two of three members accepted the script.');
  await expect(dialog.getByRole('checkbox', { name: 'kapacitor-1' })).toBeDisabled();
  await dialog.getByRole('button', { name: 'Start kapacitor-3' }).click();
  await expect(dialog.getByRole('button', { name: 'Start kapacitor-3' })).toBeHidden({ timeout: 30_000 });
  await dialog.getByRole('button', { name: 'Repeat on kapacitor-3' }).click();
  await expect(lab.page.getByText(`${id} is saved on three members.`).first()).toBeVisible();
  await expect(dialog).toBeHidden();
  for (const api of apis) expect(await cli(api, 'show', id)).toContain('"celsius" > 32.0');
});

test('the command of a button does the same in a terminal, and deleting can be undone', async ({ lab }) => {
  const [api = ''] = await apisOf(lab.home);
  await defineOn([api]);
  await lab.goTo('Tasks');
  await lab.tasks.choose(id);
  await lab.page.getByRole('button', { name: `Actions for ${id}` }).click();
  await lab.page.evaluate(() => {
    navigator.clipboard.writeText = async (text) => void Reflect.set(window, 'copied', text);
  });
  await lab.page.getByRole('menuitem', { name: 'Disable' }).press('ControlOrMeta+c');
  const line = await lab.page.evaluate(() => String(Reflect.get(window, 'copied')));
  const [, words = ''] = new RegExp(`kapacitor (-url \\S+ disable ${id})`).exec(line) ?? [];
  await lab.page.keyboard.press('Escape');
  expect((await run('member/kapacitor.js', words.split(' '))).code).toBe(0);
  await expect(lab.tasks.status).toContainText('Disabled');

  await lab.tasks.run(id, 'Delete');
  await expect(lab.tasks.list).toBeVisible();
  await expect(lab.tasks.task(id)).toBeHidden();
  await lab.note(`${id} was deleted from kapacitor-1.`).getByRole('button', { name: 'Undo' }).click();
  await expect(lab.tasks.task(id)).toBeVisible();
  await until(async () => (await cli(api, 'show', id)).includes("'rooms'"), 10_000);
});
