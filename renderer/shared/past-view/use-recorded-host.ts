import { useMemo } from 'react';
import type { HostState } from '../../../electron/contract/state.ts';
import { useWorld, useWorldNow } from '../app/lab-context.tsx';

/** The latest state, which has all alerts, plus the members of the shown moment that have been removed since. */
export function useRecordedHost(): HostState | null {
  const latest = useWorldNow((world) => world.host);
  const then = useWorld((world) => world.host?.members);

  return useMemo(() => {
    const removed = then?.filter(({ name }) => latest?.members.every((member) => member.name !== name)) ?? [];
    if (latest === null || removed.length === 0) return latest;

    const members = [...latest.members, ...removed];
    return { ...latest, members: members.toSorted((a, b) => a.name.localeCompare(b.name, 'en', { numeric: true })) };
  }, [latest, then]);
}
