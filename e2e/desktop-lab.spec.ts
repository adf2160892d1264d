/** What the desktop app says about a lab must be true, also after a reload, a crash or a removal. */
import { readFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect } from '@playwright/test';
import { test } from './fixtures/desktop-test.ts';
import type { ElectronApp } from './fixtures/electron-app.ts';
import { labCommand, labFolder } from './fixtures/running-lab.ts';
import { FirstStart } from './pages/first-start.ts';
import { LabWindow } from './pages/lab-window.ts';
import { Past } from './pages/past.ts';
import { Terminals } from './pages/terminals.ts';

const slow = { timeout: 120_000 };
test.setTimeout(480_000);

async function startLab({ page }: ElectronApp, home: string): Promise<LabWindow> {
  await new FirstStart(page).start.click();
  const lab = new LabWindow(page, home);
  await expect(lab.story).toContainText('All three members agree on membership.', slow);
  return lab;
}

test('a configuration is saved on all members across a reload, and can be reverted', async ({ start, home }) => {
  const lab = await startLab(await start(), home);
  const { page } = lab;
  const fileOf = (name: string): string => readFileSync(join(labFolder(home), name, 'kapacitor.conf'), 'utf8');
  const button = (name: string) => page.getByRole('button', { name, exact: true });

  await lab.goTo('Configuration');
  await page.locator('.cm-line').filter({ hasText: 'redundancy' }).first().click();
  await page.keyboard.press('Home');
  await page.keyboard.press('Shift+End');
  await page.keyboard.insertText('redundancy = 3\ndelay-per-membr = "1s"');
  await expect(page.getByText(/did you mean "delay-per-member"/)).toBeVisible(slow);
  await button('Save on all three').click();
  await expect(page.getByRole('alertdialog')).toContainText('unknown key "delay-per-membr"');
  await button('Save anyway').click();
  await expect(page.getByText(/Restarting kapacitor-1/)).toBeVisible();
  await page.reload();
  await expect.poll(() => fileOf('kapacitor-3'), slow).toContain('redundancy = 3');

  await lab.goTo('Configuration');
  await expect(page.getByText(/Restarting kapacitor-/)).toBeHidden(slow);
  await labCommand(home, 'fault', 'crash', 'kapacitor-1');
  await button('Revert').click();
  await button('Save on kapacitor-1').click();
  await expect.poll(() => fileOf('kapacitor-1'), slow).not.toContain('delay-per-membr');
});

test('a diagonal cut shows, and the past has a member that was removed', async ({ start, home }) => {
  const lab = await startLab(await start(), home);
  const { page, story, topology } = lab;
  await page.getByRole('button', { name: 'Add member', exact: true }).click();
  await expect(story).toContainText('All four members agree on membership.', slow);

  await labCommand(home, 'fault', 'cut', 'kapacitor-1', 'kapacitor-3');
  await expect(lab.ownFaults).toContainText('cut');
  await lab.closeNotes();
  await labCommand(home, 'fault', 'heal', 'kapacitor-1', 'kapacitor-3');
  await expect(lab.ownFaults).toBeHidden();
  await page.keyboard.press('Control+z');
  await expect(page.getByText('The link between kapacitor-1 and kapacitor-3 is cut again.')).toBeVisible();
  await lab.runFromPalette('Present', 'Present');
  await page.keyboard.press('Escape');
  await labCommand(home, 'fault', 'heal');

  const before = Date.now() - 2_000;
  await topology.askToRemove('kapacitor-4');
  await page
    .getByRole('button', { name: /^Remove/ })
    .last()
    .click();
  const ring = topology.map.getByRole('button', { name: /^kapacitor-4, / });
  await expect(ring).toBeHidden(slow);
  const past = new Past(page);
  await lab.openDock('Timeline');
  await past.enter();
  await past.goTo(before);
  await expect(ring).toBeVisible();
  await expect(page.getByRole('region', { name: 'Dock' }).getByText('kapacitor-4', { exact: true })).toBeAttached();
});

test("a lesson hides the inbox's deliveries only until the user asks for them", async ({ start, home }) => {
  const lab = await startLab(await start(), home);
  const { page, player } = lab;
  const delivery = page.getByRole('grid', { name: 'Deliveries' }).getByText('cpu_high:web-01').first();
  await labCommand(home, 'fault', 'incident', 'web-01', 'hot');
  await lab.openDock('Inbox');
  await expect(delivery).toBeVisible(slow);

  await player.run('Remove a member');
  await player.expectFulfilled('The cluster before', 90_000);
  await lab.openDock('Inbox');
  await page.getByRole('button', { name: 'Show all', exact: true }).click();
  await expect(page.getByRole('grid', { name: 'Deliveries' })).toContainText('CRITICAL cpu_high:web-01');

  await test.step("a click on a terminal's tab focuses its shell", async () => {
    const terminals = new Terminals(page);
    await lab.openDock('Terminals');
    await terminals.layOut('One');
    await terminals.front('kapacitor-2');
    await expect(terminals.pane('kapacitor-2').locator('textarea')).toBeFocused();
  });

  await test.step('an export gets a new folder, and leaves out the samples', async () => {
    await lab.runFromPalette('Export as a folder', 'Export as a folder');
    const dialog = page.getByRole('dialog', { name: 'Export as a folder' });
    await expect(dialog.getByRole('textbox')).toHaveValue(join(home, `${basename(labFolder(home))}-rules`));
    await dialog.getByRole('button', { name: 'Export', exact: true }).click();
    await expect(dialog).toContainText('this lab has only its samples');
  });
});
