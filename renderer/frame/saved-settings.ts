/** Reads and writes saved settings. They come from a file, so each value is checked before use. */
import { z } from 'zod';
import { isObject } from '../../member/base/shape.ts';
import type { ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { lowBelow } from '../shared/app/frame-context.tsx';
import {
  dockLimits,
  freshSession,
  savedPart,
  session,
  type ClockZone,
  type Density,
  type DockTab,
  type MotionChoice,
  type Panes,
  type Screen,
  type Session,
  type TextSize,
  type ThemeChoice,
  type TimeStyle,
} from '../shared/app/session.ts';
import { wallNow } from '../ui/clock.ts';
import { showNote } from '../ui/toasts.tsx';

const writeDelayMs = 400;

const screens = Object.keys(freshSession.panes) as readonly Screen[];
const tabs = Object.keys(freshSession.dockHeights) as readonly DockTab[];
const themes: readonly ThemeChoice[] = ['system', 'dark', 'light'];
const motions: readonly MotionChoice[] = ['system', 'on', 'off'];
const densities: readonly Density[] = ['comfortable', 'compact'];
const zones: readonly ClockZone[] = ['local', 'utc'];
const timeStyles: readonly TimeStyle[] = ['absolute', 'relative'];
const sizes: readonly TextSize[] = [90, 100, 115, 130];

const savedTabs = z.object({ tabs: z.object({ open: z.array(z.string()), front: z.string() }), savedAt: z.number() });

export function readSaved(stored: Readonly<Record<string, unknown>>): Partial<Session> {
  const oneOf = <T>(list: readonly T[], key: string, fallback: T): T =>
    list.find((value) => value === stored[key]) ?? fallback;
  return {
    screen: oneOf(screens, 'screen', freshSession.screen),
    views: readViews(stored['views']),
    topic: typeof stored['topic'] === 'string' ? stored['topic'] : null,
    dockTab: oneOf(tabs, 'dockTab', freshSession.dockTab),
    dockHeights: readHeights(stored['dockHeights']),
    panes: readPanes(stored['panes']),
    isGossipShown: stored['isGossipShown'] !== false,
    theme: oneOf(themes, 'theme', freshSession.theme),
    textSize: oneOf(sizes, 'textSize', freshSession.textSize),
    reduceMotion: oneOf(motions, 'reduceMotion', freshSession.reduceMotion),
    density: oneOf(densities, 'density', freshSession.density),
    clockZone: oneOf(zones, 'clockZone', freshSession.clockZone),
    timeStyle: oneOf(timeStyles, 'timeStyle', freshSession.timeStyle),
    prefersUndo: stored['prefersUndo'] !== false,
    passed: z.array(z.string()).catch([]).parse(stored['passed']),
  };
}

/** Reads which view was last open on each screen. A screen ignores a saved view that no longer exists. */
function readViews(stored: unknown): Session['views'] {
  const fields = isObject(stored) ? stored : {};
  const views: Partial<Record<Screen, string>> = {};

  for (const screen of screens) {
    const view = fields[screen];
    if (typeof view === 'string') views[screen] = view;
  }

  return views;
}

function readPanes(stored: unknown): Session['panes'] {
  const fields = isObject(stored) ? stored : {};

  const readScreen = (screen: Screen): Panes => {
    const saved = fields[screen];
    if (!isObject(saved)) return freshSession.panes[screen];

    const read = (key: keyof Panes): boolean =>
      typeof saved[key] === 'boolean' ? saved[key] : freshSession.panes[screen][key];
    return { isInspectorOpen: read('isInspectorOpen'), isDockOpen: read('isDockOpen') };
  };

  return Object.fromEntries(screens.map((screen) => [screen, readScreen(screen)])) as Session['panes'];
}

function readHeights(stored: unknown): Session['dockHeights'] {
  const fields = isObject(stored) ? stored : {};

  const readHeight = (tab: DockTab): number => {
    const height = fields[tab];
    return typeof height === 'number' && height >= dockLimits.smallest
      ? Math.min(height, dockLimits.largest)
      : freshSession.dockHeights[tab];
  };

  return Object.fromEntries(tabs.map((tab) => [tab, readHeight(tab)])) as Session['dockHeights'];
}

/**
 * Applies the saved settings. If the app's window is not tall enough, the map's dock and a task's pipeline start
 * closed, unless the user has opened or closed a pane before.
 */
export function restoreSaved(stored: Readonly<Record<string, unknown>>, windowHeight: number): void {
  session.setState(readSaved(stored));
  const { panes, textSize } = session.getState();

  // A larger text size, which is in percent, leaves less room.
  const isLow = (windowHeight * 100) / textSize < lowBelow;
  const hasSavedPanes = stored['panes'] !== undefined;
  if (hasSavedPanes || !isLow) return;

  session.setState({
    panes: {
      ...panes,
      topology: { ...panes.topology, isDockOpen: false },
      tasks: { ...panes.tasks, isInspectorOpen: false },
    },
  });
}

/**
 * Applies the saved settings, then saves each later change after a short delay, or when the page is closed. Returns a
 * function that stops saving.
 */
export async function persistSettings(clusters: ClusterTabs): Promise<() => void> {
  const { window: hostLink } = clusters;
  const answer = await hostLink.request('settings.read', null);

  if (answer.ok) {
    restoreSaved(answer.value, window.innerHeight);
    const { data } = savedTabs.safeParse(answer.value);
    if (data !== undefined) clusters.restore(data.tabs, data.savedAt);
  } else if (answer.error.code === 'refused') {
    showNote({ title: 'Your settings can’t be loaded or saved.', original: answer.error.message, tone: 'bad' });
  }

  return saveChanges(clusters);
}

function saveChanges(clusters: ClusterTabs): () => void {
  const { window: hostLink } = clusters;
  const saved = () => ({ ...savedPart(session.getState()), tabs: clusters.saved });
  // Null while no change is waiting to be written.
  let timer: ReturnType<typeof setTimeout> | null = null;
  let lastJson = JSON.stringify(saved());

  const write = (): void => {
    if (timer === null) return;
    clearTimeout(timer);
    timer = null;
    void hostLink.request('settings.write', { ...saved(), savedAt: wallNow() });
  };

  const writeSoon = (): void => {
    const text = JSON.stringify(saved());
    if (text === lastJson) return;

    lastJson = text;
    if (timer !== null) clearTimeout(timer);
    timer = setTimeout(write, writeDelayMs);
  };

  const stops = [session.subscribe(writeSoon), clusters.store.subscribe(writeSoon)];
  window.addEventListener('pagehide', write);

  return () => {
    for (const stop of stops) stop();
    window.removeEventListener('pagehide', write);
    if (timer !== null) clearTimeout(timer);
  };
}
