import { useHost } from '../../shared/app/lab-context.tsx';
import { staleFor } from '../../state/selectors/remote-story.ts';
import { useWallNow } from '../../ui/use-now.ts';

/** The age of a connection’s data in milliseconds. Null while it is fresh. */
export function useStaleFor(): number | null {
  const now = useWallNow(1000);
  return useHost((host) => staleFor(host, now));
}
