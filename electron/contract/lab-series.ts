/** The series that a user has described, and that a lab writes until they are stopped (tests-and-backtests.md). */
import { z } from 'zod';

/** The database and retention policy of the sample data. */
export const samplePlace = { db: 'telegraf', rp: 'autogen' } as const;

export const mostLabSeries = 20;

export const seriesName = z
  .string()
  .regex(/^\w[\w.-]{0,99}$/, 'must have only letters, digits, hyphens, dots and underscores');

export const describedSeries = z.object({
  name: seriesName,
  text: z.string(),
  db: z.string().min(1).max(255).default(samplePlace.db),
  rp: z.string().min(1).max(255).default(samplePlace.rp),
});

/** `since` is in wall-clock milliseconds. */
export const labSeries = z.object({ ...describedSeries.shape, since: z.number() });

export type DescribedSeries = z.infer<typeof describedSeries>;
export type LabSeries = z.infer<typeof labSeries>;
