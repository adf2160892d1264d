/**
 * Desktop-only features: the application menu, the system's dialogs, full screen, and navigation from links and
 * notifications. The preload script provides `Desktop` as `window.desktop`, which is not available in a browser.
 */
import { z } from 'zod';
import type { Result } from '../../member/base/errors/result.ts';
import type { Place } from './app-link.ts';

/** Something that the page can do now. The menu decides by the ID whether and where to show it. */
const desktopAction = z.object({
  id: z.string().max(512),
  title: z.string().max(512),
  /** For example `Ctrl Shift H`. Null if the action has no keyboard shortcut. */
  keys: z.string().max(32).nullable(),
  /** Whether this is the chosen one of several, such as the current theme. */
  isChosen: z.boolean(),
});

const desktopActions = z.array(desktopAction).max(2_000);

export type DesktopAction = z.infer<typeof desktopAction>;

/** Null if the text is not a list of actions. Only a page that has been tampered with would send such text. */
export function readActions(text: unknown): readonly DesktopAction[] | null {
  try {
    return desktopActions.parse(JSON.parse(String(text)));
  } catch {
    return null;
  }
}

/** What the user chose in a terminal's context menu. The menu pastes by itself. */
export type TerminalChoice = 'copy' | 'select-all' | 'clear';

export interface Desktop {
  /** Sets which entries of the application menu are enabled. When the user picks one, `run` gets its ID. */
  showActions(actions: readonly DesktopAction[], run: (id: string) => void): void;
  /** Calls `open` whenever the user picks one of the recent folders. */
  onRecentFolder(open: (dir: string) => void): void;
  addRecentFolder(dir: string): void;
  /** Shows the system's folder picker. Null if the user cancels. */
  chooseFolder(title: string): Promise<string | null>;
  /** Asks where to save the file, and writes it. The value is its path, or null if the user cancels. */
  saveFile(name: string, content: Uint8Array): Promise<Result<string | null, string>>;
  /** Says how many drafts would be lost with the page. If there are any, the window asks before it closes. */
  setUnsaved(count: number): void;
  /** Unlike a page's own full screen, the window's does not end with Escape. */
  setFullScreen(isOn: boolean): void;
  /** Opens the application menu at the pointer. The dark theme has no menu bar on Linux. */
  showMenu(): Promise<void>;
  showTerminalMenu(hasSelection: boolean): Promise<TerminalChoice | null>;
  /**
   * Calls `open` with the destination whenever the user follows a link to the app or clicks a notification. If that
   * happened before `onOpen` was called, `open` is called right away.
   */
  onOpen(open: (place: Place) => void): void;
}

declare global {
  interface Window {
    readonly desktop?: Desktop;
  }
}
