/**
 * Composition root of the Electron host. It creates the `lab://` URL scheme, the window, the host, and the page's
 * connection to the host, in this order. All logic is in other modules.
 *
 * The window follows Electron's security checklist. This is what an attacker may try, and what stops it:
 *
 * - Run code in the page: it is sandboxed and isolated, without Node or web views. Only scripts from the app's own
 *   scheme run. See `desktop-app.spec.ts`.
 * - Navigate away, or open windows: refused. Only `https` links go to the browser. A lab's on-call page opens in a
 *   sandboxed window that has nothing of the app. See `desktop-app.spec.ts`.
 * - Send IPC from another frame, or get a permission: `wire-ipc.ts` checks the sender. Only copying text is permitted.
 * - Use `--inspect`, `file://` or changed files: fuses in `electron-builder.yml`. Two stay on: running as plain Node,
 *   for the members, and `NODE_OPTIONS`, without which Electron drops `NODE_EXTRA_CA_CERTS`.
 * - Write a file from the page: the user chooses its place in the system's dialog. See `desktop-keys.spec.ts`.
 * - Act through a `kapacitor-lab://` link: a link can only show something. See `app-link.test.ts`.
 * - Make the app replace a user's program: it changes only its own files, and follows no links. See
 *   `command-lines.test.ts`.
 */
import { EventEmitter, once } from 'node:events';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { app, BrowserWindow, Menu, powerMonitor } from 'electron';
import { errorText } from '../member/base/errors/error-text.ts';
import { linkAsked } from './contract/app-link.ts';
import { filmAsked } from './host/film-file.ts';
import type { PageHost } from './host/page-host.ts';
import { labHome } from './system/lab-home.ts';
import { findPrograms } from './system/programs.ts';
import { registerAppScheme, servePage } from './window/app-scheme.ts';
import { DesktopSettings } from './window/desktop-settings.ts';
import type { Desktop } from './window/desktop.ts';
import { openMainWindow, stopSpellChecker } from './window/main-window.ts';
import { showMessage } from './window/message-box.ts';
import { servePageRequests } from './window/page-services.ts';
import { withMacPackages } from './window/search-path.ts';
import { systemSecrets } from './window/system-secrets.ts';
import { serveWire } from './window/wire-ipc.ts';

const here = fileURLToPath(import.meta.url);
let running: { readonly host: PageHost; readonly settings: DesktopSettings; readonly desktop: Desktop } | null = null;
/**
 * A link that arrives before the app is ready is opened later. On macOS, a link that starts the app always arrives this
 * early.
 */
let earlyLink = linkAsked(process.argv);
let isClosing = false;

async function start(): Promise<void> {
  const programs = findPrograms(here);
  const onTrouble = (message: string): void => void process.stderr.write(`${message}\n`);
  const launch = new EventEmitter();
  servePage(programs.renderer, once(launch, 'listening'));
  const film = filmAsked(process.argv);
  const settings = await DesktopSettings.open(join(labHome(), 'desktop.json'), onTrouble);
  const preload = join(dirname(here), 'preload.cjs');
  const window = openMainWindow(preload, settings.value.placement);

  // These are most of the program. The page's process starts while they load.
  const { PageHost } = await import('./host/page-host.ts');
  const { Desktop } = await import('./window/desktop.ts');
  const opened = await PageHost.open({
    kind: 'electron',
    programs,
    newLink: () => null,
    secrets: systemSecrets(),
    onTrouble,
    film: film.ok ? film.value : null,
  });
  if (!opened.ok) return giveUp(opened.error);
  if (window.isDestroyed()) return end();

  const host = opened.value;
  serveWire(host);
  servePageRequests();
  running = { host, settings, desktop: new Desktop({ host, programs, settings, preload, window, end }) };
  launch.emit('listening');

  // Electron would turn a signal into `before-quit`, where the app asks a question that nobody is there to answer.
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const) process.on(signal, end);
  if (process.platform === 'darwin') powerMonitor.on('shutdown', end);
  powerMonitor.on('suspend', () => host.suspend());
  if (earlyLink !== null) show(earlyLink);
  if (!film.ok) tellError('The saved film cannot be opened', film.error);
}

async function giveUp(detail: string): Promise<void> {
  process.stderr.write(`Kapacitor Lab cannot start: ${detail}\n`);
  const window = BrowserWindow.getAllWindows()[0] ?? new BrowserWindow();
  await showMessage(window, { type: 'error', message: 'Kapacitor Lab cannot start', detail });
  app.exit(1);
}

const toldErrors = new Set<string>();

/** Without a listener, Electron shows its own error box, which blocks. An error that repeats is shown once. */
function onUncaught(error: Error): void {
  process.stderr.write(`${error.stack ?? errorText(error)}\n`);
  if (!toldErrors.has(errorText(error))) tellError('Something failed in Kapacitor Lab', errorText(error));
  toldErrors.add(errorText(error));
}

function tellError(message: string, detail: string): void {
  running?.desktop.tell({ type: 'error', message, detail });
}

/** Brings the window to the front, and opens the link if there is one. */
function show(link: string | null): void {
  if (running === null) earlyLink = link ?? earlyLink;
  else if (link === null) running.desktop.show();
  else running.desktop.openLink(link);
}

function end(): void {
  if (!isClosing) void close();
  isClosing = true;
}

/** The lab must stop before the app exits, so quitting waits until all members have exited. */
async function close(): Promise<void> {
  running?.desktop.rememberWindow();
  await running?.host.close();
  await running?.settings.written();
  app.exit(0);
}

process.on('uncaughtException', onUncaught);
registerAppScheme();
// Spares building Electron's default menu, which would show until the app has its own.
Menu.setApplicationMenu(null);
if (app.requestSingleInstanceLock()) {
  if (process.platform === 'darwin') process.env['PATH'] = withMacPackages(process.env['PATH'] ?? '');
  if (process.platform === 'win32') {
    // Windows shows no notifications without this ID. The installer's shortcut carries the `appId` from
    // electron-builder.yml. An app that was not installed is known by its program's path.
    app.setAppUserModelId(app.isPackaged ? 'dev.kapacitor-lab' : process.execPath);
    // The installer does not register the URL scheme.
    if (app.isPackaged) app.setAsDefaultProtocolClient('kapacitor-lab');
  }
  app.on('second-instance', (_event, words, folder) => {
    const film = filmAsked(words, { INIT_CWD: folder });
    if (!film.ok) tellError('The saved film cannot be opened', film.error);
    else if (film.value !== null) running?.host.showFilm(film.value);
    show(linkAsked(words));
  });
  app.on('open-url', (event, url) => {
    event.preventDefault();
    show(url);
  });
  app.on('session-created', stopSpellChecker);
  app.on('window-all-closed', () => running?.desktop.closed());
  app.on('before-quit', (event) => {
    event.preventDefault();
    if (running === null) end();
    else if (!isClosing) running.desktop.quit();
  });
  app.on('activate', () => show(null));
  void app
    .whenReady()
    .then(start)
    .catch((error: unknown) => giveUp(errorText(error)));
} else {
  app.exit(0);
}
