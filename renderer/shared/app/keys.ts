import type { KeyboardEvent } from 'react';

/** The keyboard shortcuts, as shown in the shortcut table and in hints. */
export const isMac = typeof navigator !== 'undefined' && /mac/i.test(navigator.userAgent);

/** Formats a shortcut such as `Ctrl Z` for the current operating system. */
export function keyText(keys: string): string {
  return isMac ? keys.replaceAll('Ctrl', '⌘').replaceAll('Alt', '⌥') : keys;
}

/** Whether the system's key for shortcuts is down. On a Mac that is only ⌘, because text fields need Ctrl there. */
export function hasMod(event: Pick<KeyboardEvent, 'ctrlKey' | 'metaKey'>): boolean {
  return isMac ? event.metaKey : event.ctrlKey;
}

export interface KeyLine {
  readonly keys: string;
  readonly does: string;
}

export const keyTable: readonly KeyLine[] = [
  { keys: 'Ctrl K', does: 'command palette, also in a terminal (or Ctrl Shift P)' },
  { keys: 'F1', does: 'the manual' },
  { keys: 'Ctrl 1 … 7', does: 'go to a screen, in sidebar order' },
  { keys: 'Ctrl O', does: 'open a film, a lab profile or a scenario' },
  { keys: 'Ctrl Tab', does: 'next lab (in the desktop window)' },
  { keys: 'Ctrl W', does: 'close the tab; its lab keeps running (in the desktop window)' },
  { keys: 'Ctrl Shift C, Ctrl Shift V', does: 'copy and paste in a terminal' },
  { keys: 'Alt Enter', does: 'in a terminal: take the dock’s whole width, or give it back' },
  { keys: 'Ctrl J', does: 'open or close the dock' },
  { keys: 'Ctrl I', does: 'open or close the inspector' },
  { keys: 'Ctrl Alt 1 … 9', does: 'open the terminal of that member' },
  { keys: 'Ctrl Z', does: 'undo the last fault' },
  { keys: 'Ctrl Shift H', does: 'heal all faults' },
  { keys: 'F6, Shift F6', does: 'next or previous part of the window' },
  { keys: 'Alt Left, Alt Right', does: 'previous or next screen, except in a text field' },
  { keys: 'arrows on the map', does: 'go to the nearest member or link' },
  { keys: 'Enter, F, Esc', does: 'on the map: open Details, go to the fault switches, deselect' },
  { keys: 'arrows on a switch', does: 'Up and Down choose the fault, Left and Right its target' },
  { keys: 'Space, Enter, Ctrl C', does: 'on a switch: flip it, edit its value, copy its command' },
  { keys: 'X, Z, P, D, A, B', does: 'in Faults: crash, freeze, stop, no data, clock ahead, clock behind' },
  { keys: 'C, S, L, I, R, H', does: 'in Faults: cut, delay, loss, partition the member off, restart it, heal' },
  { keys: 'Ctrl S', does: 'save the script that is being edited' },
  { keys: 'Ctrl Shift O', does: 'open a folder of scripts' },
  { keys: 'Ctrl .', does: 'apply the fix for the nearest warning' },
  { keys: 'Ctrl Shift F', does: 'format the script' },
  { keys: 'Esc, then Tab', does: 'leave an editor, where Tab indents' },
  { keys: 'Left, Right, Space', does: 'on the playhead: previous or next observation, play or pause' },
  { keys: 'Page Down, Page Up', does: 'on the playhead: one minute back or forward' },
  { keys: 'Home, End, Esc', does: 'in the past: start of the journal, back to live' },
  { keys: 'Up, Down, Enter', does: 'in the logs: choose a line, show its moment' },
  { keys: 'A, S, Del, Space', does: 'in Firing: acknowledge, silence, clear, select several' },
  { keys: 'N', does: 'in Firing and Silences: new silence' },
  { keys: 'Ctrl F', does: 'filter this screen' },
  { keys: 'F11, Ctrl Shift E', does: 'presenter mode' },
  { keys: 'Right, Left', does: 'while presenting: next or previous step' },
  { keys: '?', does: 'show this table' },
];

/** True in fields, editors and terminals, where letters are text and not shortcuts. */
export function isTyping(target: EventTarget | null): boolean {
  return (
    target instanceof HTMLElement &&
    target.closest('input, textarea, select, [contenteditable="true"], .xterm') !== null
  );
}

export function isInTerminal(target: EventTarget | null): boolean {
  return target instanceof HTMLElement && target.closest('.xterm') !== null;
}

export function isOnSwitch(target: EventTarget | null): boolean {
  return target instanceof Element && target.matches('[role="switch"]');
}
