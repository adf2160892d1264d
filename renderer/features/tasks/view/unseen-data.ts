/**
 * Explains a replay without points, although the members have received some. A lab keeps a copy only of the points
 * that are written through it.
 */
import { useMemo } from 'react';
import type { Arrival } from '../../../../electron/contract/member-counts.ts';
import { writeExamples } from '../../../../electron/contract/write-examples.ts';
import type { PreviewWrite } from '../../../../electron/authoring/preview/input.ts';
import { useArrivals } from '../../../shared/api/arrivals.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { placesOf, readerOf, type PlacedScript } from '../../../shared/tasks/script-sources.ts';

export interface UnseenData {
  /** With `not-kept`, the task has got the points. With `no-policy`, it has not. */
  readonly kind: 'not-kept' | 'no-policy';
  readonly text: string;
}

/** Says what the members have received for this script, if `writes` lacks it. `url` is the lab's address for writing. */
export function unseenData(
  task: PlacedScript,
  arrivals: readonly Arrival[],
  writes: readonly PreviewWrite[],
  url: string,
): UnseenData | null {
  // An arrival is a measurement that the members have received, with its database and retention policy.
  const reads = readerOf(task);
  const received = arrivals.filter((arrival) => reads(arrival, arrival.measurement));

  const unkept = received.find((arrival) => !writes.some((write) => holds(write, arrival)));
  if (unkept !== undefined) {
    const text = `The members have received ${unkept.measurement}, but the lab has no recent copy to try. It keeps only what you write to ${url}.`;
    return { kind: 'not-kept', text };
  }

  for (const place of placesOf(task)) {
    const withoutPolicy = arrivals.filter(({ db, rp }) => db === place.db && rp === '');
    const missed = withoutPolicy.find(({ measurement }) => reads(place, measurement));
    if (missed === undefined) continue;

    const alsoArrivesRightly = received.some(({ measurement }) => measurement === missed.measurement);
    if (alsoArrivesRightly) continue;

    const text = `${missed.measurement} has arrived without a retention policy, so this task does not get it. Write with rp=${place.rp}.`;
    return { kind: 'no-policy', text };
  }

  return null;
}

/** Whether this write has points of the measurement that has arrived. */
function holds({ place, points }: PreviewWrite, { db, rp, measurement }: Arrival): boolean {
  if (place?.db !== db || place.rp !== rp || typeof points !== 'string') return false;

  // A line begins with its measurement, in which commas and spaces are escaped.
  const name = measurement.replaceAll(/[, ]/g, String.raw`\$&`);
  return [`${name},`, `${name} `].some((start) => points.startsWith(start) || points.includes(`\n${start}`));
}

/** `writes` is the lab's recent data, or null if the script is not tried on that. */
export function useUnseenData(
  { script, vars, dbrps }: PlacedScript,
  writes: readonly PreviewWrite[] | null,
): UnseenData | null {
  const arrivals = useArrivals();
  const url = useHost((host) => writeExamples(host.lab.plan).url);
  return useMemo(
    () => writes && unseenData({ script, vars, dbrps }, arrivals, writes, url),
    [script, vars, dbrps, arrivals, writes, url],
  );
}
