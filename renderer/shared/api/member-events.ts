import { useMemo } from 'react';
import { type MemberEvents } from '../../../member/api/member-events.ts';
import { listMemberEvents } from '../../../member/api/routes/cluster.ts';
import type { QueryParameters } from '../../../member/api/routes/route.ts';
import { useWorldParts } from '../app/lab-context.tsx';
import { useEachLive } from './use-live.ts';

/** The events and changes of each responding member that keeps any. */
export function useMemberEvents(
  range: QueryParameters,
  everyMs: number,
): readonly (MemberEvents & { readonly name: string })[] {
  const keepers = useWorldParts(
    ({ host }) =>
      host?.members.flatMap(({ name, process, report }) => (process === 'running' && report?.tasks ? name : [])) ?? [],
  );
  const lives = useEachLive(keepers, listMemberEvents(range), { everyMs });
  return useMemo(
    () => [...lives].flatMap(([name, { value }]) => (value === null ? [] : [{ name, ...value }])),
    [lives],
  );
}
