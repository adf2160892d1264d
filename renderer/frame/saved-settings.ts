/** Applies the saved settings and tabs when the window opens, and saves them as they change. */
import { z } from 'zod';
import type { ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { lowBelow } from '../shared/app/frame-context.tsx';
import { savedPart, session } from '../shared/app/session.ts';
import { wallNow } from '../ui/clock.ts';
import { showNote } from '../ui/toasts.tsx';
import { readSaved } from './read-settings.ts';

const writeDelayMs = 400;

const savedTabs = z.object({ tabs: z.object({ open: z.array(z.string()), front: z.string() }), savedAt: z.number() });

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
  const currentSettings = () => ({ ...savedPart(session.getState()), tabs: clusters.saved });

  // Null while no change is waiting to be written.
  let timer: ReturnType<typeof setTimeout> | null = null;
  let lastJson = JSON.stringify(currentSettings());

  const writeIfWaiting = (): void => {
    if (timer === null) return;
    clearTimeout(timer);
    timer = null;
    void hostLink.request('settings.write', { ...currentSettings(), savedAt: wallNow() });
  };

  const writeSoon = (): void => {
    const text = JSON.stringify(currentSettings());
    if (text === lastJson) return;

    lastJson = text;
    if (timer !== null) clearTimeout(timer);
    timer = setTimeout(writeIfWaiting, writeDelayMs);
  };

  const stops = [session.subscribe(writeSoon), clusters.store.subscribe(writeSoon)];
  window.addEventListener('pagehide', writeIfWaiting);

  return () => {
    for (const stop of stops) stop();
    window.removeEventListener('pagehide', writeIfWaiting);
    if (timer !== null) clearTimeout(timer);
  };
}
