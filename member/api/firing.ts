/** The response to `GET /alerts/firing`: every alert that is not OK, as this member sees it (http-api.md#firing). */
import { z } from 'zod';
import { obstacles } from '../base/alerts/history-words.ts';

const level = z.enum(['INFO', 'WARNING', 'CRITICAL']);
const otherTask = z.object({ task: z.string(), level, message: z.string() });

const firingAlert = z.object({
  topic: z.string(),
  id: z.string(),
  level,
  message: z.string(),
  /** When the alert left OK, by the time of its data. */
  since: z.string(),
  /** Both are missing if an earlier version raised the alert. */
  task: z.string().optional(),
  tags: z.record(z.string(), z.string()).optional(),
  /** The other running tasks that have this ID open in the topic. */
  'other-tasks': z.array(otherTask).optional(),
  /** True if each member keeps this alert for itself, as with an inline handler. */
  local: z.boolean().optional(),
  stale: z.boolean().optional(),
  /** True for a heartbeat whose last event is over three minutes old. */
  'beat-overdue': z.boolean().optional(),
  /** Set while every member that runs the alert's task is warming up. Until then, only a clear can end it. */
  'cold-until': z.string().optional(),
  /** The worst outcome among the handlers. `no-handler` also means that none of them matches the alert. */
  delivery: z.enum(['delivered', 'waiting', 'failing', 'no-handler', 'unknown']),
  /** True if its handlers have only passed it on to other topics. `delivery` is then `unknown`. */
  forwarded: z.boolean().optional(),
  /** True if this member has computed the level, and can't reach an owner of the topic. `delivery` is then `waiting`. */
  'no-owner': z.boolean().optional(),
  /** For `failing`: the first handler whose last attempt has failed. With `given-up`, it holds no event to retry. */
  failure: z
    .object({
      handler: z.string(),
      error: z.string(),
      since: z.string(),
      attempts: z.number(),
      'given-up': z.boolean().optional(),
      /** With `given-up`, if the members send the level again by themselves. */
      obstacle: z.enum(obstacles).optional(),
    })
    .optional(),
  silence: z.object({ id: z.string(), until: z.string() }).optional(),
  /** `until` is set if it expires. */
  acknowledgement: z
    .object({ id: z.string(), author: z.string(), time: z.string(), until: z.string().optional() })
    .optional(),
});

/** One handler has refused, or given up on, the OK of `count` alerts that are still OK. The rest is about the newest. */
const refusedRecoveries = z.object({
  topic: z.string(),
  handler: z.string(),
  count: z.number(),
  ids: z.array(z.string()),
  error: z.string(),
  time: z.string(),
});

export const firingList = z.object({
  alerts: z.array(firingAlert),
  'refused-recoveries': z.array(refusedRecoveries).optional(),
});

export type FiringAlert = z.infer<typeof firingAlert>;
export type RefusedRecoveries = z.infer<typeof refusedRecoveries>;
