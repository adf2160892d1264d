/** Tests the desktop app's features outside the page: menu, links, notifications, the tray icon, and the command-line tools. */
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdirSync, writeFileSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect } from '@playwright/test';
import { aConnection } from '../electron/contract/testing/states.ts';
import { until } from '../member/io/testing/until.ts';
import { test } from './fixtures/desktop-test.ts';
import {
  answerFileDialogs,
  chooseInMenu,
  closeWindow,
  electronFlags,
  electronProgram,
  launchElectron,
} from './fixtures/electron-app.ts';
import { fault, root, startLab } from './fixtures/lab-process.ts';
import { labFolder, runningMembers } from './fixtures/running-lab.ts';
import { isInstalled } from './fixtures/x-screen.ts';
import { FirstStart } from './pages/first-start.ts';
import { LabWindow } from './pages/lab-window.ts';

test('the menu runs the actions of the page, and a lab keeps running behind the tray icon', async ({ start, home }) => {
  const app = await start();
  const { page, main } = app;
  await chooseInMenu(app, 'Lab', 'Start Lab');
  await expect(new FirstStart(page).topology).toBeVisible();
  await chooseInMenu(app, 'Go', 'Tasks');
  await expect(page.getByRole('main', { name: 'Tasks' })).toBeVisible();
  const members = await runningMembers(home);

  // The virtual screen has no notification area, so the test takes the icons and their menus from Electron.
  const icons = await main.evaluateHandle(({ Tray }) => {
    const made: { tray: Electron.Tray; menu: Electron.Menu | null }[] = [];
    Tray.prototype.setContextMenu = function (menu) {
      made.push({ tray: this, menu });
    };
    return made;
  });
  const hasIcon = () => icons.evaluate((made) => made.at(-1)?.tray.isDestroyed() === false);
  const size = () => main.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.getSize());
  await chooseInMenu(app, 'File', 'Preferences', 'Keep Labs Running When the Window Is Closed');
  await main.evaluate(({ BrowserWindow }) => {
    BrowserWindow.getAllWindows()[0]?.unmaximize();
    BrowserWindow.getAllWindows()[0]?.setBounds({ x: 40, y: 30, width: 1100, height: 640 });
  });
  await expect.poll(size).toEqual([1100, 640]);
  await closeWindow(app);
  await expect.poll(hasIcon).toBe(true);
  const [again] = await Promise.all([
    main.waitForEvent('window'),
    icons.evaluate((made) => made.at(-1)?.tray.emit('click')),
  ]);
  await expect(new LabWindow(again, home).memberLink('kapacitor-1')).toHaveAccessibleName('kapacitor-1, alive');
  expect([await size(), await hasIcon()]).toEqual([[1100, 640], false]);
  expect(await runningMembers(home)).toEqual(members);

  await closeWindow(app);
  await expect.poll(hasIcon).toBe(true);
  await icons.evaluate(
    (made) =>
      void made
        .at(-1)
        ?.menu?.items.find(({ label }) => label.startsWith('Stop '))
        ?.click(),
  );
  expect(await app.ended, 'without a window and a lab, the app ends').toBe(0);
});

test('the Help menu opens the manual', async ({ start }) => {
  const app = await start();
  await chooseInMenu(app, 'Help', 'TICKscript Nodes');
  await app.page.getByRole('paragraph').getByRole('link', { name: 'TICKscript', exact: true }).click();
  await expect(app.page.getByRole('heading', { name: 'Structure of a script' })).toBeVisible();
});

test('a folder that was opened is among the recent ones, and a failed save says why', async ({ start, home }) => {
  const app = await start();
  const lab = new LabWindow(app.page, home);
  await new FirstStart(app.page).startLab();
  const scriptOf = (name: string) => app.page.getByRole('main').getByText(`${name}.tick`).first();
  for (const name of ['first', 'second']) {
    mkdirSync(join(home, name));
    writeFileSync(join(home, name, `${name}.tick`), 'dbrp "a"."b"\nstream|from()\n');
    await answerFileDialogs(app, join(home, name));
    await chooseInMenu(app, 'File', 'Open Folder…');
    await expect(scriptOf(name)).toBeVisible();
  }
  await chooseInMenu(app, 'File', 'Open Recent', join(home, 'first'));
  await expect(scriptOf('first')).toBeVisible();

  await answerFileDialogs(app, join(home, 'missing/lab.kaplab'));
  await chooseInMenu(app, 'File', 'Save Lab Profile…');
  await expect(lab.note(/^Could not save .*ENOENT/)).toBeVisible();
  await expect(lab.note(/^Saved/)).toBeHidden();
});

test('the window appears on Wayland', async ({ home }) => {
  test.skip(!isInstalled('weston'), 'there is no Weston');
  const wayland = { XDG_RUNTIME_DIR: home, WAYLAND_DISPLAY: 'test', XDG_SESSION_TYPE: 'wayland' };
  const weston = spawn('weston', ['--backend=headless-backend.so', '--socket=test', '--no-config'], {
    env: { ...process.env, XDG_RUNTIME_DIR: home },
    stdio: 'ignore',
  });
  try {
    await until(() => existsSync(join(home, 'test')), 30_000);
    const app = await launchElectron(home, { ...wayland, DISPLAY: '' }, ['--ozone-platform=wayland']);
    try {
      await expect(new FirstStart(app.page).start).toBeVisible();
      expect(await app.main.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isVisible())).toBe(true);
    } finally {
      await closeWindow(app);
      await app.ended;
    }
  } finally {
    weston.kill();
  }
});

test('a link opens what it names, in the running app too, and changes nothing', async ({ start, home }) => {
  const { page, main, errors, environment } = await start(['kapacitor-lab://open/nobody?screen=tasks']);
  await expect(page.getByText('There is no lab or connection named nobody here.')).toBeVisible();
  await new FirstStart(page).startLab();
  const name = basename(labFolder(home));
  const open = (link: string) =>
    once(spawn(electronProgram ?? '', [root, ...electronFlags, link], { env: environment, stdio: 'ignore' }), 'exit');
  await open(`kapacitor-lab://open/${name}?screen=topology&member=kapacitor-2`);
  await expect(page.getByRole('heading', { name: 'kapacitor-2' })).toBeVisible();
  await open(`kapacitor-lab://open/${name}?at=${Date.now() - 1_000}`);
  await expect(page.getByRole('main', { name: /, past$/ })).toBeVisible();
  await open(`kapacitor-lab://stop/${name}`);
  await expect.poll(() => errors).toEqual([expect.stringContaining('This link cannot be opened')]);
  expect(await main.evaluate(({ app }) => app.isReady()), 'the open message blocks nothing').toBe(true);
  expect(await runningMembers(home)).toHaveLength(3);
});

test('an alert of a chosen connection appears as a notification, and a click opens it', async ({ start, home }) => {
  const remote = await startLab();
  try {
    const settings = aConnection({ urls: [remote.ready.members[0]?.api ?? ''], notifies: true });
    const connections = [settings, { ...settings, name: 'quiet', notifies: false }];
    writeFileSync(join(home, 'connections.json'), JSON.stringify({ version: 1, connections }));
    const { page, main } = await start();
    // The virtual screen has no notification service, so the test takes the notifications from Electron.
    const shown = await main.evaluateHandle(({ Notification }) => {
      const all: Electron.Notification[] = [];
      Notification.isSupported = () => true;
      Notification.prototype.show = function () {
        all.push(this);
      };
      return all;
    });
    const notifications = () => shown.evaluate((all) => all.map(({ title, body }) => `${title}\n${body}`));
    await expect(new FirstStart(page).start).toBeVisible();
    // What is firing when the app connects triggers no notification, so the alert may have to be raised
    // again.
    await expect
      .poll(
        async () => {
          await fault(remote, 'incident', 'web-03', 'none');
          await fault(remote, 'incident', 'web-03', 'hot');
          return notifications();
        },
        { timeout: 90_000, intervals: [10_000] },
      )
      .toContainEqual(expect.stringMatching(/^(WARNING|CRITICAL): .*web-03[^]*\nprod-eu, topic /));
    expect((await notifications()).join()).not.toContain('quiet');
    await shown.evaluate((all) => all.at(-1)?.emit('click'));
    await expect(page.getByRole('tab', { name: /^prod-eu, / })).toHaveAttribute('aria-selected', 'true');
    await expect(page.getByRole('treegrid', { name: 'Firing alerts' })).toContainText('web-03');
  } finally {
    await remote.stop();
  }
});

test('the command lines can be put on the PATH and taken away again', async ({ start, home }) => {
  const app = await start();
  const messages = await app.main.evaluateHandle(({ dialog }) => {
    const all: unknown[] = [];
    dialog.showMessageBox = async (_window: unknown, box: unknown) => (
      all.push(box),
      { response: 0, checkboxChecked: false }
    );
    return all;
  });
  await chooseInMenu(app, 'File', 'Preferences', 'Add Command-Line Tools to PATH');
  const file = join(home, '.local/bin/kapacitor-lab');
  await expect
    .poll(async () => JSON.stringify(await messages.jsonValue()))
    .toContain('New terminals can run kapacitor, kapacitorctl, kapacitor-lab.');
  expect(execFileSync(file, ['help'], { encoding: 'utf8' })).toContain('Usage: kapacitor-lab');
  await chooseInMenu(app, 'File', 'Preferences', 'Remove Command-Line Tools from PATH');
  await expect.poll(() => existsSync(file)).toBe(false);
});

test("the page can't leave its window: https links open in the browser, and everything else is refused", async ({
  start,
}) => {
  const { page, main } = await start();
  await expect(new FirstStart(page).start).toBeVisible();
  const external = await main.evaluateHandle(({ shell }) => {
    const all: string[] = [];
    shell.openExternal = async (url) => void all.push(url);
    return all;
  });
  const refusals = await main.evaluateHandle(({ BrowserWindow }) => {
    const all: boolean[] = [];
    BrowserWindow.getAllWindows()[0]?.webContents.on('will-navigate', (event) => all.push(event.defaultPrevented));
    return all;
  });
  const address = 'https://localhost/help';
  const violated = await page.evaluate(async (url) => {
    const rule = new Promise((resolve) => {
      document.addEventListener('securitypolicyviolation', (event) => resolve(event.effectiveDirective));
    });
    await fetch(url).catch(() => null);
    window.open(url);
    window.open('file:///');
    return rule;
  }, address);
  expect(violated).toBe('connect-src');
  await page.evaluate((url) => void (window.location.href = url), address);
  await expect.poll(() => refusals.jsonValue()).toEqual([true]);
  expect(await external.jsonValue()).toEqual([address]);
  const shown = await main.evaluate(({ BrowserWindow }) =>
    BrowserWindow.getAllWindows().map((each) => each.webContents.getURL()),
  );
  expect(shown).toEqual([expect.stringMatching(/^lab:\/\/app\//)]);
});

test('the dark theme has no light menu bar, and the menu stays within reach', async ({ start }) => {
  const app = await start();
  const hasBar = () => app.main.evaluate(({ BrowserWindow }) => BrowserWindow.getAllWindows()[0]?.isMenuBarVisible());
  await chooseInMenu(app, 'View', 'Theme', 'Dark');
  await expect.poll(hasBar).toBe(false);
  await expect(app.page.getByRole('button', { name: 'Menu' })).toBeVisible();
  await chooseInMenu(app, 'View', 'Theme', 'Light');
  await expect.poll(hasBar).toBe(true);
});
