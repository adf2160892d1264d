/**
 * The app's window, and a second one for the speaker's notes. Both are sandboxed and isolated, and can't open other
 * pages.
 */
import {
  BrowserWindow,
  nativeTheme,
  screen,
  shell,
  type BrowserWindowConstructorOptions,
  type Session,
} from 'electron';
import { errorText } from '../../member/base/errors/error-text.ts';
import { pageUrl } from './app-scheme.ts';
import { showTextMenu } from './context-menu.ts';
import { isLabPage, onCallWindowOf } from './on-call-window.ts';
import { openingBounds, smallestWindow, type Placement } from './window-placement.ts';

const notesUrl = `${pageUrl}?notes=`;

export function openMainWindow(preload: string, placement: Placement | null): BrowserWindow {
  const workAreas = [screen.getPrimaryDisplay(), ...screen.getAllDisplays()].map(({ workArea }) => workArea);
  const { width: minWidth, height: minHeight } = smallestWindow;
  const window = openWindow(preload, pageUrl, { ...openingBounds(placement, workAreas), minWidth, minHeight });
  if (placement?.isMaximized === true) window.maximize();
  let notes: BrowserWindow | null = null;
  const showOnCall = onCallWindowOf(window);
  window.webContents.setWindowOpenHandler(({ url }) => {
    if (url.startsWith(notesUrl) && notes === null) {
      notes = openWindow(preload, url, { width: 900, height: 700 });
      // The menu's entries act on the main window.
      notes.removeMenu();
      notes.once('closed', () => (notes = null));
    } else if (url.startsWith(notesUrl)) notes?.focus();
    if (isLabPage(url)) showOnCall(url);
    // Open https links in the user's browser. Block every other attempt to open a window.
    if (url.startsWith('https://')) void shell.openExternal(url);
    return { action: 'deny' };
  });
  window.once('closed', () => notes?.close());
  return window;
}

export function placementOf(window: BrowserWindow): Placement {
  return { bounds: window.getNormalBounds(), isMaximized: window.isMaximized() };
}

/**
 * The spell checker asks Google for a dictionary as soon as the session exists, even if it is switched off a moment
 * later. So it also gets an address that leads nowhere. Call this before anything else uses the session.
 */
export function stopSpellChecker(session: Session): void {
  session.setSpellCheckerDictionaryDownloadURL(pageUrl);
  session.setSpellCheckerLanguages([]);
  session.setSpellCheckerEnabled(false);
}

type Options = Pick<BrowserWindowConstructorOptions, 'x' | 'y' | 'width' | 'height' | 'minWidth' | 'minHeight'>;

function openWindow(preload: string, url: string, options: Options): BrowserWindow {
  const window = new BrowserWindow({
    ...options,
    // The window does not wait for `ready-to-show`, which may never come on Wayland or with broken graphics drivers.
    show: true,
    backgroundColor: nativeTheme.shouldUseDarkColors ? '#0b0d11' : '#f1f2f5',
    title: 'Kapacitor Lab',
    webPreferences: { preload, sandbox: true, contextIsolation: true, nodeIntegration: false, webviewTag: false },
  });
  window.webContents.on('context-menu', (_event, clicked) => showTextMenu(window, clicked));
  window.webContents.setWindowOpenHandler(() => ({ action: 'deny' }));
  window.webContents.on('will-navigate', (event) => {
    if (!event.url.startsWith(pageUrl)) event.preventDefault();
  });
  // The page may only write to the clipboard. Electron grants every permission unless a handler denies it.
  const isAllowed = (permission: string): boolean => permission === 'clipboard-sanitized-write';
  const { session } = window.webContents;
  session.setPermissionRequestHandler((_page, permission, answer) => answer(isAllowed(permission)));
  session.setPermissionCheckHandler((_page, permission) => isAllowed(permission));
  window.loadURL(url).catch((error: unknown) => process.stderr.write(`The page did not load: ${errorText(error)}\n`));
  return window;
}
