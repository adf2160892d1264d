/** Opens the target of a link or notification. It only navigates: no lab is created, started or stopped. */
import { Link2Off } from 'lucide-react';
import type { Place } from '../../electron/contract/app-link.ts';
import type { Desktop } from '../../electron/contract/desktop.ts';
import type { ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { goTo, isScreen, openAlert, openDetails } from '../shared/app/session.ts';
import { showMoment } from '../shared/past-view/show-moment.ts';
import { showNote } from '../ui/toasts.tsx';

/**
 * Starts handling the desktop app's navigation requests (links and notifications), but only once the list of labs and
 * connections has loaded.
 */
export function followPlaces(desktop: Pick<Desktop, 'onOpen'> | undefined, tabs: ClusterTabs): void {
  const begin = (): void => desktop?.onOpen((place) => openPlace(tabs, place));
  if (tabs.store.getState().list !== null) return begin();

  const stop = tabs.store.subscribe(({ list }) => {
    if (list === null) return;
    stop();
    begin();
  });
}

function openPlace(tabs: ClusterTabs, { cluster, at, screen, alert, member }: Place): void {
  const name = tabFor(tabs, cluster);
  if (name === null) {
    showNote({
      title: `There is no lab or connection named ${cluster} here.`,
      text: 'If it is someone else’s lab, ask them to save its history with “Save film” and send you the file.',
      icon: Link2Off,
      tone: 'bad',
    });
    return;
  }

  tabs.open(name);
  const tab = tabs.look(name);
  const { replay } = tab.handle.feed;

  // A link with a time shows that moment, and any other shows the present. A saved film has no present.
  if (at !== null) showMoment(replay, cluster, at);
  else if (!replay.isFilm) replay.leave();

  if (screen !== null && isScreen(screen)) goTo(screen);
  if (screen === 'firing') goTo('alerts', 'firing');
  if (alert !== null) openAlert(alert);
  if (member !== null) openDetails({ kind: 'member', name: member });
}

/**
 * The tab to open for a link. If the linked lab is not on this computer (a colleague's, say), looks for an open tab
 * that plays its saved film. Null if there is none.
 */
function tabFor(tabs: ClusterTabs, cluster: string): string | null {
  const { list, tabs: open } = tabs.store.getState();
  const isOnThisComputer = list?.clusters.some(({ name }) => name === cluster) === true;
  if (isOnThisComputer) return cluster;

  const film = open.find(({ isFilm, handle }) => isFilm && handle.feed.live.getState().host?.lab.plan.name === cluster);
  return film?.name ?? null;
}
