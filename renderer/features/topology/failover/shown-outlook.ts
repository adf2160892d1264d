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

const shown = createStore<(Outlook & { readonly at: number }) | null>(() => null);

export const useShownOutlook = () => useStore(shown);

/** Asks the members only once, because their answers can be large. */
export function useAsking(member: string): void {
  const { bridge, feed } = useLab();
  useEffect(() => {
    let isOver = false;
    const host = () => presentHost(feed.live.getState());
    void readDuties(member, host(), async (name) => {
      const answer = await bridge.request('api.read', { member: name, path: getDuties.path });
      return answer.ok ? checkedAnswer(answer.value, getDuties) : answer;
    }).then((duties) => isOver || shown.setState({ ...outlookOf(member, host(), duties), at: wallNow() }, true));
    return () => {
      isOver = true;
      shown.setState(null, true);
    };
  }, [bridge, feed, member]);
}

/** The topic's owners as they would act without the member. */
export function sceneWithout(scene: TopicScene, topic: string | null, { member, takeovers }: Outlook): TopicScene {
  const owners = scene.owners.map((owner): Owner => {
    const takesOver = takeovers.some((one) => one.topic === topic && one.by === owner.name);
    return { ...owner, role: owner.name === member ? 'silent' : takesOver ? 'delivers' : owner.role };
  });
  return { ...scene, owners, arrival: null };
}
