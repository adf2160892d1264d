/** Reads the saved settings. They come from a file, so each value is checked before use. */
import { z } from 'zod';
import { isObject } from '../../member/base/values/shape.ts';
import {
  dockLimits,
  freshSession,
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

const screens = Object.keys(freshSession.panes) as readonly Screen[];
const dockTabs = Object.keys(freshSession.dockHeights) as readonly DockTab[];
const themes: readonly ThemeChoice[] = ['system', 'dark', 'light'];
const motions: readonly MotionChoice[] = ['system', 'on', 'off'];
const densities: readonly Density[] = ['comfortable', 'compact'];
const zones: readonly ClockZone[] = ['local', 'utc'];
const timeStyles: readonly TimeStyle[] = ['absolute', 'relative'];
const sizes: readonly TextSize[] = [90, 100, 115, 130];

export function readSaved(stored: Readonly<Record<string, unknown>>): Partial<Session> {
  const oneOf = <T>(list: readonly T[], key: string, fallback: T): T =>
    list.find((value) => value === stored[key]) ?? fallback;
  return {
    screen: oneOf(screens, 'screen', freshSession.screen),
    views: readViews(stored['views']),
    topic: typeof stored['topic'] === 'string' ? stored['topic'] : null,
    dockTab: oneOf(dockTabs, 'dockTab', freshSession.dockTab),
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

  return Object.fromEntries(dockTabs.map((tab) => [tab, readHeight(tab)])) as Session['dockHeights'];
}
