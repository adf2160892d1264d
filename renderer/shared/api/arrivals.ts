/** What a lab's members have received since they started, by whatever way. */
import { useMemo } from 'react';
import { z } from 'zod';
import { countsIn, type Arrival } from '../../../electron/contract/member-counts.ts';
import { ok } from '../../../member/base/result.ts';
import { useIsLab } from '../app/lab-context.tsx';
import { pauseAfter } from './rates.ts';
import { useAnswering } from './use-live.ts';
import { SharedSource, useValues } from './use-source.ts';

const source = new SharedSource<{ readonly arrivals: readonly Arrival[]; readonly bytes: number }>({
  async read({ get }) {
    const answer = await get('/debug/vars', z.unknown());
    if (!answer.ok) return answer;
    return ok({ arrivals: countsIn(answer.value)?.arrivals ?? [], bytes: JSON.stringify(answer.value).length });
  },
  everyMs: (value) => pauseAfter(value?.bytes ?? 0),
});

export const arrivalKey = ({ db, rp, measurement }: Arrival): string => JSON.stringify([db, rp, measurement]);

/** Each count is that of the member that got most. Empty on a connection. */
export function useArrivals(): readonly Arrival[] {
  const [members, isLab] = [useAnswering(), useIsLab()];
  const counted = useValues(source, isLab ? members : []);
  return useMemo(() => {
    const all = [...counted.values()]
      .flatMap(({ arrivals }) => arrivals)
      // A test alert has a database of its own.
      .filter(({ measurement }) => measurement !== 'lab_test')
      .toSorted((a, b) => arrivalKey(a).localeCompare(arrivalKey(b)) || a.points - b.points);
    return [...new Map(all.map((one) => [arrivalKey(one), one])).values()];
  }, [counted]);
}
