import { z } from 'zod';

/** The faults set on one direction of a link (rule D30). */
export const linkSettings = z.object({
  /** If true, packets are dropped, streams stall in both directions, and new connections time out. */
  cut: z.boolean(),
  delayMs: z.number().min(0).max(60_000),
  jitterMs: z.number().min(0).max(60_000),
  /** The fraction of packets that are lost, from 0 to 1. Streams send lost data again, which delays them. */
  loss: z.number().min(0).max(1),
});

export type LinkSettings = z.infer<typeof linkSettings>;

export const healthyLink: LinkSettings = { cut: false, delayMs: 0, jitterMs: 0, loss: 0 };
