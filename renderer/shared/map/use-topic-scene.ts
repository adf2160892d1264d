import { useMemo } from 'react';
import { isInboxFault } from '../../../electron/contract/inbox-faults.ts';
import type { HostState } from '../../../electron/contract/state.ts';
import { topicScene, type TopicScene } from '../../state/selectors/deliveries.ts';
import { shownTopic } from '../../state/selectors/topics.ts';
import { useNow } from '../../ui/use-now.ts';
import { useWorld } from '../app/lab-context.tsx';
import { useSession } from '../app/session.ts';
import { useStable } from '../../ui/use-stable.ts';

export const noScene: TopicScene = { owners: [], arrival: null, mayDouble: false, doubled: null, inlineSenders: [] };

/** Neither the inbox's faults nor what it has got say anything about alerts that go elsewhere. */
function withoutInbox(host: HostState): HostState {
  return {
    ...host,
    faults: host.faults.filter(({ kind }) => !isInboxFault(kind)),
    lab: { ...host.lab, deliveries: 0 },
  };
}

/** Determines what each of the selected topic's owners is doing: delivering, waiting or standing by. */
export function useTopicScene(bypassesInbox = false): TopicScene {
  const whole = useWorld((world) => world.host);
  const host = useMemo(() => (bypassesInbox && whole !== null ? withoutInbox(whole) : whole), [bypassesInbox, whole]);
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
