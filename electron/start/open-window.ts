/**
 * Launches the desktop app. If that can't start, the app runs in a browser, and the reason is printed. `--browser`
 * always uses the browser. `--no-open` only prints the link.
 */
import { spawn } from 'node:child_process';
import { dirname, join } from 'node:path';
import { ownAppImage } from '../lab/processes/launchers.ts';
import { electronBinary } from './electron-binary.ts';
import { hasBlockedSandbox, startFailure, type Ending } from './start-failure.ts';

/** If Electron fails within this time after launch, we assume that it never opened a window. */
const earlyMs = 10_000;

/** `entry` is the running script, in `dist/lab`. Resolves with the exit code when the app has ended. */
export async function openWindow(entry: string, args: readonly string[]): Promise<number> {
  const words = args.filter((word) => word !== '--browser');
  const inBrowser = async (reason: string | null): Promise<number> => {
    if (reason !== null) process.stdout.write(`The app runs in your browser, because ${reason}.\n`);
    const script = join(dirname(entry), 'browser.js');
    // The IPC channel carries no messages. It closes when this process is killed, which makes the browser host exit.
    const ending = await run(process.execPath, [script, ...words], process.env, 'ipc');
    if (ending.error !== undefined) process.stderr.write(`${script} did not start: ${ending.error}\n`);
    return ending.code ?? 128;
  };
  if (args.includes('--browser')) return inBrowser(null);
  if (!hasDisplay()) return inBrowser('there is no display');

  // The desktop app's own command-line tools already run in Electron's binary.
  const electron =
    process.versions['electron'] === undefined
      ? await electronBinary(entry, process.stdout)
      : ({ ok: true, value: ownAppImage() ?? process.execPath } as const);
  if (!electron.ok) return inBrowser(electron.error);
  // Our launchers and some editors set this variable. With it, Electron would run as plain Node.
  const { ELECTRON_RUN_AS_NODE: _, ...environment } = process.env;
  const startedMs = performance.now();
  const ending = await run(electron.value, [join(dirname(entry), '../..'), ...words], environment, 'ignore');
  const isEarly = performance.now() - startedMs < earlyMs;
  const failure = isEarly ? startFailure(ending, electron.value, hasBlockedSandbox(electron.value)) : null;
  return failure === null ? (ending.code ?? 128) : inBrowser(failure);
}

function hasDisplay(): boolean {
  if (process.platform !== 'linux') return true;
  return [process.env['DISPLAY'], process.env['WAYLAND_DISPLAY']].some(
    (display) => display !== undefined && display !== '',
  );
}

/**
 * Runs a host in this terminal, and keeps this process alive until the host has ended. The host receives Ctrl C
 * directly from the terminal. Signals sent only to this process are forwarded, except on Windows, where sending a signal
 * would kill the host before it has stopped its labs.
 */
function run(
  program: string,
  words: readonly string[],
  env: NodeJS.ProcessEnv,
  channel: 'ipc' | 'ignore',
): Promise<Ending> {
  const host = spawn(program, words, { env, stdio: ['inherit', 'inherit', 'inherit', channel] });
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) {
    process.on(signal, () => {
      if (signal !== 'SIGINT' && process.platform !== 'win32') host.kill(signal);
    });
  }
  return new Promise((resolve) => {
    host.on('error', ({ message }) => resolve({ code: 1, signal: null, error: message }));
    host.on('exit', (code, signal) => resolve({ code, signal }));
  });
}
