/** The palette’s entries that only show something: a member, a screen, a topic or an alert. */
import { Bell, ScrollText, Split, SquareTerminal, Waypoints } from 'lucide-react';
import { startOf } from '../../../electron/contract/alert-times.ts';
import { goTo, openAlert, openDock, openLog, openTerminal, select, session } from '../../shared/app/session.ts';
import { showTopicCommand } from '../../state/selectors/commands.ts';
import { allMembers } from '../../state/selectors/members.ts';
import { shownName } from '../../state/selectors/short-names.ts';
import { clock, measured } from '../../state/selectors/words.ts';
import { dockTabsFor, mainScreens, screensFor, viewsOf, type DockPlace, type ScreenPlace } from '../places.tsx';
import type { PaletteEntry, PaletteSources } from './palette-entry.ts';

export function memberEntries({ host, replay }: PaletteSources): readonly PaletteEntry[] {
  return allMembers(host).flatMap(({ name, status }, index) => {
    const isLab = host.connection === null;
    const label = isLab ? name : shownName(name, host.members);
    const showOnMap = (): void => {
      goTo('topology');
      select({ kind: 'member', name });
    };

    const member: PaletteEntry = {
      id: `show.${name}`,
      group: 'Members',
      icon: Waypoints,
      title: label,
      detail: status,
      run: showOnMap,
    };

    const terminal: PaletteEntry = {
      id: `term.${name}`,
      group: 'Members',
      icon: SquareTerminal,
      title: `Terminal for ${label}`,
      ...numberKey('Ctrl Alt', index),
      run: () => openTerminal(name),
    };

    const log: PaletteEntry = {
      id: `log.${name}`,
      group: 'Members',
      icon: ScrollText,
      title: `Log of ${label}`,
      run: () => openLog(name),
    };

    return replay.isPast ? [member, log] : [member, terminal, log];
  });
}

/** The screens, their views and the dock's tabs. */
export function screenEntries({ isLab }: { readonly isLab: boolean }): readonly PaletteEntry[] {
  const screens = screensFor(isLab);

  return [
    ...screens.map((screen) => screenEntry(screen, isLab)),
    ...screens.flatMap(viewEntries),
    ...dockTabsFor(isLab).map(dockEntry),
  ];
}

function screenEntry({ id, name, icon }: ScreenPlace, isLab: boolean): PaletteEntry {
  const index = mainScreens(isLab).findIndex((screen) => screen.id === id);
  const texts = id === 'differences' ? { title: 'Compare members', detail: name } : { title: name };

  return { id: `go.${id}`, group: 'Screens', icon, ...texts, ...numberKey('Ctrl', index), run: () => goTo(id) };
}

/** A screen's first view needs no entry, because the entry for the screen opens it. */
function viewEntries(screen: ScreenPlace): readonly PaletteEntry[] {
  const otherViews = viewsOf(screen).slice(1);

  return otherViews.map((view) => ({
    id: `go.${screen.id}.${view.id}`,
    group: 'Screens',
    icon: screen.icon,
    title: view.name,
    detail: view.partOf ?? screen.name,
    run: () => goTo(screen.id, view.id),
  }));
}

function dockEntry({ id, name, icon }: DockPlace): PaletteEntry {
  // Reset the log tab's filter, which may still be set to one member.
  const run = (): void => (id === 'logs' ? openLog(null) : openDock(id));
  return { id: `dock.${id}`, group: 'Screens', icon, title: name, detail: 'dock', run };
}

/** `Ctrl 1` for the first item in a list, and so on. Only the first nine get one, and -1 means not in the list. */
function numberKey(modifiers: string, index: number): { readonly keys?: string } {
  return index < 0 || index > 8 ? {} : { keys: `${modifiers} ${index + 1}` };
}

export function topicEntries({ host }: PaletteSources): readonly PaletteEntry[] {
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

/** The palette lists only the newest alerts. History has the rest. */
const alertRows = 20;

export function alertEntries({ host }: PaletteSources): readonly PaletteEntry[] {
  return host.alerts.slice(0, alertRows).map((alert) => {
    const time = clock(startOf(alert));
    return {
      id: `alert.${alert.key}`,
      group: 'Alerts',
      icon: Bell,
      title: `${alert.level} ${alert.event}`,
      detail: alert.latencyMs === null ? time : `${time}, ${measured(alert.latencyMs)}`,
      run: () => openAlert(alert.key),
    };
  });
}
