import type { ReactElement } from 'react';
import { linkTo, windowLink, type HostLinks } from '../../../electron/contract/bridge.ts';
import { session } from '../../shared/app/session.ts';
import { feedWorld } from '../../state/store.ts';
import { wallNow } from '../../ui/clock.ts';
import { restoreSaved } from '../saved-settings.ts';
import { NotesPage } from './notes-page.tsx';

/** Opens the speaker's notes for one lab. The notes window reads the saved appearance settings, but saves nothing. */
export function openNotes(links: HostLinks, cluster: string): ReactElement {
  const bridge = linkTo(links, cluster);
  const feed = feedWorld(bridge, wallNow);
  bridge.watch((isConnected) => feed.setConnected(isConnected));
  links.show(cluster);

  // Settings belong to no cluster, so they are read through the window's own link to the host.
  void links.request(windowLink, 'settings.read', null).then((answer) => {
    if (answer.ok) restoreSaved(answer.value, window.innerHeight);
  });

  // Set `isPresenting`, so that the buttons of a presentation clicker also work in the notes window.
  session.setState({ cluster, isPresenting: true });
  document.title = 'Speaker notes';
  return <NotesPage lab={{ bridge, feed }} />;
}
