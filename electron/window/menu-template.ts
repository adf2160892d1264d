/**
 * The application menu. Its entries have fixed places, and those that the page can't run now are disabled. Everything
 * else is in the command palette. The template is plain data, and the entries' callbacks are passed in `on`.
 */
import type { MenuItemConstructorOptions as Entry } from 'electron';
import type { DesktopAction } from '../contract/desktop.ts';

export interface MenuFacts {
  readonly isMac: boolean;
  /** Empty while no page is open. */
  readonly actions: readonly DesktopAction[];
  readonly recentFolders: readonly string[];
  readonly runsInBackground: boolean;
  /** True if the command-line programs are on the user's PATH. */
  readonly hasCommandLines: boolean;
}

export interface MenuHandlers {
  readonly run: (id: string) => void;
  readonly openFolder: (dir: string) => void;
  readonly clearRecentFolders: () => void;
  readonly runInBackground: (isOn: boolean) => void;
  readonly installCommandLines: () => void;
  readonly removeCommandLines: () => void;
}

/** Makes the entry for the page's action with this ID. `keys` is for shortcuts that stay visible while it is disabled. */
type Action = (id: string, label: string, keys?: string) => Entry;

export function menuTemplate(facts: MenuFacts, on: MenuHandlers): Entry[] {
  const { isMac, actions } = facts;
  const action: Action = (id, label, usualKeys) => {
    const offered = actions.find((each) => each.id === id);
    const keys = usualKeys ?? offered?.keys ?? null;
    return {
      label,
      enabled: offered !== undefined,
      // The Edit menu has Ctrl Z already. On macOS, `Ctrl` is the Command key, as it is in the page.
      ...(keys === null || keys === 'Ctrl Z'
        ? {}
        : { accelerator: keys.replace('Ctrl', 'CommandOrControl').replaceAll(' ', '+') }),
      // The page handles its own shortcuts. On macOS, the menu gets only the keystrokes that the page ignored.
      registerAccelerator: false,
      click: () => on.run(id),
    };
  };
  // Alt and the marked letter open a menu. macOS has no such keys.
  const menu = (label: string, submenu: Entry[]): Entry => ({ label: isMac ? label : `&${label}`, submenu });
  const help = grouped(
    [action('manual.start', 'Manual', 'F1'), action('manual.reference/nodes.md', 'TICKscript Nodes')],
    [action('keys', 'Keyboard Shortcuts'), action('go.troubleshooting', 'Troubleshooting')],
    isMac ? [] : [{ role: 'about' }],
  );
  return [
    ...(isMac ? [{ label: 'Kapacitor Lab', submenu: macMenu(preferences(facts, action, on)) }] : []),
    menu('File', fileMenu(facts, action, on)),
    { ...menu('Edit', editMenu), role: 'editMenu' },
    menu('View', viewMenu(facts, action)),
    menu('Go', goMenu(action)),
    menu('Lab', labMenu(facts, action)),
    ...(isMac ? [{ role: 'windowMenu' as const }] : []),
    { ...menu('Help', help), role: 'help' },
  ];
}

/** Puts a separator between the groups that have entries. */
function grouped(...groups: readonly (readonly Entry[])[]): Entry[] {
  return groups
    .filter((group) => group.length > 0)
    .flatMap((group, index) => (index === 0 ? group : [{ type: 'separator' }, ...group]));
}

/** A single & in a label would mark an access key. */
const literal = (text: string): string => text.replaceAll('&', '&&');

function macMenu(own: readonly Entry[]): Entry[] {
  return grouped(
    [{ role: 'about' }],
    own,
    [{ role: 'services' }],
    [{ role: 'hide' }, { role: 'hideOthers' }, { role: 'unhide' }],
    [{ role: 'quit' }],
  );
}

function preferences(facts: MenuFacts, action: Action, on: MenuHandlers): Entry[] {
  return [
    action('go.settings', 'Settings'),
    {
      label: 'Keep Labs Running When the Window Is Closed',
      type: 'checkbox',
      checked: facts.runsInBackground,
      click: ({ checked }) => on.runInBackground(checked),
    },
    facts.hasCommandLines
      ? { label: 'Remove Command-Line Tools from PATH', click: on.removeCommandLines }
      : { label: 'Add Command-Line Tools to PATH', click: on.installCommandLines },
  ];
}

function fileMenu(facts: MenuFacts, action: Action, on: MenuHandlers): Entry[] {
  const { isMac, recentFolders } = facts;
  const openFolder = action('folder.open', 'Open Folder…', 'Ctrl Shift O');
  const recent = grouped(
    recentFolders.map((dir) => ({
      label: literal(dir),
      enabled: openFolder.enabled === true,
      click: () => on.openFolder(dir),
    })),
    [{ label: 'Clear Recent Folders', enabled: recentFolders.length > 0, click: on.clearRecentFolders }],
  );
  return grouped(
    [action('labs.new', 'New Lab'), action('labs.connect', 'Connect to a Cluster…')],
    [action('labs.file', 'Open File…', 'Ctrl O'), openFolder, { label: 'Open Recent', submenu: recent }],
    [action('profile', 'Save Lab Profile…'), action('link', 'Copy Link')],
    isMac ? [] : [{ label: 'Preferences', submenu: preferences(facts, action, on) }],
    [
      action('labs.close', 'Close Tab', 'Ctrl W'),
      { role: 'close', label: 'Close Window', accelerator: 'CommandOrControl+Shift+W' },
    ],
    isMac ? [] : [{ role: 'quit' }],
  );
}

const editMenu = grouped(
  [{ role: 'undo' }, { role: 'redo' }],
  [{ role: 'cut' }, { role: 'copy' }, { role: 'paste' }],
  [{ role: 'selectAll' }],
);

function viewMenu({ actions, isMac }: MenuFacts, action: Action): Entry[] {
  const theme = (id: string, label: string): Entry => ({
    ...action(id, label),
    type: 'radio',
    checked: actions.some((each) => each.id === id && each.isChosen),
  });
  const themes = [theme('theme.system', 'System'), theme('theme.light', 'Light'), theme('theme.dark', 'Dark')];
  return grouped(
    [action('palette', 'Command Palette…', 'Ctrl K')],
    // On macOS, F11 shows the desktop.
    [action('present', 'Present', isMac ? 'Ctrl Shift E' : 'F11')],
    [action('dock', 'Toggle Dock', 'Ctrl J'), action('inspector', 'Toggle Inspector', 'Ctrl I')],
    [
      action('dock.timeline', 'Timeline'),
      action('dock.inbox', 'Inbox'),
      action('dock.terminals', 'Terminals'),
      action('dock.logs', 'Logs'),
    ],
    [
      { label: 'Theme', submenu: themes },
      // Most keyboards have = and + on one key, and people press it with or without Shift.
      { role: 'zoomIn', accelerator: 'CommandOrControl+=' },
      { role: 'zoomIn', visible: false },
      { role: 'zoomOut' },
      { role: 'resetZoom' },
    ],
  );
}

function goMenu(action: Action): Entry[] {
  return grouped(
    [
      action('go.topology', 'Topology'),
      action('go.alerts', 'Alerts'),
      action('go.tasks', 'Tasks'),
      action('go.topics', 'Topics and Handlers'),
      action('go.data', 'Data'),
      action('go.configuration', 'Configuration'),
      action('go.scenarios', 'Scenarios'),
    ],
    [action('labs.all', 'Home')],
  );
}

function labMenu({ actions }: MenuFacts, action: Action): Entry[] {
  const lessons = actions.filter(({ id }) => id.startsWith('scenario.'));
  const scenarios = lessons.map(({ id, title }) => action(id, literal(title)));
  return grouped(
    [action('lab.start', 'Start Lab'), action('stop', 'Stop Lab…')],
    [action('add', 'Add Member')],
    [action('undo', 'Undo Last Fault'), action('heal', 'Heal All Faults', 'Ctrl Shift H')],
    [{ label: 'Play Scenario', enabled: scenarios.length > 0, submenu: scenarios }, action('stir', 'Chaos Test')],
  );
}
