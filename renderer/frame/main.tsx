/** The page’s entry point. It connects to the host, restores the settings and renders the app. */
import { paceDrawing } from '../ui/rest.ts';
import '../ui/styles.css';
import { StrictMode, type ReactElement } from 'react';
import { createRoot } from 'react-dom/client';
import { present } from '../../member/base/errors/assert.ts';
import { openBridge } from '../bridge/open-bridge.ts';
import { ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { notesKey } from '../shared/lesson-player/notes-button.tsx';
import { wallNow } from '../ui/clock.ts';
import { App } from './app.tsx';
import { followBrowserHistory, shownBefore } from './browser-history.ts';
import { persistSettings } from './saved-settings.ts';
import { openNotes } from './notes/open-notes.tsx';
import { followPlaces } from './open-place.ts';
import { followUnsaved, textDrafts } from '../shared/app/drafts.ts';
import { persistDrafts } from '../shared/app/persist-drafts.ts';
import { newTaskDrafts } from '../shared/rules/new-task.ts';

/** Renders the app itself, or only the speaker's notes if this page was opened to show them. */
function content(): ReactElement {
  const links = openBridge();
  const notesCluster = new URLSearchParams(window.location.search).get(notesKey);
  if (notesCluster !== null) return openNotes(links, notesCluster);

  const clusterBeforeReload = shownBefore(window.history);
  const tabs = new ClusterTabs(links, wallNow, clusterBeforeReload);
  skipNeedlessDrawing(tabs);
  restoreOnceConnected(tabs);

  // The desktop app asks before it closes a window that has unsaved drafts.
  followUnsaved((count) => window.desktop?.setUnsaved(count));

  return <App tabs={tabs} />;
}

/** Saves CPU: while the page is hidden, or idle between two drawings, no tab passes new state on to its components. */
function skipNeedlessDrawing(tabs: ClusterTabs): void {
  paceDrawing((isPaused) => {
    for (const { handle } of tabs.store.getState().tabs) handle.feed.setHidden(isPaused);
  });
}

/** Restores the window when the host first answers, and not again after a reconnection. */
function restoreOnceConnected(tabs: ClusterTabs): void {
  const { window: hostLink } = tabs;
  let isRestored = false;

  hostLink.watch((isConnected) => {
    if (!isConnected || isRestored) return;

    isRestored = true;
    void restoreWindow(tabs);
  });
}

/** Restores the drafts and settings of the last session, and keeps saving them. */
async function restoreWindow(tabs: ClusterTabs): Promise<void> {
  const { window: hostLink } = tabs;
  void persistDrafts(hostLink, textDrafts);
  void persistDrafts(hostLink, newTaskDrafts);

  // Load the settings first, so that the browser history starts with the screen that was open last time.
  await persistSettings(tabs);
  followBrowserHistory(window, tabs);

  // From now on, links and notifications may open a screen.
  followPlaces(window.desktop, tabs);
}

const root = present(document.getElementById('root'), 'the page has no root');
createRoot(root).render(<StrictMode>{content()}</StrictMode>);
