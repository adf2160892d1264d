/**
 * Keeps the page's copy of the lab's state up to date, using the updates (notices) that the host sends. UI state, such
 * as what is open or selected, lives in the session store instead.
 */
import { createStore, type StoreApi } from 'zustand/vanilla';
import type { LabBridge } from '../../electron/contract/bridge.ts';
import type { ObservationNotice, StateNotice } from '../../electron/contract/notices.ts';
import { Replay } from './replay/replay.ts';
import type { Film } from './replay/film.ts';
import { emptyWorld, takeLoss, takeObservations, takePast, takeStateNotice, type World } from './world.ts';

type WorldStore = StoreApi<World>;

export interface Feed {
  /** What the UI shows: the lab as it is now, or as it was at the selected time. */
  readonly store: WorldStore;
  /** The lab as it is now. */
  readonly live: WorldStore;
  readonly replay: Replay;
  /**
   * Calls the listener with observations as they arrive or are replayed. The map uses them to animate pulses along the
   * links between members. Returns a function that removes the listener.
   */
  watchObservations(listener: (notices: readonly ObservationNotice[]) => void): () => void;
  setConnected(isConnected: boolean): void;
  /** While the page is hidden or rests, `store` follows only the lab's starts and stops, so that nothing is drawn in vain. */
  setHidden(isHidden: boolean): void;
  close(): void;
}

export function feedWorld(bridge: LabBridge, now: () => number): Feed {
  const live = createStore<World>(() => ({ ...emptyWorld, connectionSince: now() }));
  const shown = showMoments(bridge, live, now);
  let stopState = subscribeState();

  function subscribeState(): () => void {
    return bridge.subscribe('state', null, takeState);
  }

  function takeState(notice: StateNotice): void {
    const { seenSince } = live.getState();
    const { world, gap } = takeStateNotice(live.getState(), notice, now());
    if (!gap) {
      live.setState(world, true);
      if (world.seenSince !== seenSince) void readPast(world.seenSince);
      return;
    }
    // A notice was lost, so this page's copy of the state may be wrong. A new subscription starts with a new snapshot.
    stopState();
    stopState = subscribeState();
  }

  /**
   * Loads the earlier changes. If this fails, the status log starts at the snapshot, and the next snapshot triggers a
   * retry.
   */
  async function readPast(seenSince: number): Promise<void> {
    const answer = await bridge.request('lab.past', null);
    // Ignore the response if another lab was opened while the request was pending.
    if (answer.ok && live.getState().seenSince === seenSince)
      live.setState(takePast(live.getState(), answer.value), true);
  }

  const stopObservations = bridge.subscribe('observations', null, (notices) => {
    if (!shown.replay.isPast) shown.tell(notices);
    const world = takeObservations(live.getState(), notices, now());
    if (world !== live.getState()) live.setState(world, true);
  });

  return {
    ...shown,
    setConnected(isConnected) {
      // Once the host is reachable again, it sends a snapshot of the current state.
      if (!isConnected) live.setState(takeLoss(live.getState(), now()), true);
    },
    close() {
      stopState();
      stopObservations();
      shown.close();
    },
  };
}

/** Shows a saved film instead of a lab, starting at the given time or else where it has something to show. */
export function feedFilm(bridge: LabBridge, film: Film, now: () => number, at: number | null): Feed {
  const end = film.worldAt(film.to ?? 0);
  const shown = showMoments(
    bridge,
    createStore<World>(() => end),
    now,
    film,
  );
  shown.replay.goTo(at ?? film.opening);
  return { ...shown, setConnected: () => undefined };
}

type Shown = Pick<Feed, 'store' | 'live' | 'replay' | 'watchObservations' | 'setHidden' | 'close'> & {
  readonly tell: (notices: readonly ObservationNotice[]) => void;
};

function showMoments(bridge: LabBridge, live: WorldStore, now: () => number, film?: Film): Shown {
  const store = createStore<World>(() => live.getState());
  const watchers = new Set<(notices: readonly ObservationNotice[]) => void>();
  const tell: Shown['tell'] = (notices) => {
    for (const watcher of watchers) watcher(notices);
  };
  const replay = new Replay({
    bridge,
    live,
    now,
    onWorld: (world) => store.setState(world ?? live.getState(), true),
    onNotices: tell,
    ...(film === undefined ? {} : { film }),
  });
  let isHidden = false;
  const show = (world: World): void => {
    const isNeeded = !isHidden || world.host?.lab.status !== store.getState().host?.lab.status;
    if (isNeeded && !replay.isPast) store.setState(world, true);
  };
  live.subscribe(show);
  return {
    store,
    live,
    replay,
    tell,
    setHidden(isNowHidden) {
      isHidden = isNowHidden;
      show(live.getState());
    },
    watchObservations(listener) {
      watchers.add(listener);
      return () => watchers.delete(listener);
    },
    close() {
      replay.close();
      watchers.clear();
    },
  };
}
