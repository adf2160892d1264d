/** The response to `GET /cluster/duties`: what this member does, in enough detail to tell whether others could do it too. */
import { z } from 'zod';

export const memberDuties = z.object({
  'delay-per-member-ms': z.number(),
  /** False while the latest tasks and services of some living member are unknown. */
  compared: z.boolean(),
  /** The running tasks that can raise alerts, and have a receiver. */
  tasks: z.array(
    z.object({
      id: z.string(),
      fed: z.boolean(),
      /** A checksum for each group whose data has been arriving, such as a host. Empty for the member's own statistics. */
      groups: z.array(z.number()),
      /** While the task is warming up: when that ends at the latest, in ms since 1970. */
      'warm-at-ms': z.number().nullish(),
      /** Whether another member can copy all the state that the task needs from this one. */
      'gives-copy': z.boolean().optional(),
      /** After a start: for how much longer the task's windows may lack Telegraf's points. Members of 0.11.0 don't say. */
      'settles-in-ms': z.number().optional(),
    }),
  ),
  handlers: z.array(
    z.object({
      topic: z.string(),
      id: z.string(),
      kind: z.string(),
      /** Whether this member's configuration lets it run the handler. */
      usable: z.boolean(),
      /** The IDs of the topic's owners, by rank. */
      owners: z.array(z.string()),
    }),
  ),
});

export type MemberDuties = z.infer<typeof memberDuties>;
