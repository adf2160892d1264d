// @vitest-environment jsdom
import { afterEach, expect, test, vi } from 'vitest';
import { aHost, aPlannedHost } from '../../electron/contract/testing/states.ts';
import { FakeHost } from '../testing/fake-host.ts';
import { FakeLinks } from '../testing/fake-links.ts';
import { ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { wallNow } from '../ui/clock.ts';
import { readSaved } from './read-settings.ts';
import { persistSettings, restoreSaved } from './saved-settings.ts';
import { freshSession, session } from '../shared/app/session.ts';

/** Opens the app on the lab `first`. The other labs are not running. */
function tabsOf(first: FakeHost, ...others: readonly string[]): ClusterTabs {
  session.setState(freshSession, true);
  const hosts = new Map([['first', first]]);
  for (const name of others) hosts.set(name, new FakeHost({ state: aPlannedHost() }));
  return new ClusterTabs(new FakeLinks(hosts, wallNow), wallNow);
}

afterEach(() => {
  session.setState(freshSession, true);
  vi.useRealTimers();
});

test('checks settings from the file: unknown words and wrong types become defaults', () => {
  expect(
    readSaved({
      theme: 'pink',
      textSize: 7,
      screen: 'gone',
      dockTab: 3,
      panes: 'none',
      dockHeights: { logs: -4 },
      topic: {},
      isGossipShown: 'no',
      clockZone: 'mars',
      timeStyle: 4,
      prefersUndo: 'no',
    }),
  ).toEqual({
    views: {},
    passed: [],
    prefersUndo: true,
    theme: 'system',
    textSize: 100,
    screen: 'topology',
    dockTab: 'timeline',
    panes: freshSession.panes,
    dockHeights: freshSession.dockHeights,
    topic: null,
    isGossipShown: true,
    reduceMotion: 'system',
    density: 'comfortable',
    clockZone: 'local',
    timeStyle: 'absolute',
  });
});

test('restores what the user chose', () => {
  const saved = readSaved({
    theme: 'light',
    textSize: 130,
    screen: 'alerts',
    panes: { topology: { isDockOpen: false } },
  });
  expect([saved.theme, saved.textSize, saved.screen, saved.panes?.topology]).toEqual([
    'light',
    130,
    'alerts',
    { isInspectorOpen: true, isDockOpen: false },
  ]);
});

test('in a low window the dock starts closed, unless it was opened or closed before', () => {
  restoreSaved({}, 700);
  expect(session.getState().panes.topology.isDockOpen).toBe(false);
  restoreSaved({ panes: { topology: { isDockOpen: true } } }, 700);
  expect(session.getState().panes.topology.isDockOpen).toBe(true);
});

test('saves a setting once it has stopped changing, and never saves temporary state', async () => {
  vi.useFakeTimers();
  const host = new FakeHost({ settings: { theme: 'light' } });
  const stop = await persistSettings(tabsOf(host));
  expect(session.getState().theme).toBe('light');
  session.setState({ isPaletteOpen: true });
  session.setState({ theme: 'dark' });
  session.setState({ textSize: 115 });
  await vi.advanceTimersByTimeAsync(1_000);
  const written = host.asked.filter((each) => each.name === 'settings.write');
  expect(written).toHaveLength(1);
  expect(written[0]?.input).toMatchObject({ theme: 'dark', textSize: 115 });
  stop();
});

test('saves the last change when the page is closed at once', async () => {
  vi.useFakeTimers();
  const host = new FakeHost({ settings: {} });
  const stop = await persistSettings(tabsOf(host));
  session.setState({ timeStyle: 'relative' });
  window.dispatchEvent(new Event('pagehide'));
  const written = host.asked.filter((each) => each.name === 'settings.write');
  expect(written.map(({ input }) => input)).toEqual([expect.objectContaining({ timeStyle: 'relative' })]);
  stop();
});

test('opens the same tabs after a restart, with the same tab and screen in front', async () => {
  vi.useFakeTimers();
  const host = new FakeHost({ state: aPlannedHost() });
  const before = tabsOf(host, 'closed', 'deleted', 'behind', 'front');
  const stop = await persistSettings(before);
  for (const name of ['closed', 'deleted', 'behind', 'front']) before.open(name);
  session.setState({ screen: 'tasks' });
  await vi.advanceTimersByTimeAsync(1_000);
  before.close('closed');
  await vi.advanceTimersByTimeAsync(1_000);
  stop();

  const after = tabsOf(host, 'closed', 'behind', 'front');
  (await persistSettings(after))();
  expect(after.store.getState().tabs.map(({ name }) => name)).toEqual(['first', 'behind', 'front']);
  expect(session.getState()).toMatchObject({ cluster: 'front', screen: 'tasks' });
});

test('a lab that was started after the tabs were saved stays in front', async () => {
  const settings = { tabs: { open: ['other'], front: 'other' }, savedAt: -1 };
  const tabs = tabsOf(new FakeHost({ state: aHost(), settings }), 'other');
  (await persistSettings(tabs))();
  expect(tabs.saved).toEqual({ open: ['first', 'other'], front: 'first' });
});
