/**
 * Starts the built `dist/electron/main.cjs` with a fake `electron` module (the stand-in), and gives the test its page.
 */
import { type ChildProcess, spawn } from 'node:child_process';
import { existsSync, mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { build } from 'esbuild';
import { chromium, type Browser, type Page } from 'playwright';
import { freePorts } from '../../member/shell/testing/free-ports.ts';
import type { Bounds, FromStandIn, ToStandIn } from './protocol.ts';

const root = fileURLToPath(new URL('../..', import.meta.url));

export interface StandInApp {
  readonly page: Page;
  readonly process: ChildProcess;
  /**
   * The next four lists record what was blocked or unexpected: requests to other origins (`refused`), links opened
   * externally, error dialogs, and calls to Electron functions that the stand-in doesn't implement (`unmodelled`).
   */
  readonly refused: readonly string[];
  readonly external: readonly string[];
  readonly dialogs: readonly string[];
  readonly unmodelled: readonly string[];
  readonly messages: readonly string[];
  readonly notifications: readonly string[];
  /** The initial position and size of each window. */
  readonly windows: readonly Bounds[];
  /** The entries in the application menu and in the tray menu. Each is null if that menu doesn't exist. */
  readonly shown: { readonly menu: readonly string[] | null; readonly tray: readonly string[] | null };
  /** The page in the most recently opened window. */
  newestPage(): Page;
  order(message: ToStandIn): void;
  /** Resolves with the exit code when the app exits. */
  readonly ended: Promise<number | null>;
}

export interface StandInOptions {
  readonly environment: Readonly<Record<string, string>>;
  readonly main?: string;
  /** Arguments that the user has added to the command line. */
  readonly words?: readonly string[];
}

/**
 * Returns the path to Chromium, or null if it is not installed. The suite is then skipped and prints install
 * instructions.
 */
export function chromiumPath(): string | null {
  const candidates = [
    process.env['CHROMIUM'],
    '/usr/bin/chromium',
    '/usr/bin/chromium-browser',
    '/usr/bin/google-chrome',
    chromium.executablePath(),
  ];
  return candidates.find((file) => file !== undefined && file !== '' && existsSync(file)) ?? null;
}

export async function launchStandIn(options: StandInOptions): Promise<StandInApp> {
  const [hook, [port]] = await Promise.all([bundledHook(), freePorts(1)]);
  const main = options.main ?? join(root, 'dist/electron/main.cjs');
  const child = spawn(process.execPath, ['--require', hook, main, ...(options.words ?? [])], {
    cwd: root,
    env: {
      ...process.env,
      ...options.environment,
      STAND_IN_CHROMIUM: chromiumPath() ?? '',
      STAND_IN_PORT: String(port),
    },
    stdio: ['ignore', 'inherit', 'inherit', 'ipc'],
  });
  const heard = {
    refused: [] as string[],
    external: [] as string[],
    dialogs: [] as string[],
    unmodelled: [] as string[],
    messages: [] as string[],
    notifications: [] as string[],
    windows: [] as Bounds[],
    shown: { menu: null, tray: null } as { [which in 'menu' | 'tray']: readonly string[] | null },
  };
  const ended = new Promise<number | null>((resolve) => child.on('exit', resolve));
  const endpoint = await new Promise<string>((resolve, reject) => {
    let address = '';
    child.on('message', (message: FromStandIn) => {
      if (message.kind === 'browser') address = message.endpoint;
      if (message.kind === 'window') {
        heard.windows.push(message.bounds);
        resolve(address);
      }
      if (message.kind === 'menu' || message.kind === 'tray') heard.shown[message.kind] = message.entries;
      if (message.kind === 'message') heard.messages.push(message.text);
      if (message.kind === 'notification') heard.notifications.push(`${message.title}\n${message.body}`);
      if (message.kind === 'refused') heard.refused.push(message.url);
      if (message.kind === 'external') heard.external.push(message.url);
      if (message.kind === 'unmodelled') heard.unmodelled.push(message.name);
      if (message.kind === 'dialog') heard.dialogs.push(`${message.title}: ${message.content}`);
    });
    child.on('exit', (code) =>
      reject(
        new Error(`the app ended with status ${code} before it had a window; dialogs: ${heard.dialogs.join('; ')}`),
      ),
    );
  });
  const browser = await chromium.connectOverCDP(endpoint);
  return {
    ...heard,
    page: newestPage(browser),
    newestPage: () => newestPage(browser),
    process: child,
    order: (message) => void child.send(message),
    ended,
  };
}

function newestPage(browser: Browser): Page {
  const page = browser
    .contexts()
    .flatMap((context) => context.pages())
    .findLast((one) => one.url().startsWith('http://app.lab.localhost/'));
  if (page === undefined) throw new Error('the stand-in shows no page of the app');
  return page;
}

async function bundledHook(): Promise<string> {
  const outfile = join(mkdtempSync(join(tmpdir(), 'stand-in-')), 'hook.cjs');
  await build({
    absWorkingDir: root,
    entryPoints: ['e2e/stand-in/hook.ts'],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    target: 'node20',
    // Playwright is not bundled. It is loaded from the repository by absolute path, so the bundle works in any folder.
    plugins: [
      {
        name: 'playwright',
        setup: (plan) =>
          plan.onResolve({ filter: /^playwright$/ }, () => ({
            path: join(root, 'node_modules/playwright/index.js'),
            external: true,
          })),
      },
    ],
    logLevel: 'warning',
  });
  return outfile;
}
