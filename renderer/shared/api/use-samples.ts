import { useEffect, useState } from 'react';
import { z } from 'zod';
import { countsIn } from '../../../electron/contract/member-counts.ts';
import { wallNow } from '../../ui/clock.ts';
import { useMemberApi } from './member-api.ts';
import { everyMs, type Sample } from './rates.ts';
import { useAnswering } from './use-live.ts';

export const longestMs = 15 * 60_000;

/** Polls how many points each member has received from all sources, while the component is shown. */
export function useSamples(): readonly Sample[] {
  const api = useMemberApi();
  const members = useAnswering();
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  useEffect(() => {
    const read = async (member: string): Promise<void> => {
      const answer = await api.read(member, '/debug/vars', z.unknown());
      const sample = { member, at: wallNow(), total: answer.ok ? (countsIn(answer.value)?.points ?? null) : null };
      setSamples((known) => [...known.filter(({ at }) => at > sample.at - longestMs), sample]);
    };
    const readAll = (): void => {
      if (!document.hidden) for (const member of members) void read(member);
    };
    readAll();
    const timer = setInterval(readAll, everyMs);
    return () => clearInterval(timer);
  }, [api, members]);
  return samples;
}
