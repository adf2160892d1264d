/**
 * The response to `GET /cluster/receivers`: where this member would send a topic's alerts. It has no address and no
 * secret.
 *
 * Without `topic`, it covers all topics. It includes the scripts that feed a topic. The inbox is the server of
 * `redirect-to`, or else of the parameter `inbox`.
 */
import { z } from 'zod';

const place = z.enum(['inbox', 'here', 'outside', 'unknown']);

const listedReceiver = z.object({
  /** `main:TASK:NODE` or `script:TASK` for a handler in a script. */
  topic: z.string(),
  handler: z.string(),
  kind: z.string(),
  /** The workspace, endpoint, cluster or broker in the configuration. Empty for the default one. */
  entry: z.string(),
  place: place.catch('unknown'),
  usable: z.boolean(),
});

export const listedReceivers = z.object({
  /** Only the first fifty. Pagers come first, and logs last. */
  receivers: z.array(listedReceiver),
  /** How many of all of them are in each place. */
  places: z.record(z.string(), z.number()),
  /** The own topics of the alert nodes that have only handlers in their script, and don't share them. Only the first hundred. */
  scripts: z.array(z.string()),
});

export type ListedReceiver = z.infer<typeof listedReceiver>;
export type ListedReceivers = z.infer<typeof listedReceivers>;
