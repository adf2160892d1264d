/** The response to `GET /alerts/history` (http-api.md#history). */
import { z } from 'zod';
import { historyActs, historyOutcomes, obstacles } from '../base/alerts/history-words.ts';

const level = z.enum(['OK', 'INFO', 'WARNING', 'CRITICAL']);
const outcome = z.enum(historyOutcomes);

/** `id` is that of the silence, of the acknowledgement, or of the inhibiting alert. Only the last has a `task`. */
const heldBy = z.object({
  kind: z.enum(['silence', 'acknowledgement', 'inhibitor']),
  id: z.string(),
  author: z.string().optional(),
  reason: z.string().optional(),
  task: z.string().optional(),
});

const ownResult = z.object({
  handler: z.string(),
  kind: z.string(),
  outcome,
  time: z.string(),
  member: z.string(),
  /** In the service's words, or those of a `match` that has failed. */
  error: z.string().optional(),
  /** Why the handler has given up, or has had nothing to send. */
  reason: z.string().optional(),
  'held-by': heldBy.optional(),
  /** For a refusal after which the members send the level again, while it lasts. */
  obstacle: z.enum(obstacles).optional(),
});

/** The group's message that reports the change. It is an entry of its own, under this `key`. */
const groupMessage = z.object({ key: z.string(), time: z.string(), level, outcome, handlers: z.array(ownResult) });

const handlerResult = ownResult.extend({
  /** For a `group` handler. `message` is null if the group has sent none about this change, and missing if that is unknown. */
  group: z.object({ topic: z.string(), id: z.string(), message: groupMessage.nullable().optional() }).optional(),
});

const alert = { topic: z.string(), id: z.string(), task: z.string(), tags: z.record(z.string(), z.string()) };

const change = z.object({
  kind: z.literal('change'),
  /** The same in every response, and unique but for rare collisions. */
  key: z.string(),
  /** When the change happened, by the members' clock, even if it was delivered later. `event-time` is the time of its data. */
  time: z.string(),
  'event-time': z.string(),
  ...alert,
  level,
  /** The same as `level` for a group's update or reminder. */
  'previous-level': level,
  message: z.string(),
  /** Up to four values that the rule has tested, the most telling first. Only a login with `KapacitorAPI` gets them. */
  tested: z.array(z.object({ name: z.string(), value: z.union([z.number(), z.boolean()]) })).optional(),
  /** For a recovery, how long the alert had been open. Missing if 0.3.0 has recorded it. */
  'duration-ms': z.number().optional(),
  /** Set if this member keeps the alert for itself, as with an inline handler. */
  member: z.string().optional(),
  /** The worst among the handlers. */
  outcome,
  /** By handler, and then by time. A handler has several results if, for example, it has refused the change and accepted a repeat. */
  handlers: z.array(handlerResult),
  repeats: z.number(),
  'held-repeats': z.number(),
});

/** For a silence, `topic`, `id`, `task` and the tags are its patterns. */
const act = z.object({
  kind: z.enum(historyActs),
  key: z.string(),
  time: z.string(),
  ...alert,
  'tags-in': z.record(z.string(), z.array(z.string()).readonly()).optional(),
  'tags-not-in': z.record(z.string(), z.array(z.string()).readonly()).optional(),
  member: z.string(),
  /** Empty without logins. */
  login: z.string(),
  /** The name that the caller gave, which nobody checks. May be empty. */
  author: z.string(),
  /** The ID of the silence or the acknowledgement, or the handler for `sent-again`. Empty for `cleared`. */
  subject: z.string(),
  reason: z.string(),
  /** When an acknowledgement expires. */
  until: z.string().optional(),
});

export const historyPage = z.object({
  /** Newest first. */
  entries: z.array(z.union([change, act])),
  /** Pass it as `before` to get the next page. Null on the last one. */
  next: z.string().nullable(),
  /** The time of the oldest entry that a member still keeps. Null if there is none. */
  oldest: z.string().nullable(),
  /** Set if none of the members that have answered has all entries from before this time. */
  'complete-from': z.string().optional(),
  /** The API address of each member, by its ID. */
  members: z.record(z.string(), z.string()),
  /** What only these members know is missing. */
  'not-asked': z.array(z.object({ member: z.string(), reason: z.string() })),
  /** Set if the member doesn't have the task that was asked for. */
  warnings: z.array(z.string()).optional(),
});

/** The response to `POST /alerts/send-again` with `refused`. */
export type SentAgain = {
  readonly queued: readonly { readonly id: string; readonly level: z.infer<typeof level> }[];
  /** Refused alerts that can't be sent now. */
  readonly skipped: readonly { readonly id: string; readonly reason: string }[];
  readonly 'not-asked': readonly { readonly member: string; readonly reason: string }[];
};

export type HistoryPage = z.infer<typeof historyPage>;
export type HistoryEntry = HistoryPage['entries'][number];
export type HistoryChange = z.infer<typeof change>;
export type HistoryAct = z.infer<typeof act>;
export type HandlerResult = z.infer<typeof handlerResult>;
