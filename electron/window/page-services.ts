/** What the system does for a page: file dialogs, full screen, and the context menu of a terminal. */
import { randomUUID } from 'node:crypto';
import { rm, writeFile } from 'node:fs/promises';
import { basename, dirname, extname, join } from 'node:path';
import { app, BrowserWindow, dialog, ipcMain, Menu, powerSaveBlocker } from 'electron';
import { errorText } from '../../member/base/errors/error-text.ts';
import { err, ok, type Result } from '../../member/base/errors/result.ts';
import { rename } from '../system/rename.ts';
import { showTerminalMenu } from './context-menu.ts';
import { isOurPage } from './wire-ipc.ts';

export function servePageRequests(): void {
  answer('desktop:save', fileSaver());
  answer('desktop:terminal-menu', (window, hasSelection) => showTerminalMenu(window, hasSelection === true));
  answer('desktop:menu', async (window) => Menu.getApplicationMenu()?.popup({ window }));
  answer('desktop:choose-folder', folderChooser());
  // A window that the user had already put in full screen stays there.
  const filled = new WeakSet<BrowserWindow>();
  ipcMain.on('desktop:full-screen', (event, isOn: unknown) => {
    const window = isOurPage(event) ? BrowserWindow.fromWebContents(event.sender) : null;
    if (window === null) return;
    keepAwake(window, isOn === true);
    if (isOn === true && !window.isFullScreen()) filled.add(window);
    if (isOn === true || filled.delete(window)) window.setFullScreen(isOn === true);
  });
}

const awake = new WeakMap<BrowserWindow, () => void>();

/** Only the presenter mode fills the screen. Nobody touches the computer while the trainer talks. */
function keepAwake(window: BrowserWindow, isOn: boolean): void {
  awake.get(window)?.();
  if (!isOn) return;
  const blocker = powerSaveBlocker.start('prevent-display-sleep');
  const { webContents } = window;
  const stop = (): void => {
    awake.delete(window);
    powerSaveBlocker.stop(blocker);
    webContents.off('destroyed', stop).off('did-navigate', stop);
  };
  webContents.on('destroyed', stop).on('did-navigate', stop);
  awake.set(window, stop);
}

type Answerer = (window: BrowserWindow, ...values: unknown[]) => Promise<unknown>;

function answer(channel: string, answerer: Answerer): void {
  ipcMain.handle(channel, (event, ...values: unknown[]) => {
    const window = isOurPage(event) ? BrowserWindow.fromWebContents(event.sender) : null;
    if (window === null) throw new Error(`Only the app's own page may use ${channel}.`);
    return answerer(window, ...values);
  });
}

/** Each dialog starts beside the folder that was chosen before. Left to itself, Electron 43 would start in Downloads. */
function folderChooser(): Answerer {
  let defaultPath = app.getPath('home');
  return async (window, title): Promise<string | null> => {
    const { filePaths } = await dialog.showOpenDialog(window, {
      title: String(title),
      defaultPath,
      properties: ['openDirectory', 'createDirectory'],
    });
    const [folder = null] = filePaths;
    if (folder !== null) defaultPath = dirname(folder);
    return folder;
  };
}

/** Each dialog starts in the folder of the file that was saved before. */
function fileSaver(): Answerer {
  let folder: string | null = null;
  return async (window, wanted, content): Promise<Result<string | null, string>> => {
    if (!(content instanceof Uint8Array)) return err('The page sent no content.');
    const name = basename(String(wanted));
    const ending = extname(name).slice(1);
    const { canceled, filePath } = await dialog.showSaveDialog(window, {
      title: `Save ${name}`,
      defaultPath: join(folder ?? app.getPath('downloads'), name),
      filters: ending === '' ? [] : [{ name: `.${ending} files`, extensions: [ending] }],
      properties: ['createDirectory', 'showOverwriteConfirmation'],
    });
    if (canceled) return ok(null);
    folder = dirname(filePath);
    return writeUserFile(filePath, content);
  };
}

/**
 * A failed write leaves the older file as it was, and no part of the new one. Unlike a lab's own files, this one keeps
 * the usual permissions: it is meant to be shared, and a USB stick may refuse to change them.
 */
async function writeUserFile(file: string, content: Uint8Array): Promise<Result<string, string>> {
  const part = join(dirname(file), `.${randomUUID()}.part`);
  try {
    await writeFile(part, content);
    await rename(part, file);
    return ok(file);
  } catch (error) {
    // The first error says more than a failure to clean up.
    await rm(part, { force: true }).catch(() => undefined);
    return err(errorText(error).replace(part, () => file));
  }
}
