/** Tells the desktop app's menu which of the command palette's entries can run now. Does nothing in a browser. */
import { useEffect } from 'react';
import { useTabs } from '../shared/app/cluster-tabs.ts';
import { useLab } from '../shared/app/lab-context.tsx';
import { session } from '../shared/app/session.ts';
import { chooseFolder, openFolder } from '../shared/project/use-project.ts';
import { paletteEntries } from './palette/palette-entries.ts';
import { paletteSources, type PaletteEntry, type PaletteGroup, type PaletteSources } from './palette/palette-entry.ts';

const refreshMs = 1_000;

type MenuEntry = Pick<PaletteEntry, 'id' | 'title' | 'keys' | 'run'>;

const openPalette: MenuEntry = {
  id: 'palette',
  title: 'Command palette',
  keys: 'Ctrl K',
  run: () => session.setState({ isPaletteOpen: true }),
};
const openFolderEntry: MenuEntry = { id: 'folder.open', title: 'Open folder', run: () => chooseFolder('open') };

/** The menu leaves out the other groups, which change often: each change would close an open menu. */
const menuGroups: readonly PaletteGroup[] = ['Lab', 'Labs', 'Screens', 'Scenarios', 'Settings', 'Help'];

/** The entries that raise or end an alert on a sample host change often too. */
const isAboutSampleHost = ({ id }: MenuEntry): boolean => /^(hot|cool)\./.test(id);

export function useDesktopMenu(): void {
  const lab = useLab();
  const tabs = useTabs();

  useEffect(() => {
    const { desktop } = window;
    if (desktop === undefined) return;

    const currentEntries = () => menuEntries(paletteSources(lab, tabs));

    const run = (id: string): void => {
      const entry = currentEntries().find((candidate) => candidate.id === id);
      entry?.run();
    };

    let shownJson = '';

    // Replacing the menu closes it if it is open, so it is replaced only when its entries have changed.
    const refresh = (): void => {
      const themeId = `theme.${session.getState().theme}`;

      const actions = currentEntries().map(({ id, title, keys = null }) => ({
        id,
        title,
        keys,
        isChosen: id === themeId,
      }));

      const json = JSON.stringify(actions);
      if (json !== shownJson) desktop.showActions(actions, run);
      shownJson = json;
    };

    refresh();
    desktop.onRecentFolder(openFolder);
    const timer = setInterval(refresh, refreshMs);
    return () => clearInterval(timer);
  }, [lab, tabs]);
}

function menuEntries(sources: PaletteSources): readonly MenuEntry[] {
  // The palette leaves out only its faults when they are not asked for, so the other groups are filtered here.
  const entries = paletteEntries(sources, menuGroups);
  const steadyEntries = entries.filter((entry) => menuGroups.includes(entry.group) && !isAboutSampleHost(entry));

  // Only a running lab can open a folder. The entry *Stop lab* shows that one is running.
  const isLabRunning = entries.some(({ id }) => id === 'stop');
  return isLabRunning ? [openPalette, openFolderEntry, ...steadyEntries] : [openPalette, ...steadyEntries];
}
