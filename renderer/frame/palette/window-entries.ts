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
  type LucideIcon,
} from 'lucide-react';
import { appLink } from '../../../electron/contract/app-link.ts';
import { openManual, session, toggleDock, togglePresenter, type Session } from '../../shared/app/session.ts';
import { toggleInspector } from '../../shared/app/use-inspector.ts';
import { copyText } from '../../ui/clipboard.ts';
import { wallNow } from '../../ui/clock.ts';
import { showNote } from '../../ui/toasts.tsx';
import type { PaletteEntry, PaletteSources } from './palette-entry.ts';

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
export function linkEntries({ host, replay }: PaletteSources): readonly PaletteEntry[] {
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
  const setting = (id: string, icon: LucideIcon, title: string, change: Partial<Session>): PaletteEntry => ({
    id,
    group: 'Settings',
    icon,
    title,
    run: () => session.setState(change),
  });

  return [
    setting('theme.dark', SunMoon, 'Theme: dark', { theme: 'dark' }),
    setting('theme.light', SunMoon, 'Theme: light', { theme: 'light' }),
    setting('theme.system', SunMoon, 'Theme: system', { theme: 'system' }),
    setting('text.100', Settings, 'Text size: normal', { textSize: 100 }),
    setting('text.115', Settings, 'Text size: large', { textSize: 115 }),
    setting('text.130', Settings, 'Text size: huge', { textSize: 130 }),
    setting('text.90', Settings, 'Text size: small', { textSize: 90 }),
    setting('clock.local', Clock, 'Clock: local', { clockZone: 'local' }),
    setting('clock.utc', Clock, 'Clock: UTC', { clockZone: 'utc' }),
    setting('times.absolute', Clock, 'Times in lists: absolute', { timeStyle: 'absolute' }),
    setting('times.relative', Clock, 'Times in lists: relative', { timeStyle: 'relative' }),
    { ...setting('keys', Keyboard, 'Keyboard shortcuts', { isKeyTableOpen: true }), keys: '?' },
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
