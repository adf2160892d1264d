import { useState } from 'react';
import { type ListedReceivers } from '../../../member/api/receivers.ts';
import { listReceivers } from '../../../member/api/routes/cluster.ts';
import { useAreOriginals, useHost, useIsPast } from '../app/lab-context.tsx';
import { useAsked, useLive } from './use-live.ts';

/**
 * Where the alerts of a topic go, or those of all topics. Only a member knows that, because addresses are secret. Null
 * until one has said, in the past, and for originals.
 */
export function useReceivers(topic?: string, { everyMs = 4_000, isNeeded = true } = {}): ListedReceivers | null {
  const inbox = useHost(({ lab }) => (lab.inbox === null ? '' : new URL(lab.inbox).origin));
  const [[member = null], isPast, areOriginals] = [useAsked(), useIsPast(), useAreOriginals()];
  const request = listReceivers({ topic, inbox });
  const { path } = request;
  const { value } = useLive(isPast || areOriginals || !isNeeded ? null : member, request, { everyMs });
  // The answer stands while the member that gave it crashes, and another one is asked.
  const [last, setLast] = useState({ path, value });
  if (value !== null && (last.value !== value || last.path !== path)) setLast({ path, value });
  return isPast ? null : (value ?? (last.path === path ? last.value : null));
}
