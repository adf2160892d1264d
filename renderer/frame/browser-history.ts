/**
 * Each screen gets a browser history entry, so the Back button, Alt+Left and the mouse's back button return to the
 * previous screen instead of leaving the app.
 */
import type { ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { session, type Session } from '../shared/app/session.ts';

/** What a history entry remembers. `isListShown` means Home, and `cluster` is empty until the first one opens. */
type Place = Pick<Session, 'cluster' | 'isListShown' | 'screen' | 'isPresenting'>;

const placeOf = ({ cluster, isListShown, screen, isPresenting }: Session): Place => ({
  cluster,
  isListShown,
  screen,
  isPresenting,
});

/** The cluster that this page showed before it was reloaded. */
export function shownBefore(history: Pick<History, 'state'>): string | null {
  return (history.state as Partial<Place> | null)?.cluster ?? null;
}

/** Whether a move from one place to another adds a history entry, replaces the current one, or is no move at all. */
function historyChange(before: Place, now: Place): 'push' | 'replace' | 'none' {
  const isSameScreen =
    now.screen === before.screen && now.cluster === before.cluster && now.isListShown === before.isListShown;
  if (isSameScreen && now.isPresenting === before.isPresenting) return 'none';

  // Leaving a presentation adds no entry. Nor does the first cluster, which the app opens by itself.
  const hasLeftPresenter = isSameScreen && before.isPresenting;
  const isFirstCluster = before.cluster === '';
  return hasLeftPresenter || isFirstCluster ? 'replace' : 'push';
}

/** Keeps the browser history in sync with the current screen. Returns a function that stops the syncing. */
export function followBrowserHistory(
  page: Pick<Window, 'history' | 'addEventListener' | 'removeEventListener'>,
  tabs: Pick<ClusterTabs, 'open'>,
): () => void {
  // True while this file applies a history entry, which must not add a new one.
  let isReturning = false;
  page.history.replaceState(placeOf(session.getState()), '');

  const stop = session.subscribe((now, before) => {
    if (isReturning) return;

    const change = historyChange(before, now);
    if (change === 'push') page.history.pushState(placeOf(now), '');
    if (change === 'replace') page.history.replaceState(placeOf(now), '');
  });

  const onReturn = (event: PopStateEvent): void => {
    // Only this file sets the state of history entries. An entry without state either predates the app or was created
    // by a change to the URL's #anchor.
    const place = event.state as Place | null;
    if (place === null) return;

    isReturning = true;
    if (place.cluster !== session.getState().cluster) tabs.open(place.cluster);
    session.setState({ ...place, isDockMaximised: false, isDrawerOpen: false });
    isReturning = false;
  };

  page.addEventListener('popstate', onReturn);

  return () => {
    stop();
    page.removeEventListener('popstate', onReturn);
  };
}
