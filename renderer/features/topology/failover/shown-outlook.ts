/** The answer to *What if it fails?*, which the inspector reads and the map draws. */
import { useEffect, useMemo } from 'react';
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import { outlookOf, readDuties, type Outlook } from '../../../../electron/contract/verdict/failover-outlook.ts';
import { getDuties } from '../../../../member/api/routes/cluster.ts';
import { ok } from '../../../../member/base/errors/result.ts';
import { memberApi } from '../../../shared/api/member-api.ts';
import { presentHost, useLab } from '../../../shared/app/lab-context.tsx';
import type { Question } from '../../../shared/query/question.ts';
import { useQuestions, onlyValue } from '../../../shared/query/use-question.ts';
import type { Owner, TopicScene } from '../../../state/selectors/deliveries.ts';
import type { Feed } from '../../../state/store.ts';
import { wallNow } from '../../../ui/clock.ts';

/** An outlook, and when it was asked for. */
type DatedOutlook = Outlook & { readonly at: number };

/** The member whose failure the inspector asks about. */
const askedMember = createStore<string | null>(() => null);

/** Null while nobody asks, and until the members have answered. */
export function useShownOutlook(): DatedOutlook | null {
  return useOutlook(useStore(askedMember), { isPassive: true });
}

/** Fetches the outlook for the failure of `member`. It asks the members only once, because their answers can be large. */
export function useFetchOutlook(member: string): void {
  useOutlook(member, { isPassive: false });

  useEffect(() => {
    askedMember.setState(member, true);
    return () => askedMember.setState(null, true);
  }, [member]);
}

function useOutlook(member: string | null, { isPassive }: { readonly isPassive: boolean }): DatedOutlook | null {
  const { bridge, feed } = useLab();
  const questions = useMemo(
    () => (member === null ? [] : [{ ...outlookQuestion(feed, member), isPassive }]),
    [feed, member, isPassive],
  );
  return useQuestions(bridge, questions, onlyValue<DatedOutlook>)[0] ?? null;
}

function outlookQuestion(feed: Feed, member: string): Question<DatedOutlook> {
  const currentHost = () => presentHost(feed.live.getState());

  return {
    key: ['outlook', member],
    afterChange: 'never',
    async read({ target }) {
      // A member's duties are the tasks that it runs, and the topics that it owns.
      const duties = await readDuties(member, currentHost(), (name) => memberApi(target).read(name, getDuties));
      return ok({ ...outlookOf(member, currentHost(), duties), at: wallNow() });
    },
  };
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
