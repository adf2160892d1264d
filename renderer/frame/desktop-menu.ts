/** Tells the desktop app's menu which of the command palette's entries can run now. Does nothing in a browser. */
import { useEffect } from 'react';
import { useTabs } from '../shared/app/cluster-tabs.ts';
import { useLab } from '../shared/app/lab-context.tsx';
import { session } from '../shared/app/session.ts';
import { chooseFolder, openFolder } from '../shared/project/use-project.ts';
import { paletteEntries, paletteSources, type PaletteEntry, type PaletteGroup } from './palette/palette-entries.ts';

const lookEveryMs = 1_000;

type MenuEntry = Pick<PaletteEntry, 'id' | 'title' | 'keys' | 'run'>;

const palette: MenuEntry = {
  id: 'palette',
  title: 'Command palette',
  keys: 'Ctrl K',
  run: () => session.setState({ isPaletteOpen: true }),
};
const folder: MenuEntry = { id: 'folder.open', title: 'Open folder', run: () => chooseFolder('open') };

/** The menu has no entries of the other groups. They change often, and each change would close an open menu. */
const groups: readonly PaletteGroup[] = ['Lab', 'Labs', 'Screens', 'Scenarios', 'Settings', 'Help'];
const isOfHost = ({ id }: MenuEntry): boolean => /^(hot|cool)\./.test(id);

export function useDesktopMenu(): void {
  const lab = useLab();
  const tabs = useTabs();
  useEffect(() => {
    const { desktop } = window;
    if (desktop === undefined) return;
    const entries = (): readonly MenuEntry[] => {
      const all = paletteEntries(paletteSources(lab, tabs), groups);
      const steady = all.filter((entry) => groups.includes(entry.group) && !isOfHost(entry));
      // Only a lab that can be stopped is running, and can follow a folder.
      return [palette, ...(all.some(({ id }) => id === 'stop') ? [folder] : []), ...steady];
    };
    const run = (id: string): void =>
      entries()
        .find((entry) => entry.id === id)
        ?.run();
    let shown = '';
    const show = (): void => {
      const theme = `theme.${session.getState().theme}`;
      const actions = entries().map(({ id, title, keys = null }) => ({ id, title, keys, isChosen: id === theme }));
      const text = JSON.stringify(actions);
      if (text !== shown) desktop.showActions(actions, run);
      shown = text;
    };
    show();
    desktop.onRecentFolder(openFolder);
    const timer = setInterval(show, lookEveryMs);
    return () => clearInterval(timer);
  }, [lab, tabs]);
}
