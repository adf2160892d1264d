/** The answer to *What if it fails?*, which the inspector reads and the map draws. */
import { useEffect } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { checkedAnswer } from '../../../../electron/contract/api-answers.ts';
import { outlookOf, readDuties, type Outlook } from '../../../../electron/contract/verdict/failover-outlook.ts';
import { getDuties } from '../../../../member/api/routes/cluster.ts';
import { presentHost, useLab } from '../../../shared/app/lab-context.tsx';
import type { Owner, TopicScene } from '../../../state/selectors/deliveries.ts';
import { wallNow } from '../../../ui/clock.ts';

/** The outlook, and when it was asked for. Null while nobody asks, and until the members have answered. */
const outlookStore = createStore<(Outlook & { readonly at: number }) | null>(() => null);

export const useShownOutlook = () => useStore(outlookStore);

/** Fetches the outlook for the failure of `member`. It asks the members only once, because their answers can be large. */
export function useFetchOutlook(member: string): void {
  const { bridge, feed } = useLab();

  useEffect(() => {
    let isCancelled = false;
    const currentHost = () => presentHost(feed.live.getState());

    const fetchOutlook = async (): Promise<void> => {
      // A member's duties are the tasks that it runs, and the topics that it owns.
      const duties = await readDuties(member, currentHost(), async (name) => {
        const answer = await bridge.request('api.read', { member: name, path: getDuties.path });
        return answer.ok ? checkedAnswer(answer.value, getDuties) : answer;
      });
      if (isCancelled) return;

      const outlook = outlookOf(member, currentHost(), duties);
      outlookStore.setState({ ...outlook, at: wallNow() }, true);
    };

    void fetchOutlook();

    return () => {
      isCancelled = true;
      outlookStore.setState(null, true);
    };
  }, [bridge, feed, member]);
}

/** The topic's owners as they would act without the member. */
export function sceneWithout(scene: TopicScene, topic: string | null, { member, takeovers }: Outlook): TopicScene {
  const owners = scene.owners.map((owner): Owner => {
    if (owner.name === member) return { ...owner, role: 'silent' };

    const takesOver = takeovers.some((takeover) => takeover.topic === topic && takeover.by === owner.name);
    return takesOver ? { ...owner, role: 'delivers' } : owner;
  });
  return { ...scene, owners, arrival: null };
}
