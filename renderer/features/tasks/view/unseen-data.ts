/** A lab keeps a copy only of the points that pass through it. This keeps a trial from denying all the others. */
import { useMemo } from 'react';
import type { Arrival } from '../../../../electron/contract/member-counts.ts';
import { writeExamples } from '../../../../electron/contract/write-examples.ts';
import type { PreviewWrite } from '../../../../member/authoring/preview/input.ts';
import { useArrivals } from '../../../shared/api/arrivals.ts';
import { useHost } from '../../../shared/app/lab-context.tsx';
import { placesOf, readerOf, type PlacedScript } from '../../../shared/tasks/script-sources.ts';

/** How the sentence begins if the task has got points that the lab has not kept. */
export const receivedWords = 'The members have received';

/** Says what the members have received for this script, if `writes` lacks it. `url` is the lab's address for writing. */
export function unseenData(
  task: PlacedScript,
  arrivals: readonly Arrival[],
  writes: readonly PreviewWrite[],
  url: string,
): string | null {
  const reads = readerOf(task);
  const read = arrivals.filter((one) => reads(one, one.measurement));
  const unseen = read.find((one) => !writes.some((write) => holds(write, one)));
  if (unseen !== undefined)
    return `${receivedWords} ${unseen.measurement}, but the lab has no recent copy to try. It keeps only what you write to ${url}.`;
  for (const place of placesOf(task)) {
    const astray = arrivals.find(
      ({ db, rp, measurement }) => db === place.db && rp === '' && reads(place, measurement),
    );
    if (astray !== undefined && !read.some(({ measurement }) => measurement === astray.measurement))
      return `${astray.measurement} has arrived without a retention policy, so this task does not get it. Write with rp=${place.rp}.`;
  }
  return null;
}

function holds({ place, points }: PreviewWrite, { db, rp, measurement }: Arrival): boolean {
  if (place?.db !== db || place.rp !== rp || typeof points !== 'string') return false;
  const name = measurement.replaceAll(/[, ]/g, String.raw`\$&`);
  return [`${name},`, `${name} `].some((start) => points.startsWith(start) || points.includes(`\n${start}`));
}

/** `writes` is the lab's recent data, or null if the script is not tried on that. */
export function useUnseenData(
  { script, vars, dbrps }: PlacedScript,
  writes: readonly PreviewWrite[] | null,
): string | null {
  const arrivals = useArrivals();
  const url = useHost((host) => writeExamples(host.lab.plan).url);
  return useMemo(
    () => writes && unseenData({ script, vars, dbrps }, arrivals, writes, url),
    [script, vars, dbrps, arrivals, writes, url],
  );
}
