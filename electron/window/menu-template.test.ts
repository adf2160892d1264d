import type { MenuItemConstructorOptions } from 'electron';
import { expect, test } from 'vitest';
import type { DesktopAction } from '../contract/desktop.ts';
import { menuTemplate, type MenuFacts, type MenuHandlers } from './menu-template.ts';

const action = (group: string, title: string, keys: string | null = null): DesktopAction => ({
  id: title,
  group,
  title,
  keys,
});

const actions = [
  action('Lab', 'Undo last fault', 'Ctrl Z'),
  action('Lab', 'Heal all faults', 'Ctrl Shift H'),
  action('Faults', 'Crash kapacitor-1'),
  action('Screens', 'Alerts', 'Ctrl 2'),
  action('Settings', 'Theme: dark'),
  action('Labs', 'New lab'),
  action('Help', 'Manual', 'F1'),
  action('Topics', 'cpu & disk'),
];

const calls: string[] = [];
const on: MenuHandlers = {
  run: (id) => calls.push(`run ${id}`),
  runInBackground: (isOn) => calls.push(`background ${isOn}`),
  installCommandLines: () => calls.push('install'),
  removeCommandLines: () => calls.push('remove'),
};

function template(part: Partial<MenuFacts> = {}): readonly MenuItemConstructorOptions[] {
  return menuTemplate({ isMac: false, actions, runsInBackground: false, hasCommandLines: false, ...part }, on);
}

const below = ({ submenu }: MenuItemConstructorOptions): readonly MenuItemConstructorOptions[] =>
  Array.isArray(submenu) ? submenu : [];

/** The menu as indented text. */
function outline(items: readonly MenuItemConstructorOptions[], indent = ''): string[] {
  return items.flatMap((item) => [
    `${indent}${item.label ?? item.role ?? '-'}${item.accelerator === undefined ? '' : ` (${item.accelerator})`}`,
    ...outline(below(item), `${indent}  `),
  ]);
}

function find(items: readonly MenuItemConstructorOptions[], label: string): MenuItemConstructorOptions | undefined {
  for (const item of items) {
    const found = item.label === label ? item : find(below(item), label);
    if (found !== undefined) return found;
  }
  return undefined;
}

test("shows the page's actions with their keyboard shortcuts", () => {
  expect(outline(template())).toEqual([
    'File',
    '  New lab',
    '  -',
    '  Keep labs running when the window is closed',
    '  Add command-line tools to PATH',
    '  -',
    '  quit',
    'editMenu',
    'Lab',
    '  Undo last fault',
    '  Heal all faults (CommandOrControl+Shift+H)',
    '  Faults',
    '    Crash kapacitor-1',
    'View',
    '  Alerts (CommandOrControl+2)',
    '  Settings',
    '    Theme: dark',
    'windowMenu',
    'Help',
    '  Manual (F1)',
    '  about',
  ]);
});

test("on macOS, the app's own entries are in its own menu", () => {
  const menu = template({ isMac: true, actions: [] });
  expect(menu.map(({ label, role }) => label ?? role)).toEqual(['Kapacitor Lab', 'File', 'editMenu', 'windowMenu']);
  expect(outline(menu.slice(0, 1))).toContain('  Add command-line tools to PATH');
});

test('on macOS, the Help menu has the manual too', () => {
  expect(outline(template({ isMac: true })).slice(-2)).toEqual(['Help', '  Manual (F1)']);
});

test('each entry does what it says', () => {
  const click = (label: string, part: Partial<MenuFacts> = {}): void =>
    find(template(part), label)?.click?.({ checked: true } as never, undefined, {});
  click('Crash kapacitor-1');
  click('Keep labs running when the window is closed');
  click('Add command-line tools to PATH');
  click('Remove command-line tools from PATH', { hasCommandLines: true });
  expect(calls.splice(0)).toEqual(['run Crash kapacitor-1', 'background true', 'install', 'remove']);
});

test('a menu that is too long for a screen ends with the command palette', () => {
  const many = Array.from({ length: 45 }, (_, index) => action('Faults', `Crash ${index}`));
  const faults = below(find(template({ actions: many }), 'Faults') ?? {});
  expect(faults).toHaveLength(41);
  expect(faults.at(-1)?.label).toBe('5 more in the command palette');
});

test('an & in a name is shown literally, not treated as an access key marker', () => {
  expect(find(template({ actions: [action('Labs', 'Open R&D')] }), 'Open R&&D')).toBeDefined();
});
