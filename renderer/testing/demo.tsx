/**
 * Shows the page with a fake host, so that every screen and state can be viewed without real processes:
 *   demo.html?scene=failover&theme=light&still=1&screen=alerts&dock=terminals
 * `still` stops the clock, so that two screenshots of the same state are identical.
 */
import '../ui/styles.css';
import { createRoot } from 'react-dom/client';
import { present } from '../../member/base/errors/assert.ts';
import { App } from '../frame/app.tsx';
import { restoreSaved } from '../frame/saved-settings.ts';
import { ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { session, type DockTab, type Screen } from '../shared/app/session.ts';
import { holdClock, wallNow } from '../ui/clock.ts';
import { FakeLinks } from './fake-links.ts';
import { openScene } from './scenes.ts';

const query = new URLSearchParams(location.search);
const isStill = query.get('still') !== null;
/** The frozen time: 14:36:04 on a fixed date, in this computer's time zone. */
const stillAt = new Date(2026, 10, 25, 14, 36, 4).getTime();
if (isStill) holdClock(() => stillAt);
document.documentElement.dataset['still'] = isStill ? 'yes' : 'no';

const host = openScene(query.get('scene') ?? 'topology', wallNow(), isStill ? 3_900 : 0);
const hosts = new Map([[host.cluster.state.lab.plan.name, host]]);
// Add a lab alongside the remote cluster, so that changes can be copied between them.
if (host.cluster.state.connection !== null) hosts.set('triangle-mon', openScene('topology', wallNow()));
const links = new FakeLinks(hosts, wallNow);
const tabs = new ClusterTabs(links, wallNow);
const feed = present(tabs.store.getState().tabs[0], 'the window has no tab').handle.feed;
restoreSaved(
  {
    theme: query.get('theme') ?? 'dark',
    screen: query.get('screen'),
    dockTab: query.get('dock'),
    textSize: Number(query.get('text') ?? 100),
  },
  window.innerHeight,
);
const screen = session.getState().screen satisfies Screen;
if (query.get('dock') !== null) {
  const panes = session.getState().panes;
  session.setState({
    dockTab: session.getState().dockTab satisfies DockTab,
    panes: { ...panes, [screen]: { ...panes[screen], isDockOpen: true } },
  });
}
const member = query.get('member');
if (member !== null) session.setState({ selection: { kind: 'member', name: member } });
const [a, b] = (query.get('link') ?? '').split('~');
if (a !== undefined && a !== '' && b !== undefined) session.setState({ selection: { kind: 'link', a, b } });
if (query.get('alert') !== null) session.setState({ alertKey: query.get('alert'), views: { alerts: 'history' } });
if (query.get('labs') !== null) session.setState({ isListShown: true });
if (query.get('present') !== null) session.setState({ isPresenting: true });
if (query.get('scenario') !== null) void host.bridge.request('scenario.start', { name: 'failover' });
if (query.get('lost') !== null) {
  setTimeout(() => {
    feed.setConnected(false);
    feed.live.setState({ connectionSince: wallNow() - 12_000 });
  }, 300);
}

if (!isStill) setInterval(() => links.advanceTo(wallNow()), 40);
else links.advanceTo(stillAt);

createRoot(present(document.getElementById('root'), 'the page has no root')).render(<App tabs={tabs} />);

// Lets screenshot scripts move the frozen clock or control the fake host.
Object.assign(window, {
  demo: { host, feed, session, tabs, advanceBy: (ms: number) => host.advanceTo(host.cluster.now + ms) },
});
