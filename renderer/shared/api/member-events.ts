import { useMemo } from 'react';
import { type MemberEvents } from '../../../member/api/member-events.ts';
import { listMemberEvents } from '../../../member/api/routes/cluster.ts';
import type { QueryParameters } from '../../../member/api/routes/route.ts';
import { useAreOriginals, useWorldParts } from '../app/lab-context.tsx';
import { useAnswering, useAsked, useEachLive } from './use-live.ts';

/** The events and changes of each responding member that keeps any. A lost connection has those that were last read. */
export function useMemberEvents(
  range: QueryParameters,
  everyMs: number,
): readonly (MemberEvents & { readonly name: string })[] {
  const keepers = useWorldParts(
    ({ host }) =>
      host?.members.flatMap(({ name, process, report }) => (process === 'running' && report?.tasks ? name : [])) ?? [],
  );
  const [answering, asked, areOriginals] = [useAnswering(), useAsked(), useAreOriginals()];
  const members = answering.length === 0 && !areOriginals ? asked : keepers;

  const lives = useEachLive(members, listMemberEvents(range), { everyMs });
  return useMemo(
    () => [...lives].flatMap(([name, { value }]) => (value === null ? [] : [{ name, ...value }])),
    [lives],
  );
}
