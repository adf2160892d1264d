/** The events that Chronograf's rules have written to InfluxDB. They show what was raised, and not what has arrived. */
import { z } from 'zod';

export const raisedEvent = z.object({
  at: z.number(),
  /** The name that the rule had then. */
  rule: z.string(),
  id: z.string(),
  level: z.enum(['OK', 'INFO', 'WARNING', 'CRITICAL']),
  message: z.string(),
  /** How long the alert had been open. */
  durationMs: z.number(),
  /** The value that the rule has tested. */
  value: z.number().optional(),
  tags: z.record(z.string(), z.string()),
});

const time = z.number().int().min(0).max(9e12);
export const raisedQuestion = z.object({ fromMs: time, untilMs: time, offset: z.number().int().min(0).max(100_000) });

/** Newest first. `next` asks for the older ones, and is null if there are none. */
export const raisedPiece = z.object({ events: z.array(raisedEvent), next: raisedQuestion.nullable() });

export type RaisedEvent = z.infer<typeof raisedEvent>;
export type RaisedQuestion = z.infer<typeof raisedQuestion>;
export type RaisedPiece = z.infer<typeof raisedPiece>;
