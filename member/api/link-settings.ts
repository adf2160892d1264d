import { z } from 'zod';

/** The faults set on one direction of a link (rule D30). */
export const linkSettings = z.object({
  /** If true, packets are dropped, streams stall, and new connections time out instead of being refused. */
  cut: z.boolean(),
  delayMs: z.number().min(0).max(60_000),
  jitterMs: z.number().min(0).max(60_000),
  /** The fraction of packets that are lost, from 0 to 1. Streams are not affected. */
  loss: z.number().min(0).max(1),
});

export type LinkSettings = z.infer<typeof linkSettings>;

export const healthyLink: LinkSettings = { cut: false, delayMs: 0, jitterMs: 0, loss: 0 };
