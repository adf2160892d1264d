/** Shows the on-call page of a lab's member in a window of a phone's size. The page gets nothing of the app. */
import { BrowserWindow, nativeTheme } from 'electron';
import { errorText } from '../../member/base/errors/error-text.ts';
import { pagePath } from '../../member/base/alerts/page-link.ts';

/** Off Linux, such an address holds the lab's secret. In the system's browser, the process list would show it. */
export function isLabPage(url: string): boolean {
  const parsed = URL.canParse(url) ? new URL(url) : undefined;
  return parsed?.protocol === 'http:' && parsed.hostname === '127.0.0.1' && parsed.pathname.startsWith(pagePath);
}

/** Returns a function that shows an address. There is at most one such window, and it closes with `main`. */
export function onCallWindowOf(main: BrowserWindow): (url: string) => void {
  let window: BrowserWindow | null = null;
  main.once('closed', () => window?.close());
  return (url) => {
    window ??= openWindow().once('closed', () => (window = null));
    window.focus();
    window.loadURL(url).catch((error: unknown) => {
      // The error quotes the address.
      process.stderr.write(`The on-call page did not load: ${errorText(error).replaceAll(url, new URL(url).host)}\n`);
    });
  };
}

function openWindow(): BrowserWindow {
  const window = new BrowserWindow({
    width: 400,
    height: 780,
    backgroundColor: nativeTheme.shouldUseDarkColors ? '#0b0c0f' : '#f1f2f5',
    title: 'On call',
    webPreferences: { partition: 'on-call', sandbox: true, contextIsolation: true, nodeIntegration: false },
  });
  // The menu's entries act on the main window.
  window.removeMenu();
  const { webContents } = window;
  webContents.setWindowOpenHandler(() => ({ action: 'deny' }));
  const stay = (event: { readonly url: string; preventDefault(): void }): void => {
    if (!isLabPage(event.url)) event.preventDefault();
  };
  webContents.on('will-navigate', stay).on('will-redirect', stay);
  webContents.session.setPermissionRequestHandler((_page, _permission, answer) => answer(false));
  webContents.session.setPermissionCheckHandler(() => false);
  return window;
}
