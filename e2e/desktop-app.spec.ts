/**
 * Tests the desktop app's features outside the page: menu, links, notifications, the tray icon, and the command-line
 * tools. Runs the shipped main process in the Electron stand-in.
 */
import { execFileSync } from 'node:child_process';
import { existsSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect, test } from '@playwright/test';
import { aConnection } from '../electron/contract/testing/states.ts';
import { freshHome, removeHome } from './fixtures/app-host.ts';
import { fault, startLab } from './fixtures/lab-process.ts';
import { labFolder, runningMembers } from './fixtures/running-lab.ts';
import { FirstStart } from './pages/first-start.ts';
import { LabWindow } from './pages/lab-window.ts';
import { chromiumPath, launchStandIn, type StandInApp } from './stand-in/launch.ts';

test.skip(chromiumPath() === null, 'there is no Chromium');

let home = '';
let app: StandInApp | null = null;
test.beforeEach(() => {
  home = freshHome();
});
test.afterEach(async () => {
  if (app?.process.connected === true) app.order({ kind: 'quit' });
  await app?.ended;
  app = null;
  removeHome(home);
});

async function start(words: readonly string[] = []): Promise<StandInApp> {
  app = await launchStandIn({ environment: { KAPACITOR_LAB_HOME: home, HOME: home }, words });
  return app;
}

const entry = (list: 'menu' | 'tray', text: RegExp) => async (): Promise<string | undefined> =>
  app?.shown[list]?.find((each) => text.test(each));

async function choose(list: 'menu' | 'tray', text: RegExp): Promise<void> {
  await expect.poll(entry(list, text), { message: `the ${list} has ${text}` }).toBeDefined();
  app?.order({ kind: list, entry: (await entry(list, text)()) ?? '' });
}

test('the menu runs the actions of the palette, and a lab keeps running behind the tray icon', async () => {
  const { page, ended } = await start();
  await choose('menu', /^Lab\/Start lab$/);
  await expect(new FirstStart(page).topology).toBeVisible({ timeout: 30_000 });
  await choose('menu', /^View\/Tasks$/);
  await expect(page.getByRole('main', { name: 'Tasks' })).toBeVisible();
  const members = await runningMembers(home);

  await choose('menu', /^File\/Keep labs running/);
  const bounds = { x: 300, y: 120, width: 1200, height: 800 };
  app?.order({ kind: 'move-window', bounds });
  app?.order({ kind: 'close-window' });
  await choose('tray', /^Open Kapacitor Lab$/);
  await expect.poll(() => app?.windows.length).toBe(2);
  expect(app?.windows[1]).toEqual(bounds);
  expect(app?.shown.tray).toBeNull();
  const again = new LabWindow(app?.newestPage() ?? page, home);
  await expect(again.memberLink('kapacitor-1')).toHaveAccessibleName('kapacitor-1, alive');
  expect(await runningMembers(home)).toEqual(members);

  app?.order({ kind: 'close-window' });
  await choose('tray', /^Stop /);
  expect(await ended, 'without a window and a lab, the app ends').toBe(0);
});

test('the Help menu opens the manual', async () => {
  const { page } = await start();
  await choose('menu', /^Help\/Manual: TICKscript nodes$/);
  await page.getByRole('link', { name: 'these functions' }).click();
  await expect(page.getByRole('heading', { name: 'Lambda functions' })).toBeVisible();
});

test('a link opens what it names, in the running app too, and changes nothing', async () => {
  const { page, dialogs } = await start(['kapacitor-lab://open/nobody?screen=tasks']);
  await expect(page.getByText('There is no lab or connection named nobody here.')).toBeVisible();
  await new FirstStart(page).startLab();
  const name = basename(labFolder(home));
  const open = (link: string): void => app?.order({ kind: 'second-instance', words: ['app', link] });
  open(`kapacitor-lab://open/${name}?screen=topology&member=kapacitor-2`);
  await expect(page.getByRole('heading', { name: 'kapacitor-2' })).toBeVisible();
  open(`kapacitor-lab://open/${name}?at=${Date.now() - 1_000}`);
  await expect(page.getByRole('main', { name: /, past$/ })).toBeVisible();
  open(`kapacitor-lab://stop/${name}`);
  await expect.poll(() => dialogs).toEqual([expect.stringContaining('This link cannot be opened')]);
  expect(await runningMembers(home)).toHaveLength(3);
});

test('an alert of a chosen connection appears as a notification, and a click opens it', async () => {
  const remote = await startLab();
  try {
    const settings = aConnection({ urls: [remote.ready.members[0]?.api ?? ''], notifies: true });
    const connections = [settings, { ...settings, name: 'quiet', notifies: false }];
    writeFileSync(join(home, 'connections.json'), JSON.stringify({ version: 1, connections }));
    const { page, notifications } = await start();
    await expect(new FirstStart(page).start).toBeVisible();
    // What is firing when the app connects triggers no notification, so the alert may have to be raised
    // again.
    await expect
      .poll(
        async () => {
          await fault(remote, 'incident', 'web-03', 'none');
          await fault(remote, 'incident', 'web-03', 'hot');
          return notifications;
        },
        { timeout: 90_000, intervals: [10_000] },
      )
      .toContainEqual(expect.stringMatching(/^(WARNING|CRITICAL): .*web-03[^]*\nprod-eu, topic /));
    expect(notifications.join()).not.toContain('quiet');
    app?.order({ kind: 'click-notification' });
    await expect(page.getByRole('tab', { name: /^prod-eu, / })).toHaveAttribute('aria-selected', 'true');
    await expect(page.getByRole('treegrid', { name: 'Firing alerts' })).toContainText('web-03');
  } finally {
    await remote.stop();
  }
});

test('the command lines can be put on the PATH and taken away again', async () => {
  const { page, messages } = await start();
  await expect(new FirstStart(page).start).toBeVisible();
  await choose('menu', /Add command-line tools to PATH$/);
  const file = join(home, '.local/bin/kapacitor-lab');
  await expect.poll(() => messages.join()).toContain('New terminals can run kapacitor, kapacitorctl, kapacitor-lab.');
  expect(execFileSync(file, ['help'], { encoding: 'utf8' })).toContain('Usage: kapacitor-lab');
  await choose('menu', /Remove command-line tools from PATH$/);
  await expect.poll(() => existsSync(file)).toBe(false);
});

test("the page can't leave its window: https links open in the browser, and everything else is refused", async () => {
  const { page, external, refused } = await start();
  const { start: button } = new FirstStart(page);
  await expect(button).toBeVisible();
  await page.evaluate(() => {
    window.open('https://example.com/help');
    window.open('file:///etc/passwd');
    window.location.href = 'https://example.com/';
  });
  await expect.poll(() => external).toEqual(['https://example.com/help']);
  await expect(button).toBeVisible();
  expect(await page.evaluate(() => fetch('https://example.com/').catch(() => 'refused'))).toBe('refused');
  expect(refused).toEqual([]);
  // Two pages are left: the app's own page, and the empty page that the browser starts with. The popups have been
  // closed.
  await expect.poll(() => page.context().pages().length).toBe(2);
});
