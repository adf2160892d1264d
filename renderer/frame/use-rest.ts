/** Lets the window rest, which means that it draws less often while nothing happens. See `ui/rest.ts`. */
import { useEffect } from 'react';
import type { HostState } from '../../electron/contract/state.ts';
import { useLab } from '../shared/app/lab-context.tsx';
import { useSession } from '../shared/app/session.ts';
import type { World } from '../state/world.ts';
import { allowRest } from '../ui/rest.ts';

/** Changes whenever something happens that is worth watching. */
function newsKey({ members, faults, alerts: [newestAlert], scenario }: HostState): string {
  const states = members.map(({ process, views }) => [process, ...views.map(({ status }) => status)]);
  return JSON.stringify([states, faults.length, newestAlert?.key, newestAlert?.outcome, scenario?.waitingFor]);
}

/** Wakes the window whenever something happens in the cluster. It never rests during a presentation. */
export function useRest(): void {
  const isPresenting = useSession((state) => state.isPresenting);
  const { store, live } = useLab().feed;

  useEffect(() => {
    if (isPresenting) return undefined;

    // The window rests some time after `allowRest`. The function that it returns wakes the window, and keeps it awake.
    let forbidRest = allowRest();

    const restartWait = (): void => {
      forbidRest();
      forbidRest = allowRest();
    };

    const wakeOnNews = ({ host }: World, { host: before }: World): void => {
      const hasNews = host !== null && before !== null && newsKey(host) !== newsKey(before);
      if (hasNews) restartWait();
    };

    // `store` has what is shown, and `live` the lab's present state. Both are needed: at rest, `store` lags behind,
    // and during playback, only `store` changes with the moment shown.
    const stops = [store.subscribe(wakeOnNews), live.subscribe(wakeOnNews)];

    return () => {
      for (const stop of stops) stop();
      forbidRest();
    };
  }, [isPresenting, store, live]);
}
