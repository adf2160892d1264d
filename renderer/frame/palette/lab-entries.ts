/** The palette’s entries that act on a lab as a whole: starting and stopping it, healing it, and its sample data. */
import { Flame, Pause, Play, Plus, Save, Square, Undo2, Wind } from 'lucide-react';
import { commandLine } from '../../../electron/contract/shell-word.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { session } from '../../shared/app/session.ts';
import type { Actions } from '../../shared/app/use-actions.tsx';
import { healAllCommand, startCommand } from '../../state/selectors/commands.ts';
import { counted } from '../../state/selectors/words.ts';
import type { PaletteEntry, PaletteSources } from './palette-entry.ts';

/** The entry for a lab that doesn't run. */
export function startEntries({ host: { lab }, actions }: PaletteSources): readonly PaletteEntry[] {
  if (lab.status !== 'planned' && lab.status !== 'stopped') return [];

  const start: PaletteEntry = {
    id: 'lab.start',
    group: 'Lab',
    icon: Play,
    title: 'Start lab',
    detail: counted(lab.plan.members.length, 'member'),
    command: startCommand(lab),
    run: () => void actions.startLab(),
  };

  return [start];
}

/** The entries for a running lab. */
export function labEntries(sources: PaletteSources): readonly PaletteEntry[] {
  const { host, actions } = sources;

  return [
    ...healEntries(sources),
    {
      id: 'add',
      group: 'Lab',
      icon: Plus,
      title: 'Add member',
      detail: 'starts a new member and adds it to the cluster',
      run: () => void actions.addMember(),
    },
    ...dataEntries(sources),
    {
      id: 'profile',
      group: 'Lab',
      icon: Save,
      title: 'Save lab profile',
      command: commandLine('kapacitor-lab', 'save', `${host.lab.plan.name}.kaplab`),
      run: () => void actions.saveProfile(),
    },
    {
      id: 'stop',
      group: 'Lab',
      icon: Square,
      title: 'Stop lab',
      command: 'kapacitor-lab down',
      run: () => session.setState({ isStopAsked: true }),
    },
  ];
}

function healEntries({ host: { faults }, actions }: PaletteSources): readonly PaletteEntry[] {
  // Healing one fault can be undone too, so this is offered even if no fault is left.
  const undo: PaletteEntry = {
    id: 'undo',
    group: 'Lab',
    icon: Undo2,
    title: 'Undo last fault',
    keys: 'Ctrl Z',
    run: () => void actions.undo(),
  };
  if (faults.length === 0) return [undo];

  return [
    undo,
    {
      id: 'heal',
      group: 'Lab',
      icon: Undo2,
      title: 'Heal all faults',
      detail: counted(faults.length, 'fault'),
      keys: 'Ctrl Shift H',
      command: healAllCommand,
      run: () => void actions.healAll(),
    },
  ];
}

function dataEntries({ host: { data }, actions }: PaletteSources): readonly PaletteEntry[] {
  if (data.hosts.length === 0) return [];

  // `writing` lists the periods in which data was written. One that still goes on has no end.
  const lastPeriod = data.writing.at(-1);
  const isPaused = lastPeriod === undefined || lastPeriod.until !== null;

  return [
    ...data.hosts.map((sampleHost) => incidentEntry(sampleHost, actions)),
    {
      id: 'calm',
      group: 'Lab',
      icon: Wind,
      title: 'Reset all hosts',
      command: 'kapacitor-lab data all steady',
      run: () => void actions.shape('all', 'steady'),
    },
    {
      id: 'pause-data',
      group: 'Lab',
      icon: isPaused ? Play : Pause,
      title: isPaused ? 'Resume sample data' : 'Pause sample data',
      command: `kapacitor-lab data ${isPaused ? 'resume' : 'pause'}`,
      run: () => void actions.pauseData(!isPaused),
    },
  ];
}

/** Begins an incident on a sample host, or ends the one that it has. */
function incidentEntry({ host, incident }: HostState['data']['hosts'][number], actions: Actions): PaletteEntry {
  if (incident === null) {
    return {
      id: `hot.${host}`,
      group: 'Lab',
      icon: Flame,
      title: `Raise an alert for ${host}`,
      detail: 'its CPU use goes above the thresholds',
      run: () => void actions.incident(host, 'hot'),
    };
  }

  const title = incident === 'hot' ? `End the alert for ${host}` : `Make ${host} steady again`;
  return { id: `cool.${host}`, group: 'Lab', icon: Flame, title, run: () => void actions.incident(host, null) };
}
