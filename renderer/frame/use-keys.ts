/** The app’s keyboard shortcuts. None takes a key that the focused text field or terminal needs. */
import { useEffect } from 'react';
import { useTabs, type ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { hasMod, isInTerminal, isTyping } from '../shared/app/keys.ts';
import { presentHost, useLab, type LabHandle } from '../shared/app/lab-context.tsx';
import { goTo, openManual, openTerminal, session, toggleDock, togglePresenter } from '../shared/app/session.ts';
import { actionsOf, type Actions } from '../shared/app/use-actions.tsx';
import { toggleInspector } from '../shared/app/use-inspector.ts';
import { chooseFile } from '../shared/files/open-file.ts';
import { chooseFolder } from '../shared/project/use-project.ts';
import { focusNextRegion } from './focus-next-region.ts';
import { mainScreens, viewTabsOf, type ScreenPlace } from './places.tsx';

/** What a key does. The functions below return null for a key that they leave to the page. */
type KeyAction = () => void;

export function useKeys(isLabOpen: boolean): void {
  const lab = useLab();
  const tabs = useTabs();

  useEffect(() => {
    const onKey = (event: KeyboardEvent): void => {
      // Windows reports AltGr, which types characters, as Ctrl and Alt.
      if (event.isComposing || event.getModifierState('AltGraph')) return;

      let action = windowAction(event, tabs);
      if (isLabOpen) action ??= clusterAction(event, lab);
      if (action === null) return;

      event.preventDefault();
      event.stopPropagation();
      action();
    };

    window.addEventListener('keydown', onKey, { capture: true });
    return () => window.removeEventListener('keydown', onKey, { capture: true });
  }, [lab, tabs, isLabOpen]);
}

/** Whether the key is pressed with Ctrl (⌘ on a Mac), and with neither Shift nor Alt. */
function hasOnlyMod(event: KeyboardEvent): boolean {
  return hasMod(event) && !event.shiftKey && !event.altKey;
}

/** The keys that work on Home too. */
function windowAction(event: KeyboardEvent, tabs: ClusterTabs): KeyAction | null {
  const key = event.key.toLowerCase();
  const step = event.shiftKey ? -1 : 1;

  // Both Ctrl K and Ctrl Shift P open the palette.
  const paletteKey = event.shiftKey ? 'p' : 'k';
  if (hasMod(event) && !event.altKey && key === paletteKey) return () => session.setState({ isPaletteOpen: true });
  if (key === '?' && !hasMod(event) && !isTyping(event.target)) return () => session.setState({ isKeyTableOpen: true });
  if (key === 'tab' && event.ctrlKey) return () => tabs.openNext(step);
  if (key === 'f6') return () => focusNextRegion(step);

  // A terminal needs all other keys itself.
  if (isInTerminal(event.target)) return null;

  const { cluster, isListShown: isOnHome } = session.getState();
  if (key === 'f1') return () => openManual();
  if (key === 'o' && hasOnlyMod(event)) return () => chooseFile(tabs);

  // This works only in the desktop app, because a browser keeps Ctrl W for its own tabs.
  if (key === 'w' && hasOnlyMod(event) && !isOnHome) return () => tabs.close(cluster);
  return null;
}

/** The keys that need an open lab or connection. */
function clusterAction(event: KeyboardEvent, lab: LabHandle): KeyAction | null {
  const { replay, store } = lab.feed;
  const host = presentHost(store.getState());
  const isLab = host.connection === null;
  const key = event.key.toLowerCase();
  const hasModAndShift = hasMod(event) && event.shiftKey;

  if (key === 'f11' || (hasModAndShift && key === 'e')) return replay.isPast ? null : togglePresenter;

  // On a Mac, ⌥ turns a digit into another character, so use the key's position.
  const digit = event.metaKey ? event.code.replace('Digit', '') : key;
  if (hasMod(event) && event.altKey && /^[1-9]$/.test(digit)) {
    const member = host.members[Number(digit) - 1];
    return member === undefined ? null : () => openTerminal(member.name);
  }

  // A terminal needs all other keys itself.
  if (isInTerminal(event.target)) return null;

  const canReturnToLive = replay.isPast && !replay.isFilm && !isTyping(event.target);
  if (key === 'escape' && canReturnToLive && !hasOverlay()) return () => replay.leave();
  if (hasModAndShift && key === 'h') return () => void actionsOf(lab).healAll();
  if (hasModAndShift && key === 'o' && isLab && !replay.isPast) return () => chooseFolder('open');

  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (event.altKey && step !== undefined) return isTyping(event.target) ? null : () => window.history.go(step);

  return hasOnlyMod(event) ? modAction(event, actionsOf(lab), isLab) : null;
}

/** Ctrl with a letter, or with the number of a screen. */
function modAction({ key, target }: KeyboardEvent, actions: Actions, isLab: boolean): KeyAction | null {
  switch (key.toLowerCase()) {
    case 'z':
      return isTyping(target) ? null : () => void actions.undo();
    case 'j':
      return toggleDock;
    case 'i':
      return toggleInspector;
    case 'f':
      // An editor has a search of its own.
      return target instanceof Element && target.closest('.cm-editor') ? null : filterAction();
    default:
      return screenAction(key, isLab);
  }
}

/** A digit opens the screen with that number. If that screen is shown already, it opens the screen's next view. */
function screenAction(key: string, isLab: boolean): KeyAction | null {
  if (!/^\d$/.test(key)) return null;

  const place = mainScreens(isLab)[Number(key) - 1];
  if (place === undefined) return null;

  const isShown = place.id === session.getState().screen;
  return () => goTo(place.id, isShown ? nextView(place) : undefined);
}

function hasOverlay(): boolean {
  return document.querySelector('[role="dialog"],[role="alertdialog"],[role="menu"]') !== null;
}

function nextView(place: ScreenPlace): string | undefined {
  const ids = viewTabsOf(place).map(({ id }) => id);
  const shown = session.getState().views[place.id] ?? ids[0];
  const shownIndex = ids.findIndex((id) => id === shown);
  return ids[(shownIndex + 1) % ids.length];
}

/**
 * Returns an action that focuses the filter field of the current screen or pane. Returns null if there is no such
 * field, so that the browser's own search opens.
 */
function filterAction(): KeyAction | null {
  const field = document.querySelector<HTMLInputElement>('main [data-filter]');
  return field === null ? null : () => field.focus();
}
