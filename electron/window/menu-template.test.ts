import type { MenuItemConstructorOptions } from 'electron';
import { expect, test } from 'vitest';
import type { DesktopAction } from '../contract/desktop.ts';
import { menuTemplate, type MenuFacts, type MenuHandlers } from './menu-template.ts';

const action = (id: string, title = id, isChosen = false): DesktopAction => ({ id, title, keys: null, isChosen });

const actions = [
  action('heal'),
  action('folder.open'),
  action('crash.kapacitor-1'),
  action('hot.web-03'),
  action('scenario.split', 'Split & heal'),
  action('theme.dark', 'Theme: dark', true),
];

const calls: string[] = [];
const on: MenuHandlers = {
  run: (id) => calls.push(`run ${id}`),
  openFolder: (dir) => calls.push(`open ${dir}`),
  clearRecentFolders: () => calls.push('clear'),
  runInBackground: (isOn) => calls.push(`background ${isOn}`),
  installCommandLines: () => calls.push('install'),
  removeCommandLines: () => calls.push('remove'),
};

function template(part: Partial<MenuFacts> = {}): readonly MenuItemConstructorOptions[] {
  return menuTemplate(
    { isMac: false, actions, recentFolders: [], runsInBackground: false, hasCommandLines: false, ...part },
    on,
  );
}

const below = ({ submenu }: MenuItemConstructorOptions): readonly MenuItemConstructorOptions[] =>
  Array.isArray(submenu) ? submenu : [];

const labels = (items: readonly MenuItemConstructorOptions[]): string[] =>
  items.map((item) => item.label ?? item.role ?? '-');

function find(items: readonly MenuItemConstructorOptions[], label: string): MenuItemConstructorOptions | undefined {
  for (const item of items) {
    const found = item.label === label ? item : find(below(item), label);
    if (found !== undefined) return found;
  }
  return undefined;
}

test('entries keep their places whatever the page offers, and are disabled if it cannot run them', () => {
  const outline = (part: Partial<MenuFacts>): string[][] => template(part).map((menu) => labels(below(menu)));
  expect(outline({})).toEqual(outline({ actions: [] }));
  expect(labels(below(find(template(), '&Lab') ?? {})).join()).toBe(
    'Start Lab,Stop Lab…,-,Add Member,-,Undo Last Fault,Heal All Faults,-,Play Scenario,Chaos Test',
  );
  expect(['Heal All Faults', 'Start Lab'].map((label) => find(template(), label)?.enabled)).toEqual([true, false]);
  expect(['Dark', 'Light'].map((label) => find(template(), label)?.checked)).toEqual([true, false]);
});

test('Ctrl W belongs to the tab, not to the window', () => {
  for (const isMac of [true, false]) {
    const keys = ['Close Tab', 'Close Window'].map((label) => find(template({ isMac }), label)?.accelerator);
    expect(keys).toEqual(['CommandOrControl+W', 'CommandOrControl+Shift+W']);
  }
});

test("on macOS, the app's own entries are in its own menu", () => {
  const menu = template({ isMac: true });
  expect(labels(menu)).toEqual(['Kapacitor Lab', 'File', 'Edit', 'View', 'Go', 'Lab', 'windowMenu', 'Help']);
  expect(labels(below(menu[0] ?? {}))).toContain('Add Command-Line Tools to PATH');
});

test('each entry does what it says, and an & in a name marks no access key', () => {
  const click = (label: string, part: Partial<MenuFacts> = {}): void =>
    find(template(part), label)?.click?.({ checked: true } as never, undefined, {});
  click('Split && heal');
  click('/srv/R&&D', { recentFolders: ['/srv/R&D'] });
  click('Clear Recent Folders');
  click('Keep Labs Running When the Window Is Closed');
  click('Add Command-Line Tools to PATH');
  click('Remove Command-Line Tools from PATH', { hasCommandLines: true });
  expect(calls).toEqual(['run scenario.split', 'open /srv/R&D', 'clear', 'background true', 'install', 'remove']);
});
