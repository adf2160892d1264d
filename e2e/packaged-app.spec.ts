/**
 * Tests the packaged app. The test in real Electron runs only if ELECTRON_OVERRIDE_DIST_PATH is set. The files that go
 * into the package are always tested, using the Electron stand-in.
 */
import { type ChildProcess, spawn, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { chromium, expect, type Page, test } from '@playwright/test';
import { until } from '../member/shell/testing/until.ts';
import { freePorts } from '../member/shell/testing/free-ports.ts';
import { freshHome, removeHome } from './fixtures/app-host.ts';
import { root } from './fixtures/lab-process.ts';
import { descendants, isRunning } from './fixtures/processes.ts';
import { FirstStart } from './pages/first-start.ts';
import { LabWindow } from './pages/lab-window.ts';
import { chromiumPath, launchStandIn } from './stand-in/launch.ts';

const electron = process.env['ELECTRON_OVERRIDE_DIST_PATH'];

let home = '';
test.beforeEach(() => {
  home = freshHome();
});
test.afterEach(() => removeHome(home));

function makeApp(...words: readonly string[]): void {
  const { status, stderr } = spawnSync(process.execPath, ['.tools/dist.mjs', ...words], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(status, stderr).toBe(0);
}

/** Starts a lab in the app's window and closes the window. All app and lab processes must then exit. */
async function useAndClose(app: ChildProcess, page: Page, close: () => Promise<void> | void): Promise<void> {
  const pid = app.pid ?? 0;
  await new FirstStart(page).startLab();
  for (const name of ['kapacitor-1', 'kapacitor-2', 'kapacitor-3'])
    await expect(new LabWindow(page, home).memberLink(name)).toHaveAccessibleName(`${name}, alive`);
  const processes = [pid, ...descendants(pid)];
  await close();
  await until(
    () => !processes.some(isRunning),
    20_000,
    () => `still running: ${processes.filter(isRunning).join()}`,
  );
}

test('the files that are packaged are all that a lab needs', async () => {
  test.skip(chromiumPath() === null, 'there is no Chromium');
  // The folder is outside the repository, so that the app can't use files from the repository by accident.
  const folder = mkdtempSync(join(tmpdir(), 'kapacitor-lab-files-'));
  try {
    makeApp('files', folder);
    const app = await launchStandIn({
      environment: { KAPACITOR_LAB_HOME: home },
      main: join(folder, 'dist/electron/main.cjs'),
    });
    await useAndClose(app.process, app.page, () => app.order({ kind: 'close-window' }));
    expect([app.dialogs, app.refused, app.unmodelled]).toEqual([[], [], []]);
  } finally {
    rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
  }
});

test('the packaged app starts a lab in Electron, and leaves nothing behind', async () => {
  test.skip(electron === undefined, 'ELECTRON_OVERRIDE_DIST_PATH names no Electron');
  test.skip(process.platform !== 'linux', 'the packaged folder is started only on Linux');
  test.setTimeout(600_000);
  makeApp('app');
  const [port] = await freePorts(1);
  const words = [join(root, 'release/linux-unpacked/kapacitor-lab'), `--remote-debugging-port=${port}`, '--no-sandbox'];
  const hasDisplay = [process.env['DISPLAY'], process.env['WAYLAND_DISPLAY']].some(Boolean);
  const [program = '', ...rest] = hasDisplay ? words : ['xvfb-run', '--auto-servernum', ...words];
  const app = spawn(program, rest, {
    env: { ...process.env, KAPACITOR_LAB_HOME: home, XDG_CONFIG_HOME: join(home, 'electron') },
    stdio: 'inherit',
  });
  const browser = await until(
    () => chromium.connectOverCDP(`http://127.0.0.1:${port}`).catch(() => null),
    30_000,
    () => 'the app opened no window',
  );
  const page = await until(() => browser.contexts()[0]?.pages()[0], 10_000);
  await useAndClose(app, page, () => page.close());
});
