import { useEffect, useState } from 'react';
import { z } from 'zod';
import { countsIn } from '../../../electron/contract/member-counts.ts';
import { wallNow } from '../../ui/clock.ts';
import { useMemberApi } from './member-api.ts';
import { pauseAfter, type Sample } from './rates.ts';
import { useAnswering } from './use-live.ts';

export const longestMs = 15 * 60_000;

/** Polls how many points each member has received from all sources, while the component is shown. */
export function useSamples(): readonly Sample[] {
  const api = useMemberApi();
  const members = useAnswering();
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  useEffect(() => {
    const timers = new Map<string, ReturnType<typeof setTimeout>>();
    let isOver = false;
    const read = async (member: string): Promise<void> => {
      const answer = document.hidden ? null : await api.read(member, '/debug/vars', z.unknown());
      if (isOver) return;
      const pauseMs = pauseAfter(answer?.ok === true ? JSON.stringify(answer.value).length : 0);
      timers.set(
        member,
        setTimeout(() => void read(member), pauseMs),
      );
      if (answer === null) return;
      const sample = {
        member,
        at: wallNow(),
        pauseMs,
        total: answer.ok ? (countsIn(answer.value)?.points ?? null) : null,
      };
      setSamples((known) => [...known.filter(({ at }) => at > sample.at - longestMs), sample]);
    };
    for (const member of members) void read(member);
    return () => {
      isOver = true;
      for (const timer of timers.values()) clearTimeout(timer);
    };
  }, [api, members]);
  return samples;
}
