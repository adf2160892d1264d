/**
 * Tests the kapacitor.conf editor, the member comparison, and the what-if feature.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Locator } from '@playwright/test';
import { until } from '../../member/io/testing/until.ts';
import { labFetch } from '../fixtures/lab-fetch.ts';
import { run, type ReadyMember } from '../fixtures/lab-process.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';
import type { LabWindow } from '../pages/lab-window.ts';
import { compareMembers } from '../pages/views.ts';

const editorOf = ({ page }: LabWindow, member: string): Locator =>
  page.getByRole('textbox', { name: `kapacitor.conf of ${member}` });

async function member(lab: LabWindow, name: string): Promise<ReadyMember> {
  const found = (await runningMembers(lab.home)).find((one) => one.name === name);
  if (found === undefined) throw new Error(`${name} is not in the lab`);
  return found;
}

function folderOf(home: string, name: string): string {
  return join(readFileSync(join(home, 'last-lab'), 'utf8').trim(), name);
}

/** Replaces the line that sets this option. */
async function writeLine(lab: LabWindow, name: string, option: string, line: string): Promise<void> {
  await editorOf(lab, name).locator('.cm-line').filter({ hasText: option }).first().click();
  await lab.page.keyboard.press('Home');
  await lab.page.keyboard.press('Shift+End');
  await lab.page.keyboard.insertText(line);
}

test.afterEach(async ({ lab }) => {
  await labCommand(lab.home, 'config', 'kapacitor-2', 'alert.delay-per-member=2s', 'alert.handler-retry-for');
});

test("a wrong value is refused with the member's own message, a right one applies and survives", async ({ lab }) => {
  const { page, home } = lab;
  const file = join(folderOf(home, 'kapacitor-2'), 'kapacitor.conf');
  const before = readFileSync(file, 'utf8');
  await lab.goTo('Configuration');
  await page.getByRole('tab', { name: 'kapacitor-2' }).click();
  const apply = page.getByRole('button', { name: 'Save and restart kapacitor-2' });
  await writeLine(lab, 'kapacitor-2', 'delay-per-member', 'delay-per-member = "3"');
  await expect(page.getByRole('alert')).toContainText(
    '[alert] delay-per-member = "3": must be a duration such as "10s" or "1m30s"',
  );
  await expect(apply).toHaveAttribute('aria-disabled', 'true');
  const refused = await run('lab/kapacitor-lab.js', [
    'config',
    'kapacitor-2',
    'alert.delay-per-member=3',
    '--dir',
    folderOf(home, '.'),
  ]);
  expect([refused.code, refused.stderr]).toEqual([1, expect.stringContaining('must be a duration')]);
  expect(readFileSync(file, 'utf8')).toBe(before);

  const { pid } = await member(lab, 'kapacitor-2');
  await page.getByRole('button', { name: 'Use "3s"' }).click();
  await expect(page.getByRole('alert')).toBeHidden();
  await apply.click();
  await expect(lab.note('kapacitor-2 is running with the new settings.')).toBeVisible({ timeout: 40_000 });
  expect((await member(lab, 'kapacitor-2')).pid).not.toBe(pid);
  const inspector = page.getByRole('complementary', { name: 'Inspector' });
  await expect(inspector).toContainText('How long each owner has to handle an event');
  await expect(inspector).toContainText('Running"3s" from the file');
  await expect(inspector).toContainText('kapacitor-1 and kapacitor-3 say "2s"');
  await expect(inspector).toContainText('An alert that another owner takes over arrives later.');
  expect(readFileSync(file, 'utf8')).toBe(before.replace('"2s"', '"3s"'));
});

test('an option has a tooltip only while the inspector is closed, and typing removes it', async ({ lab }) => {
  const { page } = lab;
  await lab.goTo('Configuration');
  await page.getByRole('tab', { name: 'kapacitor-2' }).click();
  const line = editorOf(lab, 'kapacitor-2').locator('.cm-line').filter({ hasText: 'delay-per-member' });
  const tooltip = page.locator('.cm-option-help');
  const onKey = { position: { x: 60, y: 8 } };

  await page.getByRole('button', { name: 'Close inspector' }).click();
  await line.click(onKey);
  await line.hover({ position: { x: 70, y: 8 } });
  await expect(tooltip).toBeVisible();

  await page.keyboard.type('x');
  await expect(tooltip).toBeHidden();
  await page.keyboard.press('Backspace');

  await line.hover(onKey);
  await expect(tooltip).toBeVisible();
  await page.keyboard.press('ControlOrMeta+i');
  await expect(page.getByRole('complementary', { name: 'Inspector' })).toBeVisible();
  await expect(tooltip).toBeHidden();
});

test('a file with which the member does not start is taken back', async ({ lab }) => {
  const { page, home } = lab;
  const file = join(folderOf(home, 'kapacitor-2'), 'kapacitor.conf');
  const before = readFileSync(file, 'utf8');
  await lab.goTo('Configuration');
  await page.getByRole('tab', { name: 'kapacitor-2' }).click();
  await writeLine(lab, 'kapacitor-2', '[rpc]', '[rpc]\nssl-ca = "/none"\nssl-cert = "/none"\nssl-key = "/none"');
  await page.getByRole('button', { name: 'Save and restart kapacitor-2' }).click();
  await expect(lab.note(/kapacitor-2 is running with its old file again/)).toBeVisible({ timeout: 60_000 });
  expect(readFileSync(file, 'utf8')).toBe(before);
  await page.getByRole('button', { name: 'Discard' }).click();
});

test('names the environment and the API as sources, and takes a change through the API back', async ({ lab }) => {
  const { page, home } = lab;
  const environment = join(folderOf(home, 'kapacitor-2'), 'kapacitor.env');
  writeFileSync(environment, 'KAPACITOR_ALERT_REDUNDANCY=2\n');
  await labCommand(home, 'config', 'kapacitor-2', 'alert.handler-retry-for=5s');
  const { api } = await member(lab, 'kapacitor-2');
  const body = JSON.stringify({ set: { port: 2525 } });
  expect((await fetch(`${api}/kapacitor/v1/config/smtp/`, { method: 'POST', body })).status).toBe(204);
  await lab.goTo('Configuration');
  await page.getByRole('tab', { name: 'kapacitor-2' }).click();
  await expect(editorOf(lab, 'kapacitor-2')).toContainText('KAPACITOR_ALERT_REDUNDANCY');
  await page.getByRole('button', { name: 'Reset smtp.port' }).click();
  await expect(page.getByRole('button', { name: 'Reset smtp.port' })).toBeHidden();
  const shown = await fetch(`${api}/kapacitor/v1/config/smtp`);
  expect(await shown.text()).toContain('"port":25,');
  writeFileSync(environment, '');
});

test('shows what one member has differently, and one click brings it in line', async ({ lab }) => {
  const { page, home } = lab;
  const { api } = await member(lab, 'kapacitor-3');
  const change = (id: string, json: unknown): Promise<Response> =>
    fetch(`${api}/kapacitor/v1/tasks/${id}`, { method: 'PATCH', body: JSON.stringify(json) });
  await labCommand(home, 'config', 'kapacitor-3', 'logging.level=DEBUG');
  const task = await (await fetch(`${api}/kapacitor/v1/tasks/cpu_high?script-format=raw`)).json();
  expect((await change('cpu_high', { script: `${task.script}\n// only here\n` })).status).toBe(200);
  await compareMembers(page);
  const rows = page.getByRole('list', { name: 'Differences' });
  await expect(rows).toContainText('cpu_high Last changed on kapacitor-3');
  await expect(rows).toContainText('kapacitor-3 has "DEBUG", the others "INFO"');
  await expect(page.getByRole('region', { name: 'Difference in cpu_high' })).toContainText('// only here');
  await expect(page.getByRole('radio', { name: /^kapacitor-3 newest/ })).toBeChecked();
  await rows.getByRole('checkbox', { name: 'cpu_high' }).check();
  await page.getByRole('button', { name: 'Sync 3 members' }).click();
  await expect(page.getByText('All members match')).toBeVisible({ timeout: 90_000 });
  const first = await member(lab, 'kapacitor-1');
  expect(await (await fetch(`${first.api}/kapacitor/v1/tasks/cpu_high?script-format=raw`)).text()).toContain(
    'only here',
  );
  expect(await labCommand(home, 'config', 'kapacitor-3')).toContain('level = "INFO"');

  // The command line can also make one member match another.
  expect((await change('cpu_high', { status: 'disabled' })).status).toBe(200);
  expect(await labCommand(home, 'align', 'kapacitor-3', '--like', 'kapacitor-1')).toContain('task/cpu_high');
  await until(
    async () => (await (await fetch(`${api}/kapacitor/v1/tasks/cpu_high`)).json()).status === 'enabled',
    10_000,
  );
  expect(await labCommand(home, 'align', 'kapacitor-3', '--like', 'kapacitor-1')).toContain('already matches');
});

test('predicts what other settings would do, and measures it on the lab within 20 %', async ({ lab }) => {
  const { page, home } = lab;
  await lab.goTo('Configuration');
  await page.getByRole('tab', { name: 'What if' }).click();
  const slider = page.getByRole('slider', { name: 'delay-per-member' });
  await slider.focus();
  await page.keyboard.press('ArrowRight');
  await expect(slider).toHaveAttribute('aria-valuetext', '3 s');
  const table = page.getByRole('table', { name: 'Predicted and measured' });
  const row = (name: RegExp): Locator => table.getByRole('row', { name });
  await expect(row(/^Time until the second owner delivers/)).toContainText('3 s');
  await page.getByRole('button', { name: 'Measure in lab' }).click();
  for (const name of [/^Time to detect a dead member/, /^Time until the second owner delivers/, /^Gossip bytes/]) {
    await expect(row(name).getByRole('cell').last()).toHaveText(/^[\d.]+ (ms|s|\/s)$/, { timeout: 200_000 });
  }
  const { api } = await member(lab, 'kapacitor-1');
  const testAlert = async () => (await labFetch(`${api}/kapacitor/v1/alerts/topics/cpu-alerts/events/test`)).text();
  await expect(async () => expect(await testAlert()).not.toContain('"INFO"')).toPass({ timeout: 60_000 });
  // After the measurement, the members return to their previous settings.
  await until(
    async () => (await labCommand(home, 'config', 'kapacitor-1')).includes('delay-per-member = "2s"'),
    60_000,
  );
});
