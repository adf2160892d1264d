import type { HostState } from '../../../electron/contract/state.ts';
import { shownName } from '../../state/selectors/short-names.ts';
import { useWorld } from '../app/lab-context.tsx';

const none: HostState['members'] = [];

/** The members whose names may be shown in another form. A lab's members have good names, although they share a host. */
export function useConnectionMembers(): HostState['members'] {
  return useWorld(({ host }) => (host === null || host.connection === null ? none : host.members));
}

/** Returns the function that says how the window calls a member. */
export function useShownName(): (name: string) => string {
  const members = useConnectionMembers();
  return (name) => shownName(name, members);
}
