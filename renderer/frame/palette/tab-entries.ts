/** The palette’s entries that open or close a tab: other labs and connections, files, and Home. */
import { FlaskConical } from 'lucide-react';
import { connectTo, goHome, session } from '../../shared/app/session.ts';
import { chooseFile } from '../../shared/files/open-file.ts';
import type { PaletteEntry, PaletteSources } from './palette-entry.ts';

export function tabEntries({ tabs }: PaletteSources): readonly PaletteEntry[] {
  const { list, tabs: open } = tabs.store.getState();
  const { cluster } = session.getState();
  const others = (list?.clusters ?? []).filter(({ name }) => name !== cluster);

  const entry = (part: Omit<PaletteEntry, 'group' | 'icon'>): PaletteEntry => ({
    group: 'Labs',
    icon: FlaskConical,
    ...part,
  });

  const entries = [
    ...others.map(({ name, status }) =>
      entry({ id: `lab.${name}`, title: `Open ${name}`, detail: status, run: () => tabs.open(name) }),
    ),
    entry({
      id: 'labs.file',
      title: 'Open…',
      detail: 'a film, a lab profile or a scenario',
      keys: 'Ctrl O',
      run: () => chooseFile(tabs),
    }),
    entry({ id: 'labs.connect', title: 'Connect to a cluster', run: () => connectTo('new') }),
    entry({ id: 'labs.new', title: 'New lab', run: () => void tabs.create() }),
    entry({ id: 'labs.all', title: 'Home', detail: 'all labs, connections and the course', run: goHome }),
  ];

  const canClose = open.length > 1;
  if (canClose)
    entries.push(entry({ id: 'labs.close', title: `Close tab for ${cluster}`, run: () => tabs.close(cluster) }));

  return entries;
}
