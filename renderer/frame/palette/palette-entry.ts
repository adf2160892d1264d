/** What an entry of the command palette is, and what entries are made from. */
import type { LucideIcon } from 'lucide-react';
import type { HostState } from '../../../electron/contract/state.ts';
import type { ClusterTabs } from '../../shared/app/cluster-tabs.ts';
import { presentHost, type LabHandle } from '../../shared/app/lab-context.tsx';
import { session, type Selection } from '../../shared/app/session.ts';
import { actionsOf, type Actions } from '../../shared/app/use-actions.tsx';
import type { Replay } from '../../state/replay/replay.ts';

export type PaletteGroup =
  | 'Selection'
  | 'Lab'
  | 'Labs'
  | 'Members'
  | 'Faults'
  | 'Screens'
  | 'Topics'
  | 'Alerts'
  | 'Scenarios'
  | 'Settings'
  | 'Help'
  | 'Tasks';

export const groupOrder: readonly PaletteGroup[] = [
  'Selection',
  'Lab',
  'Members',
  'Faults',
  'Screens',
  'Topics',
  'Alerts',
  'Scenarios',
  'Labs',
  'Settings',
  'Help',
  // Tasks load after the palette has opened. They are listed last so that they don't shift the other rows.
  'Tasks',
];

export interface PaletteEntry {
  readonly id: string;
  readonly group: PaletteGroup;
  readonly icon: LucideIcon;
  readonly title: string;
  readonly detail?: string;
  readonly isFault?: boolean;
  /** The equivalent keyboard shortcut, in the same format as the shortcut table. */
  readonly keys?: string;
  /** The equivalent command line, if there is one. */
  readonly command?: string;
  readonly run: () => void;
}

/** Everything that the entries depend on. */
export interface PaletteSources {
  readonly host: HostState;
  readonly selection: Selection;
  readonly topic: string | null;
  readonly actions: Actions;
  readonly tabs: ClusterTabs;
  readonly replay: Replay;
}

export function paletteSources(lab: LabHandle, tabs: ClusterTabs): PaletteSources {
  const { selection, topic } = session.getState();
  const { store, replay } = lab.feed;
  return { host: presentHost(store.getState()), selection, topic, actions: actionsOf(lab), tabs, replay };
}
