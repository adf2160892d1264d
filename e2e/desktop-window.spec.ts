/**
 * Tests `npm start` on a fresh machine, where the Electron package has not downloaded its binary yet. The launcher and
 * a copy of the package are in a temporary folder. All downloads come from a loopback mirror.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { createServer } from 'node:http';
import { connect, createServer as createTcpServer, type AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@playwright/test';
import { until } from '../member/io/testing/until.ts';
import { electronMirror, type ElectronMirror } from './fixtures/electron-mirror.ts';
import { root } from './fixtures/lab-process.ts';

const version = (
  JSON.parse(readFileSync(join(root, 'node_modules/electron/package.json'), 'utf8')) as { version: string }
).version;
const inBrowser = 'served to a browser';

let folder = '';
let mirror: ElectronMirror;

test.beforeEach(async () => {
  folder = mkdtempSync(join(tmpdir(), 'kapacitor-lab-start-'));
  mkdirSync(join(folder, 'dist/lab'), { recursive: true });
  for (const name of ['start.js', 'run-installer.js'])
    cpSync(join(root, 'dist/lab', name), join(folder, 'dist/lab', name));
  writeFileSync(join(folder, 'dist/package.json'), '{"type":"commonjs"}');
  writeFileSync(join(folder, 'dist/lab/browser.js'), `console.log('${inBrowser}')`);
  const modules = join(folder, 'node_modules');
  // The tests need an `electron` package that has not downloaded its binary yet. This machine may already have the
  // binary, so leave it out of the copy.
  cpSync(join(root, 'node_modules/electron'), join(modules, 'electron'), {
    recursive: true,
    filter: (path) => !/[\\/]electron[\\/](dist|path\.txt)$/.test(path),
  });
  for (const name of ['@electron', '@electron-internal'])
    symlinkSync(join(root, 'node_modules', name), join(modules, name));
  mirror = await electronMirror(version, '#!/bin/sh\necho "a desktop window for $1"\n');
});

test.afterEach(async () => {
  await mirror.close();
  rmSync(folder, { recursive: true, force: true });
});

interface Started {
  readonly process: ChildProcess;
  readonly output: () => string;
  readonly ended: Promise<string>;
}

function start(args: readonly string[] = [], display = ':0', network: NodeJS.ProcessEnv = {}): Started {
  const { ELECTRON_OVERRIDE_DIST_PATH: _, WAYLAND_DISPLAY: __, ...environment } = process.env;
  const child = spawn(process.execPath, [join(folder, 'dist/lab/start.js'), ...args], {
    env: {
      ...environment,
      DISPLAY: display,
      ELECTRON_MIRROR: mirror.url,
      electron_use_remote_checksums: '1',
      electron_config_cache: join(folder, 'cache'),
      // This computer's own proxy can't reach the mirror.
      no_proxy: '127.0.0.1',
      ...network,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', (text) => (output += text));
  return {
    process: child,
    output: () => output,
    ended: new Promise((resolve) => child.on('close', () => resolve(output))),
  };
}

const desktop = (): string => `a desktop window for ${folder}\n`;
/** The files in `node_modules` and in Electron's package. A failed download must not change them. */
const installed = (): string[] =>
  [folder, join(folder, 'node_modules'), join(folder, 'node_modules/electron')].flatMap((path) => readdirSync(path));

test('the first start downloads Electron and shows the size; the second start uses that download', async () => {
  expect(await start().ended).toBe(
    `Downloading Electron ${version} for the desktop window (3 MB, only this once)\n0 %\n25 %\n50 %\n75 %\n100 %\n${desktop()}`,
  );
  expect(await start().ended).toBe(desktop());
  expect(mirror.downloads()).toBe(1);
});

test("opens the window if Electron's unzipper can't load, and still checks the checksum", async () => {
  const unzippers = join(folder, 'node_modules/@electron-internal');
  rmSync(unzippers);
  cpSync(join(root, 'node_modules/@electron-internal'), unzippers, {
    recursive: true,
    filter: (path) => !path.endsWith('.node'),
  });

  mirror.setMood('lies about the checksum');
  expect(await start().ended).toContain('did not match');

  mirror.setMood('works');
  expect(await start().ended).toContain(desktop());
});

test('the download uses the proxy and the mirror that .npmrc names', async () => {
  const tunnels = new Set<string>();
  const proxy = createServer().on('connect', ({ url = '' }, socket) => {
    tunnels.add(url);
    const target = connect(Number(new URL(mirror.url).port), '127.0.0.1', () =>
      socket.write('HTTP/1.1 200 OK\r\n\r\n'),
    );
    for (const end of [socket, target]) end.on('error', () => undefined);
    socket.pipe(target).pipe(socket);
  });
  await once(proxy.listen(0, '127.0.0.1'), 'listening');
  const { port } = proxy.address() as AddressInfo;
  writeFileSync(
    join(folder, '.npmrc'),
    `https-proxy=http://127.0.0.1:${port}\nelectron_mirror=${mirror.url}\nnoproxy=localhost\n`,
  );
  const unset = { ELECTRON_MIRROR: undefined, npm_config_https_proxy: undefined, npm_config_noproxy: undefined };
  const output = await start([], ':0', unset).ended;
  proxy.close();
  expect(output).toContain(desktop());
  expect([...tunnels]).toEqual([new URL(mirror.url).host]);
});

test('downloads nothing without a display or with --browser', async () => {
  expect(await start([], '').ended).toBe(`The app runs in your browser, because there is no display.\n${inBrowser}\n`);
  expect(await start(['--browser']).ended).toBe(`${inBrowser}\n`);
  expect(mirror.downloads()).toBe(0);
});

test('waits for a mirror that answers late, and names --browser meanwhile', async () => {
  mirror.setMood('silent');
  const started = start();
  await until(() => started.output().includes('start with --browser'), 60_000, started.output);
  mirror.setMood('works');
  expect(await started.ended).toContain(desktop());
});

test('opens the browser after 5 s if no connection comes about', async () => {
  // Like a network that drops all packets, it never completes the handshake.
  const server = createTcpServer((socket) => socket.on('error', () => undefined).resume()).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const output = await start([], ':0', { ELECTRON_MIRROR: `https://127.0.0.1:${server.address().port}/` }).ended;
  server.close();

  expect(output).toContain('no connection within 5 s');
  expect(output).toContain(inBrowser);
});

for (const [mood, reason] of [
  ['breaks', 'other side closed'],
  ['lies about the checksum', 'did not match'],
] as const) {
  test(`a mirror that ${mood} opens the browser and leaves no files; the next start tries again`, async () => {
    const before = installed();
    mirror.setMood(mood);
    const output = await start().ended;
    expect(output).toContain(reason);
    expect(output.split('\n').slice(-3)).toEqual([
      expect.stringMatching(
        /^The app runs in your browser, because Electron could not be downloaded \(.+\); the next start tries again\.$/,
      ),
      inBrowser,
      '',
    ]);
    expect(installed().filter((name) => name !== 'cache')).toEqual(before);
    mirror.setMood('works');
    expect(await start().ended).toContain(desktop());
  });
}

test('a start that is killed half-way through the download leaves no files; the next start tries again', async () => {
  const before = installed();
  mirror.setMood('stops');
  const first = start();
  await until(() => first.output().includes('25 %'), 10_000, first.output);
  first.process.kill('SIGKILL');
  await until(
    () => installed().join() === before.join(),
    30_000,
    () => installed().join(),
  );
  mirror.setMood('works');
  expect(await start().ended).toContain(desktop());
});

test('if Electron cannot open a window, the app opens in the browser', async () => {
  expect(await start().ended).toContain(desktop());
  writeFileSync(join(folder, 'node_modules/electron/dist/electron'), '#!/bin/sh\nkill -TRAP $$\n');
  expect(await start().ended).toBe(
    `The app runs in your browser, because Electron cannot open a window here (it ended with SIGTRAP).\n${inBrowser}\n`,
  );
  expect(existsSync(join(folder, 'node_modules/electron/path.txt'))).toBe(true);
});
