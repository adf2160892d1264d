/**
 * Takes screenshots of every screen of a real lab in both themes, and saves them in .cache/pictures/. This is not a
 * test and not part of the suite. Run `PICTURES=1 npx playwright test --project=pictures`.
 */
import { join } from 'node:path';
import type { Page } from '@playwright/test';
import { removeHome } from '../fixtures/app-host.ts';
import { root } from '../fixtures/lab-process.ts';
import { clusterTopics } from '../fixtures/member-api.ts';
import { labCommand, runningMembers } from '../fixtures/running-lab.ts';
import { expect, test } from '../fixtures/window-test.ts';
import { FirstStart } from '../pages/first-start.ts';
import { LabWindow } from '../pages/lab-window.ts';

const themes = ['light', 'dark'] as const;
type Theme = (typeof themes)[number];

const folder = join(root, '.cache/pictures');
/** This path is visible in the screenshots, so it must not identify anybody. */
const home = '/tmp/kapacitor-lab';
const limitMs = 900_000;

async function show(page: Page, theme: Theme): Promise<void> {
  await page.emulateMedia({ colorScheme: theme });
  await expect(page.locator('html')).toHaveAttribute('data-theme', theme);
}

async function take(page: Page, name: string, theme: Theme): Promise<void> {
  await show(page, theme);
  await page.mouse.move(700, 60);
  await page.screenshot({ path: join(folder, `${name}-${theme}.png`) });
}

async function takeBoth(page: Page, name: string): Promise<void> {
  for (const theme of themes) await take(page, name, theme);
}

/**
 * Switches to the theme, calls `prepare`, and then takes the screenshot right away, because the prepared state may last
 * only briefly.
 */
async function takeWhen(lab: LabWindow, name: string, theme: Theme, prepare: () => Promise<void>): Promise<void> {
  await show(lab.page, theme);
  await prepare();
  await take(lab.page, name, theme);
}

async function isCalm(lab: LabWindow): Promise<void> {
  await labCommand(lab.home, 'fault', 'heal');
  await labCommand(lab.home, 'fault', 'incident', 'web-03', 'none');
  await lab.beCalm();
  await expect(lab.story).toContainText('The last alert, OK cpu_high:web-03', { timeout: 60_000 });
}

async function firstOwner(lab: LabWindow): Promise<string> {
  const members = await runningMembers(lab.home);
  const { topics } = await clusterTopics(members[0]?.api ?? '');
  const id = topics.find(({ topic }) => topic === 'cpu-alerts')?.owners[0]?.id;
  const owner = members.find((member) => member.id === id);
  if (owner === undefined) throw new Error('cpu-alerts has no owner');
  return owner.name;
}

test.use({ trace: 'off' });

test('pictures', async ({ fresh }) => {
  test.setTimeout(limitMs);
  for (const theme of themes) {
    removeHome(home);
    const app = await fresh(home);
    const first = new FirstStart(app.page);
    await expect(first.plan).toBeVisible();
    await app.page.evaluate(() => document.fonts.ready.then(() => null));
    await take(app.page, 'first-start', theme);
    await first.start.click();
    // The startup steps are only visible for about a second.
    await first.steps.waitFor();
    await take(app.page, 'first-start-progress', theme);
    await expect(first.topology).toBeVisible({ timeout: 30_000 });
    if (theme === 'dark') await picturesOf(new LabWindow(app.page, home));
    await app.close();
  }
  removeHome(home);
});

async function picturesOf(lab: LabWindow): Promise<void> {
  const { page } = lab;
  await lab.runFromPalette('hot web-05', 'Make web-05 run hot');
  await expect(lab.story).toContainText('CRITICAL cpu_high:web-05', { timeout: 30_000 });
  await lab.runFromPalette('cool web-05', 'Let web-05 cool down');
  await expect(lab.story).toContainText('OK cpu_high:web-05', { timeout: 30_000 });
  await presented(lab);
  await isCalm(lab);
  await takeBoth(page, 'topology');
  for (const theme of themes) {
    await failover(lab, theme);
    await isCalm(lab);
  }
  await narrow(lab);
  await isCalm(lab);
  const owner = await firstOwner(lab);
  await lab.topology.member(owner).click({ button: 'right' });
  await takeBoth(page, 'topology-member-menu');
  await page.keyboard.press('Escape');
  await page.getByRole('button', { name: 'Command palette' }).click();
  await page.getByRole('dialog').getByRole('combobox').fill('cra');
  await takeBoth(page, 'palette');
  await page.keyboard.press('Escape');
  await lab.openDock('Commands');
  await takeBoth(page, 'commands');
  await lab.openDock('Logs');
  await takeBoth(page, 'logs');
  await terminals(lab);
  await lab.openDock('Timeline');
  await lab.goTo('Alerts');
  await lab.alerts.list
    .getByRole('option')
    .filter({ hasText: /took over.*delivered once/ })
    .first()
    .click();
  await expect(lab.alerts.outcome).toContainText('did not respond');
  await takeBoth(page, 'alerts');
  await lab.goTo('Scenarios');
  await takeBoth(page, 'scenarios');
  await lab.goTo('Settings');
  await takeBoth(page, 'settings');
  await page.getByRole('tablist', { name: 'Labs and connections' }).getByRole('tab').first().click();
  await takeBoth(page, 'labs');
}

async function presented(lab: LabWindow): Promise<void> {
  const { page, player } = lab;
  for (const theme of themes) {
    await lab.goTo('Scenarios');
    await page.getByRole('button', { name: 'Present Failover' }).click();
    await takeWhen(lab, 'scenario-presenter', theme, async () => {
      for (const title of ['All members agree', 'web-03 runs hot']) {
        await player.expectFulfilled(title, 60_000);
        await player.next.click();
      }
      await expect(player.card.getByText(/^Waiting for kapacitor-\d to take over$/)).toBeVisible({ timeout: 60_000 });
      await expect(player.card.getByText(/^delivers web-03 in \d/)).toBeVisible();
    });
    for (const title of ['Crash the first owner', 'Exactly one delivery', /^kapacitor-\d comes back$/]) {
      await player.expectFulfilled(title, 90_000);
      await player.next.click();
    }
    await expect(player.card).toBeHidden();
  }
}

/**
 * Crashes the first owner and immediately raises an alert, so that the second owner holds the alert while the first is
 * suspect.
 */
async function failover(lab: LabWindow, theme: Theme): Promise<void> {
  const owner = await firstOwner(lab);
  await lab.topology.member(owner).click();
  const range = lab.page.getByRole('radiogroup', { name: 'Range' });
  await range.getByRole('radio', { name: '15 s' }).click();
  const isHeld = lab.page
    .getByRole('status', { name: 'What is happening' })
    .filter({ hasText: /has stopped responding\. .* holds the alert and takes over in/ });
  for (let attempt = 1; attempt <= 6; attempt++) {
    await labCommand(lab.home, 'fault', 'crash', owner);
    await labCommand(lab.home, 'fault', 'incident', 'web-03', 'hot');
    const seen = await isHeld.waitFor({ timeout: 8000 }).then(
      () => true,
      () => false,
    );
    if (seen) {
      await take(lab.page, 'topology-failover', theme);
      break;
    }
    console.log(`${theme}, attempt ${attempt}: it was over before a picture could be taken`);
    await isCalm(lab);
    await lab.topology.member(owner).click();
  }
  await range.getByRole('radio', { name: '2 min' }).click();
}

async function narrow(lab: LabWindow): Promise<void> {
  await lab.page.setViewportSize({ width: 1024, height: 700 });
  await closeIfOpen(lab.page, 'Close dock');
  await closeIfOpen(lab.page, 'Close inspector');
  const owner = await firstOwner(lab);
  for (const theme of themes) {
    await labCommand(lab.home, 'fault', 'crash', owner);
    await expect(lab.topology.member(owner)).toHaveAccessibleName(/suspect/, { timeout: 20_000 });
    await take(lab.page, 'narrow', theme);
    await labCommand(lab.home, 'fault', 'heal');
    await expect(lab.topology.member(owner)).toHaveAccessibleName(/alive/, { timeout: 40_000 });
  }
  await lab.page.setViewportSize({ width: 1440, height: 900 });
}

/** Closes a panel if it is still open. When the app's window is small, the app may already have closed it. */
async function closeIfOpen(page: Page, name: string): Promise<void> {
  const button = page.getByRole('button', { name });
  if (await button.isVisible()) await button.click();
}

async function terminals(lab: LabWindow): Promise<void> {
  await lab.openDock('Terminals');
  for (const name of ['kapacitor-1', 'kapacitor-2', 'kapacitor-3']) await lab.terminals.expectPrompt(name);
  await lab.terminals.say('kapacitor-2', 'kapacitor list topics');
  await lab.terminals.say('kapacitor-2', 'echo $KAPACITOR_URL');
  await lab.terminals.say('kapacitor-3', 'kapacitor list topic-handlers');
  await lab.terminals.say('kapacitor-1', 'kapacitorctl member list');
  await takeBoth(lab.page, 'terminals');
}
