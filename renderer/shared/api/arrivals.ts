/** What a lab's members have received since they started, by whatever way. */
import { useMemo } from 'react';
import { countsIn, type Arrival } from '../../../electron/contract/member-counts.ts';
import { checkJson } from '../../../member/api/client.ts';
import { getDebugVars, getRawDebugVars } from '../../../member/api/routes/server.ts';
import { ok } from '../../../member/base/errors/result.ts';
import { useIsLab } from '../app/lab-context.tsx';
import { pauseAfter } from './rates.ts';
import type { Source } from './source.ts';
import { useAnswering } from './use-live.ts';
import { useValues } from './use-source.ts';

interface Count {
  readonly at: number;
  readonly arrivals: readonly Arrival[];
}

/** A writer may send only once a minute. */
const rateMs = 65_000;

interface Counted extends Count {
  /** All points that the member has received. Null if it doesn't say. */
  readonly points: number | null;
  readonly bytes: number;
  /** The counts of the last minute, oldest first. */
  readonly earlier: readonly Count[];
}

export const memberCounts: Source<Counted> = {
  name: 'counts',
  async read({ get, now }, before) {
    const answer = await get(getRawDebugVars);
    if (!answer.ok) return answer;
    const earlier = before === null ? [] : [...before.earlier, { at: before.at, arrivals: before.arrivals }];
    const statistics = checkJson(getDebugVars(['kapacitor']), answer.value);
    const counts = statistics.ok ? countsIn(statistics.value) : null;
    return ok({
      at: now,
      points: counts?.points ?? null,
      arrivals: counts?.arrivals ?? [],
      bytes: JSON.stringify(answer.value).length,
      earlier: earlier.filter(({ at }) => at < now && at > now - rateMs),
    });
  },
  everyMs: (value) => pauseAfter(value?.bytes ?? 0),
};

export const arrivalKey = ({ db, rp, measurement }: Arrival): string => JSON.stringify([db, rp, measurement]);

/** Each count is that of the member that got most. Empty on a connection. */
export function useArrivals(): readonly Arrival[] {
  const [members, isLab] = [useAnswering(), useIsLab()];
  const counted = useValues(memberCounts, isLab ? members : []);
  return useMemo(() => {
    const all = [...counted.values()]
      .flatMap(({ arrivals }) => arrivals)
      // A test alert has a database of its own.
      .filter(({ measurement }) => measurement !== 'lab_test')
      .toSorted((a, b) => arrivalKey(a).localeCompare(arrivalKey(b)) || a.points - b.points);
    return [...new Map(all.map((one) => [arrivalKey(one), one])).values()];
  }, [counted]);
}

/** Points per second, by member and `arrivalKey`. A member is missing until it has been read twice. */
export function useArrivalRates(): ReadonlyMap<string, ReadonlyMap<string, number>> {
  const counted = useValues(memberCounts, useAnswering());
  return useMemo(() => {
    const rates = new Map<string, ReadonlyMap<string, number>>();
    for (const [
      member,
      {
        at,
        arrivals,
        earlier: [first],
      },
    ] of counted) {
      if (first === undefined) continue;
      const had = new Map(first.arrivals.map((one) => [arrivalKey(one), one.points]));
      const rateOf = (one: Arrival): number => {
        const before = had.get(arrivalKey(one)) ?? 0;
        // A restart resets the counts.
        return ((one.points < before ? one.points : one.points - before) * 1_000) / (at - first.at);
      };
      rates.set(member, new Map(arrivals.map((one) => [arrivalKey(one), rateOf(one)])));
    }
    return rates;
  }, [counted]);
}
