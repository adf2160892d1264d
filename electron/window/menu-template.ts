/**
 * Builds the application menu from the command palette actions that the page sends. It has no side effects: the
 * template is plain data, and the menu items' callbacks are passed in `on`.
 */
import type { MenuItemConstructorOptions } from 'electron';
import type { DesktopAction } from '../contract/desktop.ts';

export interface MenuFacts {
  readonly isMac: boolean;
  /** Empty while no page is open. */
  readonly actions: readonly DesktopAction[];
  readonly runsInBackground: boolean;
  /** True if the command-line programs are on the user's PATH. */
  readonly hasCommandLines: boolean;
}

export interface MenuHandlers {
  readonly run: (id: string) => void;
  readonly runInBackground: (isOn: boolean) => void;
  readonly installCommandLines: () => void;
  readonly removeCommandLines: () => void;
}

/**
 * Maps the command palette's groups of actions to menus. Those in `groups` appear directly in the menu, and each one in
 * `below` gets a submenu. Groups that depend on the selection or change every second appear only in the palette.
 */
const menus = [
  { label: 'Lab', groups: ['Lab'], below: ['Members', 'Faults', 'Scenarios'] },
  { label: 'View', groups: ['Screens'], below: ['Settings'] },
] as const;

/** The maximum number of entries that fit on a screen. The remaining actions appear only in the command palette. */
const longestMenu = 40;

/** The Edit menu already has these shortcuts, so no other entry shows them. */
const editKeys = ['Ctrl Z', 'Ctrl X', 'Ctrl C', 'Ctrl V', 'Ctrl A'];

export function menuTemplate(facts: MenuFacts, on: MenuHandlers): MenuItemConstructorOptions[] {
  const { isMac, actions } = facts;
  const own = ownEntries(facts, on);
  const open = entriesOf(actions, 'Labs', on);
  const help = [...entriesOf(actions, 'Help', on), ...(isMac ? [] : [{ role: 'about' as const }])];
  const separator: MenuItemConstructorOptions = { type: 'separator' };
  const first: MenuItemConstructorOptions[] = isMac
    ? [
        {
          label: 'Kapacitor Lab',
          submenu: [
            { role: 'about' },
            separator,
            ...own,
            separator,
            { role: 'services' },
            separator,
            { role: 'hide' },
            { role: 'hideOthers' },
            { role: 'unhide' },
            separator,
            { role: 'quit' },
          ],
        },
        { label: 'File', submenu: [...open, separator, { role: 'close' }] },
      ]
    : [{ label: 'File', submenu: [...open, separator, ...own, separator, { role: 'quit' }] }];
  return [
    ...first,
    { role: 'editMenu' },
    ...menus.flatMap(({ label, groups, below }) => {
      const inside = below.flatMap((group) => {
        const submenu = entriesOf(actions, group, on);
        return submenu.length === 0 ? [] : [{ label: group, submenu }];
      });
      const submenu = [...groups.flatMap((group) => entriesOf(actions, group, on)), ...inside];
      return submenu.length === 0 ? [] : [{ label, submenu }];
    }),
    { role: 'windowMenu' },
    ...(help.length === 0 ? [] : [{ label: 'Help', role: 'help' as const, submenu: help }]),
  ];
}

function ownEntries(facts: MenuFacts, on: MenuHandlers): MenuItemConstructorOptions[] {
  return [
    {
      label: 'Keep labs running when the window is closed',
      type: 'checkbox',
      checked: facts.runsInBackground,
      click: ({ checked }) => on.runInBackground(checked),
    },
    facts.hasCommandLines
      ? { label: 'Remove command-line tools from PATH', click: on.removeCommandLines }
      : { label: 'Add command-line tools to PATH', click: on.installCommandLines },
  ];
}

function entriesOf(actions: readonly DesktopAction[], group: string, on: MenuHandlers): MenuItemConstructorOptions[] {
  const all = actions.filter((action) => action.group === group);
  const entries = all.slice(0, longestMenu).map(({ id, title, keys }): MenuItemConstructorOptions => ({
    label: title.replaceAll('&', '&&'),
    ...(keys === null || editKeys.includes(keys) ? {} : { accelerator: acceleratorOf(keys) }),
    // The page handles its own shortcuts. On macOS, the menu gets only the keystrokes that the page ignored.
    registerAccelerator: false,
    click: () => on.run(id),
  }));
  const left = all.length - entries.length;
  return left === 0
    ? entries
    : [...entries, { label: `${left} more in the command palette`, click: () => on.run('palette') }];
}

/** On macOS, `Ctrl` maps to the Command key, as it does in the page. */
function acceleratorOf(keys: string): string {
  return keys.replace('Ctrl', 'CommandOrControl').replaceAll(' ', '+');
}
