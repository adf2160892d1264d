/** Uses the app that `npm run dist -- app` packs, from a folder outside the repository and without Node on the PATH. */
import { execFileSync, spawn, spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, readdirSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, expect } from '@playwright/test';
import { freePorts } from '../member/io/testing/free-ports.ts';
import { until } from '../member/io/testing/until.ts';
import { test } from './fixtures/desktop-test.ts';
import { electronFlags } from './fixtures/electron-app.ts';
import { root } from './fixtures/lab-process.ts';
import { descendants, isRunning } from './fixtures/processes.ts';
import { startXScreen } from './fixtures/x-screen.ts';
import { FirstStart } from './pages/first-start.ts';
import { LabWindow } from './pages/lab-window.ts';

/** Packs the app into `folder`. */
function install(folder: string): void {
  const { status, stdout, stderr } = spawnSync(process.execPath, ['.tools/dist.mjs', 'app'], {
    cwd: root,
    encoding: 'utf8',
  });
  expect(status, stdout + stderr).toBe(0);
  const packed = readdirSync(join(root, 'release')).find((name) => /^linux.*-unpacked$/.test(name)) ?? '';
  cpSync(join(root, 'release', packed), folder, { recursive: true, verbatimSymlinks: true });
  // The rest is Electron, which grows with each of its releases.
  const ours = execFileSync('du', ['-sb', join(folder, 'resources')], { encoding: 'utf8' });
  expect(Number.parseInt(ours)).toBeLessThan(45e6);
}

/** Fills `bin` with the system's programs except Node, and with the link that the .deb package makes. */
function fillPath(bin: string, folder: string): void {
  mkdirSync(bin);
  for (const name of readdirSync('/usr/bin'))
    if (!/^(node|nodejs|npm|npx|kapacitor.*)$/.test(name)) symlinkSync(join('/usr/bin', name), join(bin, name));
  symlinkSync(join(folder, 'bin/kapacitor-lab'), join(bin, 'kapacitor-lab'));
}

test('the packed app runs a lab with a failover, a terminal and the command line, and leaves nothing behind', async ({
  home,
}) => {
  test.setTimeout(600_000);
  const [folder, bin] = [join(home, 'Kapacitor Lab'), join(home, 'bin')];
  install(folder);
  fillPath(bin, folder);
  const [screen, [port]] = await Promise.all([startXScreen(), freePorts(1)]);
  const env = {
    ...screen.environment,
    PATH: bin,
    HOME: home,
    KAPACITOR_LAB_HOME: join(home, 'labs'),
    KAPACITOR_LAB_PORT_OFFSET: process.env['KAPACITOR_LAB_PORT_OFFSET'],
    NODE_EXTRA_CA_CERTS: '/dev/null',
  };
  const command = (...words: string[]): string =>
    execFileSync('kapacitor-lab', words, { env, cwd: home, encoding: 'utf8' });
  const words = [`--remote-debugging-port=${port}`, '--force-prefers-reduced-motion', ...electronFlags];
  // The desktop entry starts this program.
  const app = spawn(join(folder, 'kapacitor-lab'), words, { env, cwd: home, stdio: 'ignore' });
  const pid = app.pid ?? 0;
  try {
    const connect = () => chromium.connectOverCDP(`http://127.0.0.1:${port}`).catch(() => null);
    const browser = await until(connect, 60_000, () => 'the app opened no window');
    const page = await until(() => browser.contexts()[0]?.pages()[0], 30_000);
    const lab = new LabWindow(page, env.KAPACITOR_LAB_HOME);
    await new FirstStart(page).startLab();
    await expect(lab.story).toContainText('All three members agree on membership.');

    const { inbox, members }: Status = JSON.parse(command('status', '--json'));
    const sendersOf = async (level: string): Promise<(string | undefined)[]> => {
      const { deliveries }: Deliveries = await (await fetch(`${inbox}/deliveries`)).json();
      const own = deliveries.filter((each) => each.id === 'cpu_high:web-03' && each.level === level);
      return own.flatMap(({ by }) => by.map(({ member }) => members.find(({ id }) => id === member)?.name));
    };
    await lab.runFromPalette('web-03', 'Raise an alert for web-03');
    await expect.poll(() => sendersOf('CRITICAL')).not.toEqual([]);
    const [first = ''] = await sendersOf('CRITICAL');
    command('fault', 'crash', first);
    await lab.runFromPalette('web-03', 'End the alert for web-03');
    await expect.poll(() => sendersOf('OK')).not.toEqual([]);
    const [second = ''] = await sendersOf('OK');
    expect(members.map(({ name }) => name).filter((name) => name !== first)).toContain(second);

    await lab.openDock('Terminals');
    await lab.maximiseDock();
    await lab.terminals.expectPrompt(second);
    expect((await lab.terminals.type(second, 'kapacitor list tasks')).join('\n')).toContain('cpu_high');
    expect(await lab.terminals.type(second, 'echo $NODE_EXTRA_CA_CERTS')).toEqual(['/dev/null']);

    // This only disconnects. Playwright would fail if the app ended while it is saving the trace.
    await browser.close();

    const processes = [pid, ...descendants(pid)];
    const window = screen.xdotool('getactivewindow');
    screen.xdotool('key', 'alt+F4');
    await expect(() => expect(screen.xdotool('getactivewindow'), 'the app asks').not.toBe(window)).toPass();
    screen.xdotool('key', 'Return');
    await until(
      () => !processes.some(isRunning),
      60_000,
      () => `still running: ${processes.filter(isRunning).join()}`,
    );
  } finally {
    app.kill('SIGTERM');
    await until(() => !isRunning(pid), 60_000);
    screen.close();
  }
});

interface Status {
  readonly inbox: string;
  readonly members: readonly { readonly id: string; readonly name: string }[];
}

interface Deliveries {
  readonly deliveries: readonly { id: string; level: string; by: { member: string }[] }[];
}
