/**
 * Reads the total numbers of points received and alerts collected from a member's statistics. Kapacitor 1.5.4 reports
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
      values: z.object({ points_received: count, collected: count }),
    }),
  ),
});

/** Parses the response from `/debug/vars`. Null if it has an unexpected format. */
export function countsIn(answer: unknown): { readonly points: number; readonly alerts: number } | null {
  const read = statistics.safeParse(answer);
  if (!read.success) return null;
  let [points, alerts] = [0, 0];
  for (const { name, tags, values } of Object.values(read.data.kapacitor)) {
    // Only statistics tagged `task_master=main` count live data. The others come from replays of recordings.
    if (name === 'ingress' && tags['task_master'] === 'main') points += values.points_received;
    else if (name === 'topics') alerts += values.collected;
  }
  return { points, alerts };
}
