/** Uses the desktop app with real keys and the system's real dialogs, on a screen of 1280 × 720 pixels. */
import { existsSync } from 'node:fs';
import { basename, join } from 'node:path';
import { expect } from '@playwright/test';
import { present } from '../member/base/errors/assert.ts';
import { test } from './fixtures/desktop-test.ts';
import { chooseInMenu, type ElectronApp } from './fixtures/electron-app.ts';
import { labFolder, runningMembers } from './fixtures/running-lab.ts';
import { FirstStart } from './pages/first-start.ts';
import { LabWindow } from './pages/lab-window.ts';

const x = ({ screen }: ElectronApp, ...words: readonly string[]): string =>
  present(screen, 'the app has a screen of its own').xdotool(...words);

/** The ID and the title of the window that has the focus. */
function focused(app: ElectronApp): { readonly id: string; readonly title: string } {
  try {
    const id = x(app, 'getactivewindow');
    return { id, title: x(app, 'getwindowname', id) };
  } catch {
    // For a moment, no window has it.
    return { id: '', title: '' };
  }
}

/** Runs `open`, waits for the system's dialog, and runs `answer`. Resolves with the dialog's title once it has closed. */
async function inDialog(app: ElectronApp, open: () => unknown, answer: () => unknown): Promise<string> {
  const { id } = focused(app);
  await open();
  await expect.poll(() => ['', id].includes(focused(app).id), { message: 'a dialog opens' }).toBe(false);
  const { title } = focused(app);
  await answer();
  await expect.poll(() => focused(app).id, { message: 'the dialog closes' }).toBe(id);
  return title;
}

async function startLab(app: ElectronApp, home: string): Promise<LabWindow> {
  await new FirstStart(app.page).startLab();
  const lab = new LabWindow(app.page, home);
  await expect(lab.story).toContainText('All three members agree on membership.');
  return lab;
}

test('Ctrl W closes a tab, and the app asks before it stops a lab', async ({ start, home }) => {
  const app = await start();
  const { page } = app;
  await expect(new FirstStart(page).start).toBeVisible();
  expect(await page.getByRole('main').evaluate((main) => main.scrollWidth - main.clientWidth), 'sideways scroll').toBe(
    0,
  );
  await startLab(app, home);
  const tabs = page.getByRole('tab', { name: /, lab$/ });
  await page.getByRole('button', { name: 'New lab' }).click();
  await expect(tabs).toHaveCount(2);
  x(app, 'key', 'ctrl+w');
  await expect(tabs).toHaveCount(1);
  x(app, 'key', 'ctrl+w', 'ctrl+equal');
  await expect.poll(() => page.evaluate(() => devicePixelRatio)).toBeGreaterThan(1);

  for (const keys of ['ctrl+q', 'ctrl+shift+w', 'alt+F4'])
    await inDialog(
      app,
      () => x(app, 'key', keys),
      () => x(app, 'key', 'Escape'),
    );
  expect(await runningMembers(home)).toHaveLength(3);
  await expect(tabs).toHaveCount(1);
});

test('an edited configuration is not lost without a question, even if the lab keeps running', async ({
  start,
  home,
}) => {
  const app = await start();
  const lab = await startLab(app, home);
  await chooseInMenu(app, 'File', 'Preferences', 'Keep Labs Running When the Window Is Closed');
  await lab.goTo('Configuration');
  await app.page.getByRole('tab', { name: 'File' }).click();
  await app.page.locator('.cm-content').click();
  await app.page.keyboard.type('# mine');
  await inDialog(
    app,
    () => x(app, 'key', 'ctrl+shift+w'),
    () => x(app, 'key', 'Escape'),
  );
  await expect(app.page.locator('.cm-content')).toContainText('# mine');
});

test('a terminal copies and pastes with its keys and its menu, and keeps Ctrl W', async ({ start, home }) => {
  const app = await start();
  const { page, main } = app;
  const { terminals } = await startLab(app, home);
  x(app, 'key', 'ctrl+alt+1');
  await terminals.expectPrompt('kapacitor-1');
  const rows = terminals.pane('kapacitor-1').locator('.xterm-screen');
  const lastRow = async () => (await terminals.rows('kapacitor-1')).at(-1);
  const copied = () => main.evaluate(({ clipboard }) => clipboard.readText());
  await rows.dblclick({ position: { x: 20, y: 8 } });
  x(app, 'key', 'ctrl+shift+c');
  await expect.poll(copied).toBe('kapacitor-1$');
  x(app, 'key', 'ctrl+shift+v');
  await expect.poll(lastRow).toBe('kapacitor-1$ kapacitor-1$');
  x(app, 'key', 'ctrl+w');
  await expect.poll(lastRow).toBe('kapacitor-1$');

  const menus = await main.evaluateHandle(({ Menu }) => {
    const opened: string[] = [];
    const { popup } = Menu.prototype as { popup: (this: Electron.Menu, options?: Electron.PopupOptions) => void };
    Menu.prototype.popup = function (options) {
      popup.call(this, options);
      opened.push(this.items.map(({ label }) => label).join());
    };
    return opened;
  });
  await main.evaluate(({ clipboard }) => clipboard.writeText('pasted'));
  await rows.click({ button: 'right', position: { x: 60, y: 60 } });
  await expect.poll(() => menus.jsonValue()).toEqual(['Copy,Paste,Select All,,Clear']);
  x(app, 'key', 'p');
  await expect.poll(lastRow).toBe('kapacitor-1$ pasted');

  await new LabWindow(page, home).goTo('Tasks');
  await new LabWindow(page, home).tasks.choose('cpu_high');
  await page.locator('.cm-content').click({ button: 'right' });
  await expect.poll(async () => (await menus.jsonValue()).at(-1)).toBe('Cut,Copy,Paste,,Select All');
  x(app, 'key', 'Escape');
});

test('"Saved" appears only when the file is written', async ({ start, home }) => {
  const app = await start();
  const lab = await startLab(app, home);
  const save = () => lab.runFromPalette('profile', 'Save lab profile');
  const notes = await app.page.evaluateHandle(() => {
    const seen = new Set<string>();
    const look = (): void =>
      document.querySelectorAll('[data-region="note"] b').forEach((title) => seen.add(title.textContent));
    new MutationObserver(look).observe(document.body, { subtree: true, childList: true });
    return seen;
  });
  const name = `${basename(labFolder(home))}.kaplab`;
  const file = join(home, name);
  await app.main.evaluate((electron, folder) => electron.app.setPath('downloads', folder), home);
  expect(await inDialog(app, save, () => x(app, 'key', 'alt+c'))).toBe(`Save ${name}`);
  await inDialog(app, save, async () => {
    const titles = await notes.evaluate((seen) => [...seen]);
    expect([existsSync(file), titles.filter((title) => title.startsWith('Saved'))]).toEqual([false, []]);
    x(app, 'key', 'alt+s');
  });
  await expect(lab.note(`Saved ${name}.`)).toBeVisible();
  expect(existsSync(file)).toBe(true);
});

test('in Present, Escape closes a menu and stays in full screen, and then leaves', async ({ start, home }) => {
  const app = await start();
  const { page } = app;
  await startLab(app, home);
  const height = () => page.evaluate(() => innerHeight);
  x(app, 'key', 'F11');
  await expect.poll(height).toBe(720);
  await page.getByRole('button', { name: /^kapacitor-3, / }).click();
  await page.getByRole('button', { name: /^Network partition: / }).click();
  const menu = page.getByRole('dialog').or(page.getByRole('menu'));
  await expect(menu).toBeVisible();
  x(app, 'key', 'Escape');
  await expect(menu).toBeHidden();
  await page.getByRole('button', { name: 'Run scenario' }).click();
  await expect(menu).toBeVisible();
  expect(await height()).toBe(720);
  x(app, 'key', 'Escape');
  await expect(menu).toBeHidden();
  x(app, 'key', 'Escape');
  await expect.poll(height).toBeLessThan(720);
});
