/** Lets the window rest, which means that it draws less often while nothing happens. See `ui/rest.ts`. */
import { useEffect } from 'react';
import type { HostState } from '../../electron/contract/state.ts';
import { useLab } from '../shared/app/lab-context.tsx';
import { useSession } from '../shared/app/session.ts';
import type { World } from '../state/world.ts';
import { allowRest } from '../ui/rest.ts';

/** Changes whenever something happens that is worth watching. */
function newsKey({ members, faults, alerts: [alert], scenario }: HostState): string {
  const states = members.map(({ process, views }) => [process, ...views.map(({ status }) => status)]);
  return JSON.stringify([states, faults.length, alert?.key, alert?.outcome, scenario?.waitingFor]);
}

/** Wakes the window whenever something happens in the cluster. It never rests during a presentation. */
export function useRest(): void {
  const isPresenting = useSession((state) => state.isPresenting);
  const { store, live } = useLab().feed;

  useEffect(() => {
    if (isPresenting) return undefined;

    // `allowRest` begins the wait for rest, and returns the function that ends it.
    let wake = allowRest();

    const wakeOnNews = ({ host }: World, { host: before }: World): void => {
      if (host === null || before === null || newsKey(host) === newsKey(before)) return;
      // Waking and allowing rest again restarts the wait.
      wake();
      wake = allowRest();
    };

    // `store` has what is shown, and `live` the lab's present state. Both are needed: at rest, `store` lags behind,
    // and during playback, only `store` changes with the moment shown.
    const stops = [store.subscribe(wakeOnNews), live.subscribe(wakeOnNews)];

    return () => {
      for (const stop of stops) stop();
      wake();
    };
  }, [isPresenting, store, live]);
}
