/**
 * The labs' data and the watchdog's heartbeat run in the main process, so no dialog may block it. Electron's error box
 * always would, and on macOS so would any message without a window.
 */
import { type BrowserWindow, dialog } from 'electron';

export interface Message {
  readonly type: 'info' | 'warning' | 'error';
  readonly message: string;
  readonly detail?: string;
}

/** Resolves when the user has closed the message. */
export async function showMessage(window: BrowserWindow, message: Message): Promise<void> {
  await dialog.showMessageBox(window, { title: 'Kapacitor Lab', ...message });
}
