/** The page’s entry point. It connects to the host, restores the settings and renders the app. */
import { paceDrawing } from '../ui/rest.ts';
import '../ui/styles.css';
import { StrictMode, type ReactElement } from 'react';
import { createRoot } from 'react-dom/client';
import { present } from '../../member/base/assert.ts';
import { openBridge } from '../bridge/open-bridge.ts';
import { ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { notesKey } from '../shared/player/notes-button.tsx';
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

  const tabs = new ClusterTabs(links, wallNow, shownBefore(window.history));
  followUnsaved((count) => window.desktop?.setUnsaved(count));
  paceDrawing((isHeld) => {
    for (const { handle } of tabs.store.getState().tabs) handle.feed.setHidden(isHeld);
  });

  let isRestored = false;

  tabs.window.watch((isConnected) => {
    if (!isConnected || isRestored) return;

    isRestored = true;
    void restoreWindow(tabs);
  });

  return <App tabs={tabs} />;
}

/** Restores the drafts and settings of the last session, and keeps saving them. */
async function restoreWindow(tabs: ClusterTabs): Promise<void> {
  void persistDrafts(tabs.window, textDrafts);
  void persistDrafts(tabs.window, newTaskDrafts);

  // Load the settings first, so that the browser history starts with the screen that was open last time.
  await persistSettings(tabs);
  followBrowserHistory(window, tabs);
  followPlaces(window.desktop, tabs);
}

createRoot(present(document.getElementById('root'), 'the page has no root')).render(
  <StrictMode>{content()}</StrictMode>,
);
