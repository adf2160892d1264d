/** Command palette entries that affect only the UI, not a cluster. */
import {
  BookOpen,
  Clock,
  Keyboard,
  Link2,
  PanelBottom,
  PanelRight,
  Presentation,
  Settings,
  SunMoon,
} from 'lucide-react';
import { appLink } from '../../../electron/contract/app-link.ts';
import { openManual, session, toggleDock, togglePresenter, type Session } from '../../shared/app/session.ts';
import { toggleInspector } from '../../shared/app/use-inspector.ts';
import { copyText } from '../../ui/clipboard.ts';
import { wallNow } from '../../ui/clock.ts';
import { showNote } from '../../ui/toasts.tsx';
import type { PaletteEntry, Sources } from './palette-entries.ts';

export function windowEntries(): readonly PaletteEntry[] {
  const entry = (part: Omit<PaletteEntry, 'group'>): PaletteEntry => ({ group: 'Screens', ...part });
  return [
    entry({ id: 'dock', icon: PanelBottom, title: 'Toggle dock', keys: 'Ctrl J', run: toggleDock }),
    entry({
      id: 'inspector',
      icon: PanelRight,
      title: 'Toggle inspector',
      keys: 'Ctrl I',
      run: toggleInspector,
    }),
    entry({ id: 'present', icon: Presentation, title: 'Presenter mode', keys: 'Ctrl Shift E', run: togglePresenter }),
  ];
}

/** Entries for copying a link. Empty in a browser, because only the desktop app can open these links. */
export function linkEntries({ host, replay }: Sources): readonly PaletteEntry[] {
  if (window.desktop === undefined) return [];
  const isLab = host.connection === null;
  const copy = async (): Promise<void> => {
    const { screen, alertKey, selection } = session.getState();
    const link = appLink({
      cluster: host.lab.plan.name,
      at: isLab ? Math.round(replay.moment.getState().at ?? wallNow()) : null,
      screen,
      alert: screen === 'alerts' ? alertKey : null,
      member: selection.kind === 'member' ? selection.name : null,
    });
    if (await copyText(link)) showNote({ title: 'Link copied.', text: link, icon: Link2 });
  };
  return [
    {
      id: 'link',
      group: 'Labs',
      icon: Link2,
      title: `Copy link to this ${isLab ? 'moment' : 'connection'}`,
      run: () => void copy(),
    },
  ];
}

export function settingEntries(): readonly PaletteEntry[] {
  const set = (part: Partial<Session>) => () => session.setState(part);
  return [
    { id: 'theme.dark', group: 'Settings', icon: SunMoon, title: 'Theme: dark', run: set({ theme: 'dark' }) },
    { id: 'theme.light', group: 'Settings', icon: SunMoon, title: 'Theme: light', run: set({ theme: 'light' }) },
    {
      id: 'theme.system',
      group: 'Settings',
      icon: SunMoon,
      title: 'Theme: system',
      run: set({ theme: 'system' }),
    },
    { id: 'text.100', group: 'Settings', icon: Settings, title: 'Text size: normal', run: set({ textSize: 100 }) },
    { id: 'text.115', group: 'Settings', icon: Settings, title: 'Text size: large', run: set({ textSize: 115 }) },
    { id: 'text.130', group: 'Settings', icon: Settings, title: 'Text size: huge', run: set({ textSize: 130 }) },
    { id: 'text.90', group: 'Settings', icon: Settings, title: 'Text size: small', run: set({ textSize: 90 }) },
    { id: 'clock.local', group: 'Settings', icon: Clock, title: 'Clock: local', run: set({ clockZone: 'local' }) },
    { id: 'clock.utc', group: 'Settings', icon: Clock, title: 'Clock: UTC', run: set({ clockZone: 'utc' }) },
    {
      id: 'times.absolute',
      group: 'Settings',
      icon: Clock,
      title: 'Times in lists: absolute',
      run: set({ timeStyle: 'absolute' }),
    },
    {
      id: 'times.relative',
      group: 'Settings',
      icon: Clock,
      title: 'Times in lists: relative',
      run: set({ timeStyle: 'relative' }),
    },
    {
      id: 'keys',
      group: 'Settings',
      icon: Keyboard,
      title: 'Keyboard shortcuts',
      keys: '?',
      run: set({ isKeyTableOpen: true }),
    },
  ];
}

export function helpEntries(): readonly PaletteEntry[] {
  const entry = (title: string, page?: string): PaletteEntry => ({
    id: `manual.${page ?? 'start'}`,
    group: 'Help',
    icon: BookOpen,
    title,
    detail: 'help',
    run: () => openManual(page),
  });
  return [
    { ...entry('Manual'), detail: 'help, documentation', keys: 'F1' },
    entry('Manual: TICKscript nodes', 'reference/nodes.md'),
    entry('Manual: alert handlers', 'reference/handlers.md'),
    entry('Manual: configuration options', 'reference/configuration.md'),
    entry('Manual: commands', 'reference/commands.md'),
  ];
}
