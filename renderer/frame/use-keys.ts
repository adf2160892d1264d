import { useEffect } from 'react';
import type { HostState } from '../../electron/contract/state.ts';
import { useTabs, type ClusterTabs } from '../shared/app/cluster-tabs.ts';
import { hasMod, isInTerminal, isTyping } from '../shared/app/keys.ts';
import { presentHost, useLab } from '../shared/app/lab-context.tsx';
import { goTo, openManual, openTerminal, session, toggleDock, togglePresenter } from '../shared/app/session.ts';
import { chooseFile } from '../shared/files/open-file.ts';
import { mainScreens, viewTabsOf, type ScreenPlace } from './places.tsx';
import type { Replay } from '../state/replay.ts';
import { actionsOf, type Actions } from '../shared/app/use-actions.tsx';
import { toggleInspector } from '../shared/app/use-inspector.ts';
import { chooseFolder } from '../shared/project/use-project.ts';

type Run = () => void;

/** The app's keyboard shortcuts. None takes a key that the text field or the shell with the focus needs. */
export function useKeys(isLabOpen: boolean): void {
  const lab = useLab();
  const tabs = useTabs();
  useEffect(() => {
    const actions = actionsOf(lab);
    const onKey = (event: KeyboardEvent): void => {
      // Windows reports AltGr, which types characters, as Ctrl and Alt.
      if (event.isComposing || event.getModifierState('AltGraph')) return;
      const run =
        everywhere(event, tabs) ??
        (isLabOpen ? inLab(event, actions, lab.feed.replay, () => presentHost(lab.feed.store.getState())) : null);
      if (run === null) return;
      event.preventDefault();
      event.stopPropagation();
      run();
    };
    window.addEventListener('keydown', onKey, true);
    return () => window.removeEventListener('keydown', onKey, true);
  }, [lab, tabs, isLabOpen]);
}

function everywhere(event: KeyboardEvent, tabs: ClusterTabs): Run | null {
  const key = event.key.toLowerCase();
  if (hasMod(event) && !event.altKey && ((key === 'k' && !event.shiftKey) || (key === 'p' && event.shiftKey)))
    return () => session.setState({ isPaletteOpen: true });
  if (hasMod(event) && key === 'o' && !event.altKey && !event.shiftKey && !isInTerminal(event.target))
    return () => chooseFile(tabs);
  // A browser keeps this key for its own tabs.
  if (hasMod(event) && key === 'w' && !event.altKey && !event.shiftKey && !isInTerminal(event.target))
    return session.getState().isListShown ? null : () => tabs.close(session.getState().cluster);
  if (event.key === '?' && !isTyping(event.target) && !hasMod(event))
    return () => session.setState({ isKeyTableOpen: true });
  if (event.ctrlKey && event.key === 'Tab') return () => tabs.openNext(event.shiftKey ? -1 : 1);
  if (event.key === 'F1' && !isInTerminal(event.target)) return () => openManual();
  if (event.key === 'F6') return () => nextRegion(event.shiftKey ? -1 : 1);
  return null;
}

function inLab(event: KeyboardEvent, actions: Actions, replay: Replay, host: () => HostState): Run | null {
  const key = event.key.toLowerCase();
  const { screen } = session.getState();
  if (event.key === 'F11' || (hasMod(event) && event.shiftKey && key === 'e'))
    return replay.isPast ? null : togglePresenter;
  // On a Mac, ⌥ turns a digit into another character, so use the key's position.
  const digit = event.metaKey ? event.code.replace('Digit', '') : key;
  if (hasMod(event) && event.altKey && /^[1-9]$/.test(digit)) {
    const name = host().members[Number(digit) - 1]?.name;
    return name === undefined ? null : () => openTerminal(name);
  }
  if (isInTerminal(event.target)) return null;
  if (event.key === 'Escape' && replay.isPast && !replay.isFilm && !isTyping(event.target) && !hasOverlay())
    return () => replay.leave();
  if (hasMod(event) && event.shiftKey && key === 'h') return () => void actions.healAll();
  if (hasMod(event) && event.shiftKey && key === 'o' && host().connection === null && !replay.isPast)
    return () => chooseFolder('open');
  const step = { ArrowLeft: -1, ArrowRight: 1 }[event.key];
  if (event.altKey && step !== undefined) return isTyping(event.target) ? null : () => window.history.go(step);
  if (!hasMod(event) || event.shiftKey || event.altKey) return null;
  if (key === 'z') return isTyping(event.target) ? null : () => void actions.undo();
  if (key === 'j') return toggleDock;
  if (key === 'i') return toggleInspector;
  // An editor has a search of its own.
  if (key === 'f') return event.target instanceof Element && event.target.closest('.cm-editor') ? null : focusFilter();
  const target = mainScreens(host().connection === null)[Number(key) - 1];
  return target === undefined ? null : () => goTo(target.id, target.id === screen ? nextView(target) : undefined);
}

function hasOverlay(): boolean {
  return document.querySelector('[role="dialog"],[role="alertdialog"],[role="menu"]') !== null;
}

/** Pressing the shortcut for the current screen switches to that screen's next view. */
function nextView(place: ScreenPlace): string | undefined {
  const ids = viewTabsOf(place).map(({ id }) => id);
  const shown = session.getState().views[place.id] ?? ids[0];
  return ids[(ids.findIndex((id) => id === shown) + 1) % ids.length];
}

/**
 * Returns an action that focuses the filter field of the current screen or pane. Returns null if there is no such
 * field, so that the browser's own search opens.
 */
function focusFilter(): Run | null {
  const field = document.querySelector<HTMLInputElement>('main [data-filter]');
  return field === null ? null : () => field.focus();
}

function nextRegion(step: 1 | -1): void {
  const regions = [...document.querySelectorAll<HTMLElement>('[data-region]:not([data-region="main"])')].filter(
    (region) => region.offsetParent !== null || region.getClientRects().length > 0,
  );
  if (regions.length === 0) return;
  const at = regions.findLastIndex((region) => region.contains(document.activeElement));
  const next = regions[(at + step + regions.length) % regions.length];
  if (next === undefined) return;
  const inside = next.querySelector<HTMLElement>('[tabindex="0"], button:not([tabindex="-1"]), a[href], input');
  if (inside !== null) inside.focus();
  else {
    next.tabIndex = -1;
    next.focus();
  }
}
