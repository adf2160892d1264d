/** Request and response bodies of `/alerts/silences` and `/alerts/acknowledgements` (http-api.md#silences). */
import { z } from 'zod';

const tagLists = z.record(z.string(), z.array(z.string()).readonly()).optional();

/** An empty field matches every alert. In the others, `*` stands for any text. */
const match = z.object({
  topic: z.string(),
  id: z.string(),
  task: z.string(),
  tags: z.record(z.string(), z.string()),
  'tags-in': tagLists,
  'tags-not-in': tagLists,
});

/** Days are `mon` to `sun`, and times are like `01:30`. If `to` is not after `from`, the window ends on the next day. */
const weekly = z.object({ days: z.array(z.string()), from: z.string(), to: z.string(), zone: z.string() });

export interface SilenceRequest {
  readonly match: Partial<z.infer<typeof match>>;
  /** Now, if it is missing. */
  readonly start?: string | null | undefined;
  readonly end?: string | null | undefined;
  /** Instead of `end`: a duration such as `2h` or `2d`, which doesn't depend on the client's clock. */
  readonly for?: string | undefined;
  readonly weekly?: z.infer<typeof weekly> | null | undefined;
  readonly reason: string;
  readonly author: string;
  /** The ID of a silence that ends in the same moment. That is how a silence is changed. */
  readonly replaces?: string | undefined;
}

export const silenceView = z.object({
  id: z.string(),
  status: z.enum(['active', 'upcoming', 'ended']),
  match,
  start: z.string(),
  end: z.string().nullable(),
  weekly: weekly.nullable(),
  /** The current or next time in which alerts are held back. Null once the silence has ended. */
  window: z.object({ start: z.string(), end: z.string() }).nullable(),
  /** When somebody ended it early. */
  ended: z.string().nullable(),
  'ended-by': z.string().optional(),
  reason: z.string(),
  /** The name that its maker gave. With logins, `login` says who that was. */
  author: z.string(),
  login: z.string().optional(),
});

/** `warnings` is always empty. The app of 0.11.0 refuses a list without it. */
export const silenceList = z.object({ silences: z.array(silenceView), warnings: z.array(z.string()) });

/** The response to a new silence also has the fields of `silenceView`. */
export const savedSilence = z.object({ warnings: z.array(z.string()).default([]) });

/** What a group of the acknowledged alerts will still send. */
const groupOutlook = z.object({
  topic: z.string(),
  id: z.string(),
  /** False until its first message. It can't be acknowledged before. */
  firing: z.boolean(),
  /** True if it will still report the level of one of these alerts. */
  unreported: z.boolean(),
  /** Set if the group itself is held back. */
  'held-by': z.enum(['silence', 'acknowledgement']).optional(),
  /** Set if it goes on reminding. `alerts` counts those that are not acknowledged, silenced or inhibited. */
  reminders: z.object({ 'every-ms': z.number(), alerts: z.number() }).optional(),
});

export const acknowledgementList = z.object({
  acknowledgements: z.array(z.object({ id: z.string() })),
  groups: z.array(groupOutlook).optional(),
});

export type SilenceView = z.infer<typeof silenceView>;
export type GroupOutlook = z.infer<typeof groupOutlook>;
