/** Finds out whether the handlers in a script send once for the cluster, or once for each member. */
import { getCluster } from '../../../../member/api/routes/cluster.ts';
import { useHasOriginalApi } from '../../../shared/app/lab-context.tsx';
import { useAsked, useEachLive } from '../../../shared/api/use-live.ts';

/**
 * False if a member is known not to have `share-script-handlers` in force. Callers then warn that each member sends
 * every alert, so an unknown setting must not count as off.
 */
export function useScriptSharing(): boolean {
  const members = useAsked();

  // InfluxData's Kapacitor never shares handlers.
  const areOriginals = useHasOriginalApi();
  const read = useEachLive(areOriginals ? [] : members, getCluster(['shared-script-handlers']), { everyMs: 30_000 });
  if (areOriginals) return false;

  return [...read.values()].every(({ value, error }) => {
    if (value !== null) return value['shared-script-handlers'] !== undefined;

    // Without an answer it is unknown, unless the member is too old to have the route.
    return error?.code !== 'not-found';
  });
}
