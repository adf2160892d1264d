/** Opens the files that the app knows: films, lab profiles and scenarios. A toast says why a file is refused. */
import { CircleX, Clapperboard } from 'lucide-react';
import { openFilm } from '../../state/replay/film-file.ts';
import { showNote } from '../../ui/toasts.tsx';
import type { ClusterTabs } from '../app/cluster-tabs.ts';
import { goTo, session } from '../app/session.ts';
import { noteFilmRefused } from '../past-view/film-tab.ts';
import { readChosenFile } from './chosen-file.ts';

/** Opens a saved film in its own tab. This works on any computer and needs no lab. */
async function openFilmFile(tabs: ClusterTabs, file: File): Promise<void> {
  const opened = await openFilm(file);
  if (opened.ok) tabs.showFilm(opened.value);
  else noteFilmRefused(file.name, opened.error);
}

/** Opens a lab profile as a new lab in its own tab, without starting it. Resolves with its name, or null. */
export async function openProfileFile(tabs: ClusterTabs, file: File): Promise<string | null> {
  const text = await readChosenFile(file, 'yaml');
  if (text === null) return null;
  const opened = await tabs.window.request('clusters.openProfile', { name: file.name, text });
  if (opened.ok) tabs.open(opened.value.name);
  else refuse(file, opened.error.message);
  return opened.ok ? opened.value.name : null;
}

/** Adds a scenario to the list of the lab in front. */
export async function openScenarioFile(tabs: ClusterTabs, file: File): Promise<void> {
  const { cluster } = session.getState();
  const isLab = tabs.store
    .getState()
    .list?.clusters.some(({ name, connection }) => name === cluster && connection === null);
  if (isLab !== true)
    return refuse(file, 'A scenario plays on a lab. Switch to a lab’s tab, then open the file again.');
  const text = await readChosenFile(file, 'yaml');
  if (text === null) return;
  const opened = await tabs.look(cluster).handle.bridge.request('scenario.open', { name: file.name, text });
  if (!opened.ok) return refuse(file, opened.error.message);
  goTo('scenarios');
  showNote({ title: `Added ${file.name} to the scenarios.`, icon: Clapperboard });
}

const openers = {
  '.kapfilm': openFilmFile,
  '.kaplab': openProfileFile,
  '.yml': openScenarioFile,
  '.yaml': openScenarioFile,
};

export const knownEndings = Object.keys(openers).join();

export async function openFile(tabs: ClusterTabs, file: File): Promise<void> {
  const [, open] = Object.entries(openers).find(([ending]) => file.name.toLowerCase().endsWith(ending)) ?? [];
  if (open === undefined) refuse(file, 'Choose a film (.kapfilm), a lab profile (.kaplab) or a scenario (.yml).');
  else await open(tabs, file);
}

/** Lets the user choose any of these files. */
export function chooseFile(tabs: ClusterTabs): void {
  const field = Object.assign(document.createElement('input'), { type: 'file', accept: knownEndings });
  field.addEventListener('change', () => {
    const file = field.files?.[0];
    if (file !== undefined) void openFile(tabs, file);
  });
  field.click();
}

function refuse(file: File, reason: string): void {
  showNote({ title: `Could not open ${file.name}.`, original: reason, icon: CircleX, tone: 'bad' });
}
