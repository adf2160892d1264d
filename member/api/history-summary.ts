/** The response to `GET /alerts/history/summary` (http-api.md#history). */
import { z } from 'zod';

const rule = z.object({
  /** One of the two is empty. Alerts that no task has raised, such as those of groups, are summed up by their topic. */
  task: z.string(),
  topic: z.string(),
  /** Set if the summary is by a tag. The task and the topic are then empty, and so is the value for alerts without it. */
  tag: z.object({ name: z.string(), value: z.string() }).optional(),
  /** The times for which an alert was not OK, also if they have begun earlier or ended later. */
  incidents: z.number(),
  /** Those that had not ended by `until`. */
  open: z.number(),
  /** The entries with the level CRITICAL that a receiver has accepted. `sent` counts those of all levels. */
  pages: z.number(),
  sent: z.number(),
  'median-ms': z.number().nullable(),
  'longest-ms': z.number().nullable(),
  /** The incidents that somebody has acknowledged, and the median time until then. */
  acknowledged: z.number(),
  'median-acknowledge-ms': z.number().nullable(),
  /** How many alerts flap, and the worst of them. */
  flapping: z.number(),
  'flapping-alerts': z.array(z.object({ id: z.string(), incidents: z.number() })),
});

export const historySummary = z.object({
  since: z.string(),
  until: z.string(),
  /** The most pages first, and then the most incidents. */
  rules: z.array(rule),
  /** Set if `pages` and `sent` count only this handler. `known` is false if no entry that was read names it. */
  handler: z.object({ id: z.string(), known: z.boolean() }).optional(),
  /** Set if the history covers only the time from here on. It is `until` if the history covers none of it. */
  'complete-from': z.string().optional(),
  /** Set if there was too much to compare. Before this time, only the answering member's copy was counted. */
  'compared-from': z.string().optional(),
  /** As in a page of the history. */
  members: z.record(z.string(), z.string()),
  'not-asked': z.array(z.object({ member: z.string(), reason: z.string() })),
  /** Set if the member doesn't have the task that was asked for. */
  warnings: z.array(z.string()).optional(),
});

export type HistorySummary = z.infer<typeof historySummary>;
export type RuleSummary = z.infer<typeof rule>;
