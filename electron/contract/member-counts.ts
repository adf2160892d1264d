/**
 * Reads the numbers of points received and alerts collected from a member's statistics. Kapacitor 1.5.4 reports
 * these statistics too.
 */
import type { DebugVars } from '../../member/api/routes/server.ts';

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

/** Sums up the statistics in `/debug/vars`. */
export function countsIn({ kapacitor }: Pick<DebugVars, 'kapacitor'>): Counts {
  const arrivals: Arrival[] = [];
  let alerts = 0;
  for (const { name, tags, values } of Object.values(kapacitor)) {
    const { task_master: master, database: db = '', retention_policy: rp = '', measurement = '' } = tags;
    // Only statistics tagged `task_master=main` count live data. The others come from replays of recordings.
    if (name === 'ingress' && master === 'main') arrivals.push({ db, rp, measurement, points: values.points_received });
    else if (name === 'topics') alerts += values.collected;
  }
  return { points: arrivals.reduce((sum, { points }) => sum + points, 0), alerts, arrivals };
}
