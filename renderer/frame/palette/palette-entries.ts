/** Chooses the command palette’s entries for what the window shows: Home, a lab, a connection or the past. */
import { Radio } from 'lucide-react';
import { session } from '../../shared/app/session.ts';
import { exerciseEntries, saveExerciseEntry } from './exercise-entries.ts';
import { faultEntries, selectionEntries } from './fault-entries.ts';
import { labEntries, startEntries } from './lab-entries.ts';
import { alertEntries, memberEntries, screenEntries, topicEntries } from './navigation-entries.ts';
import { groupOrder, type PaletteEntry, type PaletteGroup, type PaletteSources } from './palette-entry.ts';
import { scenarioEntries } from './scenario-entries.ts';
import { tabEntries } from './tab-entries.ts';
import { helpEntries, linkEntries, settingEntries, windowEntries } from './window-entries.ts';
import { workEntries } from './work-entries.ts';

/** A large lab has hundreds of faults, so they are listed only if `groups` asks for them. */
export function paletteEntries(sources: PaletteSources, groups = groupOrder): readonly PaletteEntry[] {
  return [
    ...clusterEntries(sources, groups),
    ...exerciseEntries(sources.tabs),
    ...tabEntries(sources),
    ...settingEntries(),
    ...helpEntries(),
  ];
}

function clusterEntries(sources: PaletteSources, groups: readonly PaletteGroup[]): readonly PaletteEntry[] {
  const { host, replay } = sources;
  const isOnHome = session.getState().isListShown;
  if (isOnHome) return [];
  if (replay.isPast) return pastEntries(sources);
  if (host.lab.status !== 'running') return startEntries(sources);

  const isLab = host.connection === null;

  const everyCluster = [
    ...screenEntries({ isLab }),
    ...windowEntries(),
    ...workEntries(sources),
    ...topicEntries(sources),
    ...alertEntries(sources),
  ];
  if (!isLab) return [...memberEntries(sources), ...everyCluster, ...linkEntries(sources)];

  // In an exercise, the list would give away the fault that the student must find.
  const hasFaults = host.exercise === undefined && groups.includes('Faults');

  return [
    ...selectionEntries(sources),
    ...labEntries(sources),
    ...memberEntries(sources),
    ...(hasFaults ? faultEntries(sources) : []),
    ...everyCluster,
    ...scenarioEntries(sources),
    saveExerciseEntry,
    ...linkEntries(sources),
  ];
}

/** The entries offered during playback: only the read-only ones. */
function pastEntries(sources: PaletteSources): readonly PaletteEntry[] {
  const { replay } = sources;

  const back: PaletteEntry = {
    id: 'live',
    group: 'Lab',
    icon: Radio,
    title: 'Return to live',
    run: () => replay.leave(),
  };

  return [
    ...(replay.isFilm ? [] : [back]),
    ...memberEntries(sources),
    ...screenEntries({ isLab: true }),
    ...topicEntries(sources),
    ...alertEntries(sources),
    ...linkEntries(sources),
  ];
}
