/**
 * Launches the desktop app; `npm start` runs this script after the build. If the desktop app can't start, the script
 * runs the app in a browser and prints a one-line reason. `--browser` always uses the browser. `--no-open` only prints
 * the link.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { err } from '../member/base/result.ts';
import { electronBinary } from './start/electron-binary.ts';

const here = fileURLToPath(import.meta.url);
const root = join(dirname(here), '../..');
const words = process.argv.slice(2).filter((word) => word !== '--browser');
/**
 * If Electron crashes within this time after launch, we assume that it never opened a window, for example because its
 * sandbox can't start on this system.
 */
const earlyMs = 10_000;
const crashes: readonly (NodeJS.Signals | null)[] = ['SIGTRAP', 'SIGABRT', 'SIGILL', 'SIGSEGV'];
let host: ChildProcess | null = null;

function hasDisplay(): boolean {
  if (process.platform !== 'linux') return true;
  return [process.env['DISPLAY'], process.env['WAYLAND_DISPLAY']].some(
    (display) => display !== undefined && display !== '',
  );
}

/**
 * Runs a host in this terminal. When the host exits, `takesOver` is called. If it starts a fallback host and returns
 * true, this process keeps running. Otherwise this process exits too.
 */
function run(
  program: string,
  script: string,
  channel: 'ipc' | 'ignore',
  takesOver: (signal: NodeJS.Signals | null) => boolean,
): void {
  host = spawn(program, [script, ...words], { stdio: ['inherit', 'inherit', 'inherit', channel] });
  host.on('error', (error) => {
    process.stderr.write(`${program} did not start: ${error.message}\n`);
    process.exit(1);
  });
  host.on('exit', (code, signal) => {
    if (!takesOver(signal)) process.exit(code ?? 128);
  });
}

function runBrowserHost(reason: string | null): void {
  if (reason !== null) process.stdout.write(`The app runs in your browser, because ${reason}.\n`);
  // The IPC channel carries no messages. It closes when this process is killed, which makes the browser host exit.
  run(process.execPath, join(root, 'dist/lab/browser.js'), 'ipc', () => false);
}

function runElectron(binary: string): void {
  const startedMs = performance.now();
  run(binary, root, 'ignore', (signal) => {
    const isCrash = crashes.includes(signal) && performance.now() - startedMs < earlyMs;
    if (isCrash) runBrowserHost(`Electron cannot open a window here (it ended with ${signal})`);
    return isCrash;
  });
}

async function main(): Promise<void> {
  const isBrowserWanted = process.argv.includes('--browser');
  const electron = isBrowserWanted
    ? null
    : hasDisplay()
      ? await electronBinary(here, process.stdout)
      : err('there is no display');
  // From here on, this process does not exit before the host does. The host receives Ctrl-C directly from the terminal.
  // Signals sent only to this process are forwarded to the host.
  for (const signal of ['SIGTERM', 'SIGHUP'] as const) process.on(signal, () => host?.kill(signal));
  process.on('SIGINT', () => undefined);
  if (electron?.ok === true) runElectron(electron.value);
  else runBrowserHost(electron === null ? null : electron.error);
}

void main();
