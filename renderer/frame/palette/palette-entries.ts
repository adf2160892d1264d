/** The palette's entries, ordered by group. Each row shows the equivalent command line. */
import {
  Bell,
  Clapperboard,
  Flame,
  FlaskConical,
  Pause,
  Play,
  Plus,
  Radio,
  Save,
  ScrollText,
  Split,
  Square,
  SquareTerminal,
  Undo2,
  Waypoints,
  Wind,
  type LucideIcon,
} from 'lucide-react';
import { commandLine } from '../../../electron/contract/shell-word.ts';
import type { HostState, ScenarioRun } from '../../../electron/contract/state.ts';
import { healAllCommand, scenarioCommand, showTopicCommand, startCommand } from '../../state/selectors/commands.ts';
import { allMembers } from '../../state/selectors/members.ts';
import { startOf } from '../../../electron/contract/alert-times.ts';
import { clock, counted, duration, measured } from '../../state/selectors/words.ts';
import {
  connectTo,
  goHome,
  goTo,
  openAlert,
  openDock,
  openLog,
  openTerminal,
  select,
  session,
  type Selection,
} from '../../shared/app/session.ts';
import type { Replay } from '../../state/replay.ts';
import type { ClusterTabs } from '../../shared/app/cluster-tabs.ts';
import { chooseFile } from '../../shared/files/open-file.ts';
import { showNotes } from '../../shared/player/notes-button.tsx';
import { actionsOf, type Actions } from '../../shared/app/use-actions.tsx';
import { presentHost, type LabHandle } from '../../shared/app/lab-context.tsx';
import { dockTabsFor, mainScreens, screensFor, viewsOf } from '../places.tsx';
import { exerciseEntries, saveExerciseEntry } from './exercise-entries.ts';
import { helpEntries, linkEntries, settingEntries, windowEntries } from './window-entries.ts';
import { workEntries } from './work-entries.ts';
import { faultEntries, memberFaultEntries } from './fault-entries.ts';
import { shippedLesson } from '../../shared/course/course-rows.ts';
import { startLesson } from '../../shared/course/start-lesson.ts';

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
export interface Sources {
  readonly host: HostState;
  readonly selection: Selection;
  readonly topic: string | null;
  readonly actions: Actions;
  readonly tabs: ClusterTabs;
  readonly replay: Replay;
}

export function paletteSources(lab: LabHandle, tabs: ClusterTabs): Sources {
  const { selection, topic } = session.getState();
  const { store, replay } = lab.feed;
  return { host: presentHost(store.getState()), selection, topic, actions: actionsOf(lab), tabs, replay };
}

/** The palette lists only the newest alerts. History has the rest. */
const alertRows = 20;

/** A large lab has hundreds of faults, so they are listed only if `groups` asks for them. */
export function paletteEntries(sources: Sources, groups = groupOrder): readonly PaletteEntry[] {
  const always = [...exerciseEntries(sources.tabs), ...tabEntries(sources), ...settingEntries(), ...helpEntries()];
  if (session.getState().isListShown) return always;
  if (sources.replay.isPast) return [...pastEntries(sources), ...always];
  if (sources.host.lab.status !== 'running') return [...startEntries(sources), ...always];
  const isLab = sources.host.connection === null;
  if (!isLab)
    return [
      ...memberEntries(sources),
      ...screenEntries(isLab),
      ...windowEntries(),
      ...workEntries(sources),
      ...topicEntries(sources),
      ...alertEntries(sources),
      ...linkEntries(sources),
      ...always,
    ];
  return [
    ...selectionEntries(sources),
    ...labEntries(sources),
    ...memberEntries(sources),
    ...(sources.host.exercise === undefined && groups.includes('Faults') ? faultEntries(sources) : []),
    ...screenEntries(isLab),
    ...windowEntries(),
    ...workEntries(sources),
    ...topicEntries(sources),
    ...alertEntries(sources),
    ...scenarioEntries(sources),
    saveExerciseEntry,
    ...linkEntries(sources),
    ...always,
  ];
}

/** The entries offered during playback: only the read-only ones. */
function pastEntries(sources: Sources): readonly PaletteEntry[] {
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
    ...withoutTerminals(memberEntries(sources)),
    ...screenEntries(true),
    ...topicEntries(sources),
    ...alertEntries(sources),
    ...linkEntries(sources),
  ];
}

/** Finds the entries whose title contains every word of the query. If there are none, details are searched too. */
export function matchEntries(entries: readonly PaletteEntry[], query: string): readonly PaletteEntry[] {
  const words = query
    .toLowerCase()
    .split(/\s+/)
    .filter((word) => word !== '');
  const having = (text: (entry: PaletteEntry) => string): readonly PaletteEntry[] =>
    entries.filter((entry) => words.every((word) => text(entry).toLowerCase().includes(word)));
  const byTitle = having((entry) => entry.title);
  return byTitle.length > 0 ? byTitle : having((entry) => `${entry.title} ${entry.detail ?? ''}`);
}

function startEntries({ host, actions }: Sources): readonly PaletteEntry[] {
  if (host.lab.status !== 'planned' && host.lab.status !== 'stopped') return [];
  return [
    {
      id: 'lab.start',
      group: 'Lab',
      icon: Play,
      title: 'Start lab',
      detail: counted(host.lab.plan.members.length, 'member'),
      command: startCommand(host.lab),
      run: () => void actions.startLab(),
    },
  ];
}

function selectionEntries(sources: Sources): readonly PaletteEntry[] {
  const { selection } = sources;
  if (selection.kind !== 'member') return [];
  return memberFaultEntries(sources, selection.name).map((entry) => ({
    ...entry,
    id: `selected.${entry.id}`,
    group: 'Selection',
  }));
}

function labEntries({ host, actions }: Sources): readonly PaletteEntry[] {
  const faults = host.faults.length;
  const heal: readonly PaletteEntry[] =
    faults === 0
      ? []
      : [
          {
            id: 'undo',
            group: 'Lab',
            icon: Undo2,
            title: 'Undo last fault',
            keys: 'Ctrl Z',
            run: () => void actions.undo(),
          },
          {
            id: 'heal',
            group: 'Lab',
            icon: Undo2,
            title: 'Heal all faults',
            detail: counted(faults, 'fault'),
            keys: 'Ctrl Shift H',
            command: healAllCommand,
            run: () => void actions.healAll(),
          },
        ];
  return [
    ...heal,
    {
      id: 'add',
      group: 'Lab',
      icon: Plus,
      title: 'Add member',
      detail: 'starts a new member and adds it to the cluster',
      run: () => void actions.addMember(),
    },
    ...dataEntries(host, actions),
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

function dataEntries({ data }: HostState, actions: Actions): readonly PaletteEntry[] {
  if (data.hosts.length === 0) return [];
  const isPaused = data.writing.at(-1)?.until !== null;
  return [
    ...data.hosts.map((each): PaletteEntry =>
      each.incident === null
        ? {
            id: `hot.${each.host}`,
            group: 'Lab',
            icon: Flame,
            title: `Raise an alert for ${each.host}`,
            detail: 'its CPU use goes above the thresholds',
            run: () => void actions.incident(each.host, 'hot'),
          }
        : {
            id: `cool.${each.host}`,
            group: 'Lab',
            icon: Flame,
            title: each.incident === 'hot' ? `End the alert for ${each.host}` : `Make ${each.host} steady again`,
            run: () => void actions.incident(each.host, null),
          },
    ),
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

function memberEntries({ host }: Sources): readonly PaletteEntry[] {
  return allMembers(host).flatMap((member): readonly PaletteEntry[] => [
    {
      id: `show.${member.name}`,
      group: 'Members',
      icon: Waypoints,
      title: member.name,
      detail: member.status,
      run: () => {
        goTo('topology');
        select({ kind: 'member', name: member.name });
      },
    },
    {
      id: `term.${member.name}`,
      group: 'Members',
      icon: SquareTerminal,
      title: `Terminal for ${member.name}`,
      ...numberKey(
        'Ctrl Alt',
        host.members.findIndex(({ name }) => name === member.name),
      ),
      run: () => openTerminal(member.name),
    },
    {
      id: `log.${member.name}`,
      group: 'Members',
      icon: ScrollText,
      title: `Log of ${member.name}`,
      run: () => openLog(member.name),
    },
  ]);
}

function withoutTerminals(entries: readonly PaletteEntry[]): readonly PaletteEntry[] {
  return entries.filter(({ id }) => !id.startsWith('term.'));
}

function screenEntries(isLab: boolean): readonly PaletteEntry[] {
  return [
    ...screensFor(isLab).map(({ id, name, icon }): PaletteEntry => ({
      id: `go.${id}`,
      group: 'Screens',
      icon,
      title: id === 'differences' ? 'Compare members' : name,
      ...(id === 'differences' && { detail: name }),
      ...numberKey(
        'Ctrl',
        mainScreens(isLab).findIndex((screen) => screen.id === id),
      ),
      run: () => goTo(id),
    })),
    // A screen's first view needs no entry, because the entry for the screen itself opens that view by default.
    ...screensFor(isLab).flatMap((screen) =>
      viewsOf(screen)
        .slice(1)
        .map((view): PaletteEntry => ({
          id: `go.${screen.id}.${view.id}`,
          group: 'Screens',
          icon: screen.icon,
          title: view.name,
          detail: view.partOf ?? screen.name,
          run: () => goTo(screen.id, view.id),
        })),
    ),
    ...dockTabsFor(isLab).map(({ id, name, icon }): PaletteEntry => ({
      id: `dock.${id}`,
      group: 'Screens',
      icon,
      title: name,
      detail: 'dock',
      // Reset the log tab's filter, which may still be set to one member.
      run: () => (id === 'logs' ? openLog(null) : openDock(id)),
    })),
  ];
}

/** `Ctrl 1` for the first item in a list, and so on. Only the first nine get a shortcut. */
function numberKey(modifiers: string, index: number): { readonly keys?: string } {
  return index < 0 || index > 8 ? {} : { keys: `${modifiers} ${index + 1}` };
}

function topicEntries({ host }: Sources): readonly PaletteEntry[] {
  return host.topics.map((topic) => ({
    id: `topic.${topic.topic}`,
    group: 'Topics',
    icon: Split,
    title: topic.topic,
    detail: `shown on the map, ${topic.level}`,
    command: showTopicCommand(topic.topic),
    run: () => {
      session.setState({ topic: topic.topic });
      goTo('topology');
    },
  }));
}

function alertEntries({ host }: Sources): readonly PaletteEntry[] {
  return host.alerts.slice(0, alertRows).map((alert) => {
    const after = alert.latencyMs;
    return {
      id: `alert.${alert.key}`,
      group: 'Alerts',
      icon: Bell,
      title: `${alert.level} ${alert.event}`,
      detail: `${clock(startOf(alert))}${after === null ? '' : `, ${measured(after)}`}`,
      run: () => openAlert(alert.key),
    };
  });
}

function scenarioEntries({ host, actions, tabs }: Sources): readonly PaletteEntry[] {
  if (host.scenario !== null) return playerEntries(host.scenario, actions);
  const lessons = host.scenarios.map((each): PaletteEntry => ({
    id: `scenario.${each.name}`,
    group: 'Scenarios',
    icon: Clapperboard,
    title: each.title,
    detail: `${counted(each.steps, 'step')}, ${duration(each.aboutMs)}`,
    command: scenarioCommand(each.name),
    run: () => {
      const lesson = each.isOwn === true ? undefined : shippedLesson(each.name);
      if (lesson !== undefined) return void startLesson(tabs, lesson, session.getState().isPresenting);
      goTo('topology');
      void actions.startScenario(each.name);
    },
  }));
  const stir = {
    id: 'stir',
    title: 'Chaos test',
    detail: 'random faults for a minute',
    command: 'kapacitor-lab chaos',
  };
  return [...lessons, { ...stir, group: 'Scenarios', icon: Clapperboard, run: () => void actions.stir() }];
}

/**
 * Entries for the running scenario, with the same actions as the scenario player's buttons. Only one scenario can run
 * at a time.
 */
function playerEntries({ title, paused }: ScenarioRun, actions: Actions): readonly PaletteEntry[] {
  const entry = (id: string, name: string, run: () => void): PaletteEntry => ({
    id: `player.${id}`,
    group: 'Scenarios',
    icon: Clapperboard,
    title: name,
    detail: title,
    run,
  });
  return [
    entry('next', 'Next step', () => void actions.scenarioStep('scenario.next')),
    entry('back', 'Previous step', () => void actions.scenarioStep('scenario.back')),
    entry('repeat', 'Repeat step', () => void actions.scenarioStep('scenario.repeat')),
    entry('pause', paused ? 'Resume scenario' : 'Pause scenario', () => void actions.pauseScenario(!paused)),
    entry('notes', 'Open speaker notes', showNotes),
    entry('leave', 'Heal all faults and leave scenario', () => void actions.leaveScenario(true)),
  ];
}

function tabEntries({ tabs }: Sources): readonly PaletteEntry[] {
  const { list, tabs: open } = tabs.store.getState();
  const { cluster } = session.getState();
  const others = (list?.clusters ?? []).filter(({ name }) => name !== cluster);
  const entry = (part: Omit<PaletteEntry, 'group' | 'icon'>): PaletteEntry => ({
    group: 'Labs',
    icon: FlaskConical,
    ...part,
  });
  return [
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
    ...(open.length < 2
      ? []
      : [entry({ id: 'labs.close', title: `Close tab for ${cluster}`, run: () => tabs.close(cluster) })]),
  ];
}
