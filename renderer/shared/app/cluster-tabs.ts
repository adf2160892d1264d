/**
 * The app's tabs, one for each open cluster. Each tab has its own connection, its own copy of the cluster's state, and
 * its own colour. The active tab's UI state (screen, selection, panes) lives in the session. The other tabs' UI state
 * is stored here.
 */
import { createContext, useContext } from 'react';
import { createStore, type StoreApi } from 'zustand/vanilla';
import { useStore } from 'zustand';
import { linkTo, windowLink, type HostLinks, type LabLink } from '../../../electron/contract/bridge.ts';
import type { ClusterList } from '../../../electron/contract/state.ts';
import { assert } from '../../../member/base/errors/assert.ts';
import { FilmReader, type OpenedFilm } from '../../state/replay/film-file.ts';
import { feedFilm, feedWorld } from '../../state/store.ts';
import { showNote } from '../../ui/toasts.tsx';
import { filmBridge, noteFilmRefused } from '../past-view/film-tab.ts';
import { notePassed } from './course.ts';
import type { LabHandle } from './lab-context.tsx';
import { presentOnly } from '../past-view/present-only.ts';
import { forget } from '../query/query-client.ts';
import { freshTab, goTo, isScreen, session, tabPart, type TabPart } from './session.ts';

export interface ClusterTab {
  readonly name: string;
  readonly handle: LabHandle;
  /** An index into the list of colours. Tabs share a colour only if there are more tabs than colours. */
  readonly hue: number;
  /** Whether the tab shows a saved film instead of a lab. */
  readonly isFilm: boolean;
}

export interface TabsState {
  /** All clusters that can be opened; null until the host has responded. */
  readonly list: ClusterList | null;
  readonly tabs: readonly ClusterTab[];
}

/** The tabs to reopen the next time the app starts. */
export interface SavedTabs {
  readonly open: readonly string[];
  readonly front: string;
}

const hueCount = 6;

export function hueOf({ hue }: ClusterTab): string {
  return `var(--kl-hue-${hue + 1})`;
}

export class ClusterTabs {
  readonly store: StoreApi<TabsState> = createStore<TabsState>(() => ({ list: null, tabs: [] }));
  /** The host connection for calls that are not specific to one cluster, such as reading the settings. */
  readonly window: LabLink;
  readonly openedAt: number;
  private readonly links: HostLinks;
  private readonly now: () => number;
  private readonly resting = new Map<string, TabPart>();
  private readonly isReloaded: boolean;
  /** Saved tabs that will be restored once the list of clusters arrives. */
  private waiting: { readonly saved: SavedTabs; readonly savedAt: number } | null = null;

  /** The `remembered` parameter names the tab that this page showed before it was reloaded. */
  constructor(links: HostLinks, now: () => number, remembered: string | null = null) {
    this.links = links;
    this.now = now;
    this.openedAt = now();
    this.isReloaded = remembered !== null;
    this.window = linkTo(links, windowLink);
    this.window.subscribe('clusters', null, (list) => {
      const isFirst = this.store.getState().list === null;
      const { film } = this.store.getState().list ?? { film: null };
      // Refresh the tab colours. A new connection's tab opens before its colour appears in the list, and the user can
      // change the colour later.
      const tabs = this.store.getState().tabs.map((tab) => {
        const hue = chosenHue(list, tab.name) ?? tab.hue;
        return hue === tab.hue ? tab : { ...tab, hue };
      });
      this.store.setState({ list, tabs });
      if (isFirst) this.begin(list, remembered);
      if (list.film !== null && list.film !== film) this.readFilm(list.film);
    });
  }

  /**
   * The tabs to save, except those that play a saved film. Null if only the default tab is open,
   * because the app always opens that one.
   */
  get saved(): SavedTabs | null {
    const { list, tabs } = this.store.getState();
    if (list === null) return this.waiting?.saved ?? null;
    const open = tabs.filter(({ isFilm }) => !isFilm).map(({ name }) => name);
    return open.every((name) => name === list.first) ? null : { open, front: session.getState().cluster };
  }

  /** Opens the saved tabs whose labs and connections still exist. */
  restore(saved: SavedTabs, savedAt: number): void {
    const { list, tabs } = this.store.getState();
    this.waiting = list === null ? { saved, savedAt } : null;
    if (list === null) return;
    const known = new Set(saved.open.filter((name) => list.clusters.some((cluster) => cluster.name === name)));
    for (const name of known) if (tabs.every((tab) => tab.name !== name)) this.add(name);
    // If `kapacitor-lab up` has started a lab since the tabs were saved, that lab's tab stays active. The same applies
    // to a saved film that has just been opened.
    const isJustStarted = list.clusters.some(
      ({ name, status, usedAt }) => name === list.first && status !== 'stopped' && (usedAt ?? 0) > savedAt,
    );
    if (this.isReloaded || isJustStarted || session.getState().cluster !== list.first || !known.has(saved.front))
      return;
    // Switch tabs without calling `open`, which would reset the screen that the session has already restored for this
    // tab.
    session.setState({ cluster: saved.front });
    this.links.show(saved.front);
  }

  /** Switches to the cluster's tab, opening one if necessary. */
  open(name: string): void {
    if (!this.store.getState().tabs.some((tab) => tab.name === name)) this.add(name);
    const { cluster } = session.getState();
    if (cluster !== '') this.resting.set(cluster, tabPart(session.getState()));
    // If no tab has been active yet, leave the session as it is, because it was just restored from the saved settings.
    const part = cluster === '' ? {} : (this.resting.get(name) ?? freshTab());
    session.setState({ ...part, cluster: name, isListShown: false });
    this.links.show(name);
  }

  /** The name of the connection from which a running lab was copied. Null if there is none, or the lab doesn't say. */
  async sourceOf(lab: string): Promise<string | null> {
    const answer = await linkTo(this.links, lab).request('data.copiedFrom', null);
    return answer.ok ? answer.value : null;
  }

  openNext(step: 1 | -1): void {
    const { tabs } = this.store.getState();
    const at = tabs.findIndex(({ name }) => name === session.getState().cluster);
    const next = tabs.at((at + step) % tabs.length);
    if (next !== undefined) this.open(next.name);
  }

  /** Opens a new lab. Resolves with its name, or with null if the host refuses. */
  async create(name?: string): Promise<string | null> {
    const created = await this.window.request('clusters.create', name === undefined ? null : { name });
    if (created.ok) this.open(created.value.name);
    else showNote({ title: 'Could not create a lab.', original: created.error.message, tone: 'bad' });
    return created.ok ? created.value.name : null;
  }

  /** Renames a lab, or deletes it if `to` is null. Resolves with the reason if the host refuses. */
  async move(name: string, to: string | null): Promise<string | null> {
    const done = await (to === null
      ? this.window.request('clusters.delete', { name })
      : this.window.request('clusters.rename', { name, to }));
    if (!done.ok) return done.error.message;

    await this.follow(name, to);
    return null;
  }

  /** Replaces the tab of a lab or a connection that has been renamed, or closes it if `to` is null. */
  async follow(name: string, to: string | null): Promise<void> {
    const { list, tabs } = this.store.getState();
    const { cluster, isListShown } = session.getState();
    if (tabs.every((tab) => tab.name !== name)) return;

    if (to !== null) {
      this.add(to);
      this.resting.set(to, cluster === name ? tabPart(session.getState()) : (this.resting.get(name) ?? freshTab()));
    }
    // The last tab can't be closed, so another one takes its place first.
    const next = to ?? (tabs.length > 1 ? null : list?.clusters.find((one) => one.name !== name)?.name);
    if (next === undefined) await this.create();
    else if (next !== null && cluster === name) this.open(next);
    // The new lab may get the name that has just become free.
    if (this.store.getState().tabs.length === 1) this.reopen(name);
    else this.close(name);
    session.setState({ isListShown });
  }

  private reopen(name: string): void {
    const [old] = this.store.getState().tabs;
    if (old !== undefined) release(old.handle);
    this.links.leave(name);
    this.store.setState({ tabs: [] });
    this.open(name);
  }

  /**
   * Opens a saved film in its own tab. If the file was saved to share a particular moment, the tab
   * shows that moment.
   */
  showFilm({ title, film }: OpenedFilm): void {
    const { tabs } = this.store.getState();
    const names = Array.from(
      { length: tabs.length + 1 },
      (_, count) => `${title.name}, film${count === 0 ? '' : ` ${count + 1}`}`,
    );
    const name = names.find((each) => tabs.every((tab) => tab.name !== each)) ?? title.name;
    const { moment } = title;
    const feed = feedFilm(filmBridge, film, this.now, moment?.at ?? null);
    this.addTab(name, { bridge: filmBridge, feed }, null, true);
    this.open(name);
    if (moment === null) return;
    const { selection, alertKey } = moment;
    session.setState({ selection, alertKey });
    if (isScreen(moment.screen)) goTo(moment.screen);
  }

  /** A lab keeps running without its tab, unless it is an exercise. The last tab can't be closed. */
  close(name: string): void {
    const { tabs } = this.store.getState();
    const at = tabs.findIndex((one) => one.name === name);
    const tab = tabs[at];
    if (tab === undefined) return;
    if (!tab.isFilm) stopExercise(tab.handle);
    const next = tabs[at + 1] ?? tabs[at - 1];
    if (next === undefined) return;
    if (session.getState().cluster === name) this.open(next.name);
    release(tab.handle);
    this.resting.delete(name);
    this.links.leave(name);
    this.store.setState({ tabs: tabs.filter((one) => one !== tab) });
  }

  /**
   * Provides a handle for a cluster, even if it has no tab. Call `enter` when you start showing the cluster. It returns
   * a cleanup function, which closes the connection unless a tab has been opened for the cluster in the meantime.
   */
  look(name: string): { readonly handle: LabHandle; readonly enter: () => () => void } {
    const tab = this.store.getState().tabs.find((each) => each.name === name);
    if (tab !== undefined) return { handle: tab.handle, enter: () => () => undefined };
    const handle = this.connect(name);
    let shown = 0;
    const leave = (): void => {
      shown -= 1;
      // React may unmount and immediately remount, so wait before closing the connection.
      queueMicrotask(() => {
        if (shown > 0) return;
        release(handle);
        if (!this.store.getState().tabs.some((each) => each.name === name)) this.links.leave(name);
      });
    };
    return {
      handle,
      enter: () => {
        shown += 1;
        return leave;
      },
    };
  }

  private begin({ first, clusters }: ClusterList, remembered: string | null): void {
    const running = clusters
      .filter(({ status, connection }) => status === 'running' && connection === null)
      .map(({ name }) => name);
    for (const name of new Set([first, ...running])) this.add(name);
    this.open(clusters.find(({ name }) => name === remembered)?.name ?? first);
    if (this.waiting !== null) this.restore(this.waiting.saved, this.waiting.savedAt);
  }

  private connect(name: string): LabHandle {
    const bridge = linkTo(this.links, name);
    const feed = feedWorld(bridge, this.now);
    feed.live.subscribe(({ host }) => host && notePassed(host));
    bridge.watch((isConnected) => feed.setConnected(isConnected));
    return { bridge: presentOnly(bridge, () => feed.replay.isPast), feed };
  }

  private add(name: string): void {
    this.addTab(name, this.connect(name), chosenHue(this.store.getState().list, name));
  }

  private addTab(name: string, handle: LabHandle, chosen: number | null, isFilm = false): void {
    const { tabs } = this.store.getState();
    const free = Array.from({ length: hueCount }, (_, hue) => hue).find((hue) => tabs.every((tab) => tab.hue !== hue));
    const hue = chosen ?? free ?? tabs.length % hueCount;
    this.store.setState({ tabs: [...tabs, { name, handle, hue, isFilm }] });
  }

  /** Reads the saved film that the app was launched with. */
  private readFilm(file: string): void {
    const reader = new FilmReader();
    const stop = this.window.subscribe('film', null, (text) => {
      if (text !== '' && reader.take(text)) return;
      stop();
      const opened = reader.end();
      if (opened.ok) this.showFilm(opened.value);
      else noteFilmRefused(file, opened.error);
    });
  }
}

function release({ bridge, feed }: LabHandle): void {
  feed.close();
  // All films share one bridge.
  if (bridge !== filmBridge) forget(bridge);
}

function stopExercise({ bridge, feed }: LabHandle): void {
  if (feed.live.getState().host?.exercise === undefined) return;
  // A lab can't be changed while its past is shown.
  if (feed.replay.isPast) feed.replay.leave();
  void bridge.request('lab.stop', null);
}

/** The colour chosen for a connection, or null for a lab. A connection's `hue` is 1-based, but a tab's is 0-based. */
function chosenHue(list: ClusterList | null, name: string): number | null {
  const hue = list?.clusters.find((cluster) => cluster.name === name)?.connection?.hue;
  return hue === undefined ? null : hue - 1;
}

export const TabsContext = createContext<ClusterTabs | null>(null);

export function useTabs(): ClusterTabs {
  const tabs = useContext(TabsContext);
  assert(tabs !== null, "this component needs the window's provider around it");
  return tabs;
}

export function useTabsState<T>(select: (state: TabsState) => T): T {
  return useStore(useTabs().store, select);
}
