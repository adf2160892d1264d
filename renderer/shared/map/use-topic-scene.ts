import { useMemo } from 'react';
import { topicScene, type TopicScene } from '../../state/selectors/deliveries.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { useNow } from '../../ui/use-now.ts';
import { useWorld } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { useStable } from '../../ui/use-stable.ts';

const noScene: TopicScene = { owners: [], arrival: null, mayDouble: false, doubled: null, inlineSenders: [] };

/** Determines what each of the selected topic's owners is doing: delivering, waiting or standing by. */
export function useTopicScene(): TopicScene {
  const host = useWorld((world) => world.host);
  const wanted = useSession((state) => state.topic);
  const isPending = host !== null && host.alerts.some((alert) => alert.outcome === 'pending');
  const now = useNow(isPending ? 250 : 1000);
  const scene = useMemo(
    () => (host === null ? noScene : topicScene(host, shownTopic(host, wanted)?.topic ?? null, now)),
    [host, wanted, now],
  );
  // The scene is recomputed as time passes, but rarely changes. Return the same object while it is unchanged, to avoid
  // redrawing the map.
  return useStable(scene);
}
