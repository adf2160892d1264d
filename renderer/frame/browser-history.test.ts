// @vitest-environment jsdom
import { afterEach, expect, test } from 'vitest';
import { followBrowserHistory } from './browser-history.ts';
import { freshSession, goTo, select, session } from '../shared/app/session.ts';

afterEach(() => session.setState(freshSession, true));

const returned = () => new Promise((resolve) => window.addEventListener('popstate', resolve, { once: true }));

test("the browser's Back button returns to the previous screen, and leaves presenter mode", async () => {
  session.setState({ cluster: 'triangle-mon', screen: 'alerts' });
  const stop = followBrowserHistory(window, { open: () => undefined });
  goTo('topology');
  session.setState({ isPresenting: true });
  const shown = (): unknown[] => [session.getState().screen, session.getState().isPresenting];
  for (const expected of [
    ['topology', false],
    ['alerts', false],
  ]) {
    const back = returned();
    window.history.back();
    await back;
    expect(shown()).toEqual(expected);
  }
  const forward = returned();
  window.history.forward();
  await forward;
  expect(shown()).toEqual(['topology', false]);
  stop();
});

test('selecting a member opens the inspector, even as a drawer in a narrow window', () => {
  select({ kind: 'member', name: 'kapacitor-2' });
  expect([session.getState().isDrawerOpen, session.getState().panes.topology.isInspectorOpen]).toEqual([true, true]);
});
