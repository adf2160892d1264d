/**
 * The messages that the test and the stand-in (the fake `electron` module in the app's process) exchange over Node's
 * IPC channel.
 */

export type FromStandIn =
  /** Chromium is listening. The test connects to it to inspect the pages. */
  | { readonly kind: 'browser'; readonly endpoint: string }
  | { readonly kind: 'window'; readonly id: number; readonly bounds: Bounds }
  /** The app showed an error dialog. No test should cause one by accident. */
  | { readonly kind: 'dialog'; readonly title: string; readonly content: string }
  /** The app showed a message box. The stand-in dismisses it immediately. */
  | { readonly kind: 'message'; readonly text: string }
  /** The entries of the application menu or of the tray icon, such as `Lab/Stop lab`. Null if there is no icon. */
  | { readonly kind: 'menu' | 'tray'; readonly entries: readonly string[] | null }
  | { readonly kind: 'notification'; readonly title: string; readonly body: string }
  /** A request to another origin, which was blocked. */
  | { readonly kind: 'refused'; readonly url: string }
  | { readonly kind: 'external'; readonly url: string }
  /** The app used something that the stand-in doesn't implement. */
  | { readonly kind: 'unmodelled'; readonly name: string };

/** A window's size and position. If `x` and `y` are omitted, the system chooses the position. */
export interface Bounds {
  readonly x?: number;
  readonly y?: number;
  readonly width: number;
  readonly height: number;
}

export type ToStandIn =
  /** The user closes the most recently opened window. */
  | { readonly kind: 'close-window' }
  /** The user moves the most recently opened window. */
  | { readonly kind: 'move-window'; readonly bounds: Bounds }
  /** The user chooses an entry from the application menu or the tray icon's menu. */
  | { readonly kind: 'menu' | 'tray'; readonly entry: string }
  /** The user clicks the latest notification. */
  | { readonly kind: 'click-notification' }
  /** The user starts the app a second time, with this command line. */
  | { readonly kind: 'second-instance'; readonly words: readonly string[] }
  | { readonly kind: 'quit' };
