import { useEffect, useRef, useState } from 'react';
import { wallNow } from '../../ui/clock.ts';
import { memberCounts } from '../../shared/api/arrivals.ts';
import { pauseAfter, type Sample } from '../../shared/api/rates.ts';
import { useAnswering } from '../../shared/api/use-live.ts';
import { useLives } from '../../shared/api/use-source.ts';

export const longestMs = 15 * 60_000;

/** How many points each member has received from all sources, at each reading since the component was shown. */
export function useSamples(): readonly Sample[] {
  const lives = useLives(memberCounts, useAnswering());
  const seen = useRef(new Map(lives));
  const [samples, setSamples] = useState<readonly Sample[]>([]);
  useEffect(() => {
    for (const [member, live] of lives) {
      // What a member is first seen with was read earlier.
      const isNew = (seen.current.get(member) ?? live) !== live;
      seen.current.set(member, live);
      if (!isNew) continue;

      const counted = live.error === null ? live.value : null;
      const sample = {
        member,
        at: wallNow(),
        pauseMs: pauseAfter(counted?.bytes ?? 0),
        total: counted?.points ?? null,
      };
      setSamples((known) => [...known.filter(({ at }) => at > sample.at - longestMs), sample]);
    }
  }, [lives]);
  return samples;
}
