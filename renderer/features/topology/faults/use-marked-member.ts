import { useHost } from '../../../shared/app/lab-context.tsx';
import { useSession } from '../../../shared/app/session.ts';
import { faultState } from '../../../state/selectors/fault-switches.ts';
import { targetMember } from '../../../state/selectors/fault-targets.ts';

/** The member that the switches act on, for the map to mark. Null while they are not shown. */
export function useMarkedMember(areSwitchesShown: boolean): string | null {
  const topic = useSession((state) => state.topic);
  const chosen = useSession((state) => state.faultTargets.member);
  return useHost((host) => (areSwitchesShown ? targetMember(faultState(host, topic), chosen) : null));
}
