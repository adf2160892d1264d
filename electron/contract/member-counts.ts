/**
 * Reads the numbers of points received and alerts collected from a member's statistics. Kapacitor 1.5.4 reports
 * these statistics too.
 */
import { z } from 'zod';

const count = z.number().default(0);
const statistics = z.object({
  kapacitor: z.record(
    z.string(),
    z.object({
      name: z.string(),
      tags: z.record(z.string(), z.string()),
      values: z.object({ points_received: count, collected: count }).prefault({}),
    }),
  ),
});

export interface Arrival {
  readonly db: string;
  /** Empty if the writer has named none. */
  readonly rp: string;
  readonly measurement: string;
  readonly points: number;
}

interface Counts {
  readonly points: number;
  readonly alerts: number;
  readonly arrivals: readonly Arrival[];
}

/** Parses the response from `/debug/vars`. Null if it has an unexpected format. */
export function countsIn(answer: unknown): Counts | null {
  const read = statistics.safeParse(answer);
  if (!read.success) return null;
  const arrivals: Arrival[] = [];
  let alerts = 0;
  for (const { name, tags, values } of Object.values(read.data.kapacitor)) {
    const { task_master: master, database: db = '', retention_policy: rp = '', measurement = '' } = tags;
    // Only statistics tagged `task_master=main` count live data. The others come from replays of recordings.
    if (name === 'ingress' && master === 'main') arrivals.push({ db, rp, measurement, points: values.points_received });
    else if (name === 'topics') alerts += values.collected;
  }
  return { points: arrivals.reduce((sum, { points }) => sum + points, 0), alerts, arrivals };
}
