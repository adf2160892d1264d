import { useEffect, useState } from 'react';
import { wallNow } from '../../ui/clock.ts';
import { useLab } from '../app/lab-context.tsx';
import { memberCounts } from './arrivals.ts';
import { pauseAfter, type Sample } from './rates.ts';
import { useAnswering } from './use-live.ts';
import { useFollowed } from './use-source.ts';

export const longestMs = 15 * 60_000;

/** How many points each member has received from all sources, at each reading since the component was shown. */
export function useSamples(): readonly Sample[] {
  const { lives, changes } = memberCounts.of(useLab().bridge);
  useFollowed(memberCounts, useAnswering());
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  useEffect(() => {
    const seen = new Map(lives);
    return changes.subscribe(() => {
      for (const [member, live] of lives) {
        if (seen.get(member) === live) continue;
        seen.set(member, live);
        const counted = live.error === null ? live.value : null;
        const sample = {
          member,
          at: wallNow(),
          pauseMs: pauseAfter(counted?.bytes ?? 0),
          total: counted?.points ?? null,
        };
        setSamples((known) => [...known.filter(({ at }) => at > sample.at - longestMs), sample]);
      }
    });
  }, [lives, changes]);
  return samples;
}
