/** Installs, upgrades and removes the app's package. An ordinary user runs it, with Chromium's sandbox. */
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { chromium, expect, type Page } from '@playwright/test';
import { freePorts } from '../../member/io/testing/free-ports.ts';
import { until } from '../../member/io/testing/until.ts';
import { root } from '../fixtures/lab-process.ts';
import { startXScreen, type XScreen } from '../fixtures/x-screen.ts';
import { FirstStart } from '../pages/first-start.ts';
import { build, nextVersionOf, test, type Debian } from './debian.ts';

const { version }: { version: string } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8'));
const deb = `/release/kapacitor-lab_${version}_*.deb`;
const install = (file: string): string => `apt-get install -y --no-install-recommends ${file}`;
const ports = `export KAPACITOR_LAB_PORT_OFFSET=${process.env['KAPACITOR_LAB_PORT_OFFSET'] ?? 600}`;

let screen: XScreen;
test.beforeAll(async () => {
  build('app-deb');
  screen = await startXScreen();
});
test.afterAll(() => screen.close());

/** Starts what the desktop entry starts. `work` is told whether the sandbox uses its setuid helper. */
async function withWindow(
  debian: Debian,
  flags: string,
  work: (page: Page, hasHelper: boolean) => Promise<void>,
): Promise<void> {
  const [port] = await freePorts(1);
  const program = debian.run("sed -n 's/^Exec=\\(.*\\) %U/\\1/p' /usr/share/applications/kapacitor-lab.desktop");
  const variables = `${ports} DISPLAY=${screen.environment['DISPLAY']}`;
  const words = `--remote-debugging-port=${port} --force-prefers-reduced-motion --disable-gpu ${flags}`;
  const app = debian.start(`${variables}; echo $$ >app.pid; exec ${program} ${words} >app.log 2>&1`, 'alice');
  const ended = once(app, 'exit');
  const log = (): string => debian.run('cat app.log', 'alice');
  const connect = () => {
    if (app.exitCode !== null || app.signalCode !== null) throw new Error(`The app has ended at once. ${log()}`);
    return chromium.connectOverCDP(`http://127.0.0.1:${port}`).catch(() => null);
  };
  const browser = await until(connect, 120_000, () => `no window: ${log()}`);
  const page = await until(() => browser.contexts()[0]?.pages()[0], 60_000);
  await expect(page.getByRole('main').first()).toBeVisible();

  const { processInfo } = await (await browser.newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const renderer = processInfo.find(({ type }) => type === 'renderer');
  // A sandboxed page has its own namespace for process IDs, and a filter for system calls.
  expect(debian.run(`cat /proc/${renderer?.id}/status`)).toMatch(/^NSpid:\t\d+\t\d+[^]*^Seccomp:\t2/m);
  await work(page, debian.run('cat /proc/[0-9]*/comm || true').includes('chrome-sandbox'));
  debian.run('kill "$(cat app.pid)"', 'alice');
  await ended;
}

test("it plays a failover in the sandbox, and the user's lab outlives an upgrade and the removal", async ({
  debian,
}) => {
  debian.prepare(`apt-get update; ${install(deb)}; useradd --create-home alice`);
  await debian.boot('shared');
  const asAlice = (script: string): string => debian.run(`${ports}; ${script}`, 'alice');
  const clusterId = (): string => JSON.parse(asAlice('kapacitor-lab status --json')).clusterId;
  const missing =
    "find /usr/lib/kapacitor-lab -name kapacitor-lab -size +1M -o -name '*.node' | xargs ldd | grep 'not found'";
  expect(debian.run(`command -v node || ${missing} || true`)).toBe('');

  let first = '';
  await withWindow(debian, '', async (page) => {
    await new FirstStart(page).startLab();
    asAlice('kapacitor-lab scenario failover');
    first = clusterId();
  });
  expect(first).toMatch(/^[\da-f-]{36}$/);

  debian.run(`${nextVersionOf(deb)}; ${install('/root/next.deb')}`);
  // This is the sandbox of systems on which users may not create namespaces.
  await withWindow(debian, '--disable-namespace-sandbox', async (_page, hasHelper) => {
    expect(hasHelper).toBe(true);
    asAlice('kapacitor-lab up --detach --ui none --dir "$(cat .kapacitor-lab/last-lab)"');
    expect(clusterId()).toBe(first);
    asAlice('kapacitor-lab down');
  });

  const labs = 'find .kapacitor-lab -type f | sort | xargs md5sum';
  const before = asAlice(labs);
  expect(before).toContain('plan.json');
  debian.run('apt-get purge -y kapacitor-lab');
  expect(debian.run('find /usr /etc -name "kapacitor*"')).toBe('');
  expect(asAlice(labs)).toBe(before);
});
