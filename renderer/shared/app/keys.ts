import type { KeyboardEvent } from 'react';

/** The keyboard shortcuts, as shown in the shortcut table and in hints. */
export const isMac = typeof navigator !== 'undefined' && /mac/i.test(navigator.userAgent);

/** The shortcuts for which ⌘ in place of Ctrl is wrong, because macOS takes those keys or has its own. */
const macKeys = new Map([
  ['Ctrl Tab', '⌃ Tab'],
  ['Ctrl Space', '⌥ I'],
  ['Ctrl Shift C', '⌘ C'],
  ['Ctrl Shift V', '⌘ V'],
  ['Del', '⌫'],
]);

/** Formats a shortcut such as `Ctrl Z` for the current operating system. */
export function keyText(keys: string, onMac = isMac): string {
  return onMac ? (macKeys.get(keys) ?? keys.replaceAll('Ctrl', '⌘').replaceAll('Alt', '⌥')) : keys;
}

/** Whether the system's key for shortcuts is down. On a Mac that is only ⌘, because text fields need Ctrl there. */
export function hasMod(event: Pick<KeyboardEvent, 'ctrlKey' | 'metaKey'>): boolean {
  return isMac ? event.metaKey : event.ctrlKey;
}

interface KeyLine {
  /** The keys, or several alternatives. */
  readonly keys: readonly string[];
  readonly does: string;
}

export interface KeyGroup {
  /** Where these keys work. */
  readonly title: string;
  readonly lines: readonly KeyLine[];
}

export const keyGroups: readonly KeyGroup[] = [
  {
    title: 'Everywhere',
    lines: [
      { keys: ['Ctrl K', 'Ctrl Shift P'], does: 'command palette' },
      { keys: ['Ctrl 1 … 7'], does: 'go to a screen, in sidebar order' },
      { keys: ['Alt Left', 'Alt Right'], does: 'previous or next screen' },
      { keys: ['F6', 'Shift F6'], does: 'next or previous part of the window' },
      { keys: ['Ctrl F'], does: 'filter this screen' },
      { keys: ['Ctrl J'], does: 'open or close the dock' },
      { keys: ['Ctrl I'], does: 'open or close the inspector' },
      { keys: ['F1'], does: 'the manual' },
      { keys: ['?'], does: 'this list' },
    ],
  },
  {
    title: 'Tabs and files',
    lines: [
      { keys: ['Ctrl Tab'], does: 'next tab (desktop app)' },
      { keys: ['Ctrl W'], does: 'close the tab, but not its lab (desktop app)' },
      { keys: ['Ctrl O'], does: 'open a film, a lab profile or a scenario' },
      { keys: ['Ctrl Shift O'], does: 'open a folder of scripts' },
    ],
  },
  {
    title: 'On the map',
    lines: [
      { keys: ['Arrows'], does: 'nearest member or link' },
      { keys: ['Enter'], does: 'open Details' },
      { keys: ['F'], does: 'go to the fault switches' },
      { keys: ['Esc'], does: 'deselect' },
      { keys: ['Ctrl Z'], does: 'undo the last fault' },
      { keys: ['Ctrl Shift H'], does: 'heal all faults' },
    ],
  },
  {
    title: 'On a fault switch',
    lines: [
      { keys: ['Up', 'Down'], does: 'choose the fault' },
      { keys: ['Left', 'Right'], does: 'choose its target' },
      { keys: ['Space', 'Enter'], does: 'flip it, or edit its value' },
      { keys: ['Ctrl C'], does: 'copy its command' },
      { keys: ['X', 'Z', 'P'], does: 'crash, freeze, stop' },
      { keys: ['D', 'A', 'B'], does: 'no data, clock ahead, clock behind' },
      { keys: ['C', 'S', 'L'], does: 'cut, delay, loss' },
      { keys: ['I', 'R', 'H'], does: 'partition, restart, heal' },
    ],
  },
  {
    title: 'In Alerts',
    lines: [
      { keys: ['A', 'S', 'Del'], does: 'acknowledge, silence, clear' },
      { keys: ['Space'], does: 'select several' },
      { keys: ['N'], does: 'new silence' },
    ],
  },
  {
    title: 'In an editor',
    lines: [
      { keys: ['Ctrl S'], does: 'save the script' },
      { keys: ['Ctrl Shift F'], does: 'format the script' },
      { keys: ['Ctrl .'], does: 'fix the nearest warning' },
      { keys: ['Esc, then Tab'], does: 'leave the editor' },
    ],
  },
  {
    title: 'Terminals',
    lines: [
      { keys: ['Ctrl Alt 1 … 9'], does: 'open that member’s terminal' },
      { keys: ['Ctrl Shift C'], does: 'copy' },
      { keys: ['Ctrl Shift V'], does: 'paste' },
      { keys: ['Alt Enter'], does: 'take the whole width, or give it back' },
    ],
  },
  {
    title: 'On the playhead',
    lines: [
      { keys: ['Left', 'Right'], does: 'previous or next observation' },
      { keys: ['Space'], does: 'play or pause' },
      { keys: ['Page Down', 'Page Up'], does: 'a minute back or forward' },
      { keys: ['Home'], does: 'start of the journal' },
      { keys: ['End', 'Esc'], does: 'back to live' },
    ],
  },
  {
    title: 'In the logs',
    lines: [
      { keys: ['Up', 'Down'], does: 'choose a line' },
      { keys: ['Enter'], does: 'show its moment' },
    ],
  },
  {
    title: 'Presenting',
    lines: [
      { keys: isMac ? ['Ctrl Shift E'] : ['F11', 'Ctrl Shift E'], does: 'start or stop' },
      { keys: ['Right', 'Left'], does: 'next or previous step' },
    ],
  },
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
