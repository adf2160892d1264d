/** Adds the command palette's entries to the desktop app's menu. Does nothing in a browser. */
import { useEffect } from 'react';
import { useTabs } from '../shared/app/cluster-tabs.ts';
import { useLab } from '../shared/app/lab-context.tsx';
import { session } from '../shared/app/session.ts';
import { paletteEntries, paletteSources, type PaletteEntry } from './palette/palette-entries.ts';

const lookEveryMs = 1_000;

type MenuEntry = Pick<PaletteEntry, 'id' | 'group' | 'title' | 'keys' | 'run'>;

const openPalette: MenuEntry = {
  id: 'palette',
  group: 'Screens',
  title: 'Command palette',
  keys: 'Ctrl K',
  run: () => session.setState({ isPaletteOpen: true }),
};

export function useDesktopMenu(): void {
  const lab = useLab();
  const tabs = useTabs();
  useEffect(() => {
    const { desktop } = window;
    if (desktop === undefined) return;
    const entries = (): readonly MenuEntry[] => [openPalette, ...paletteEntries(paletteSources(lab, tabs))];
    const run = (id: string): void =>
      entries()
        .find((entry) => entry.id === id)
        ?.run();
    let shown = '';
    const show = (): void => {
      const actions = entries()
        // Skip these groups: they change with every alert and click, and each change would close an open menu.
        .filter(({ group }) => group !== 'Alerts' && group !== 'Selection')
        .map(({ id, group, title, keys = null }) => ({ id, group, title, keys }));
      const text = JSON.stringify(actions);
      if (text !== shown) desktop.showActions(actions, run);
      shown = text;
    };
    show();
    const timer = setInterval(show, lookEveryMs);
    return () => clearInterval(timer);
  }, [lab, tabs]);
}
