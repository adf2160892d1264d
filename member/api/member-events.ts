/** The response to `GET /cluster/events`: what has happened to the members, as this one has seen it. Newest first. */
import { z } from 'zod';

export const memberEvent = z.object({
  time: z.string(),
  /** A member notes its own starts, stops and warnings. `restarted` is a start without a stop before it. */
  kind: z.enum([
    'started',
    'restarted',
    'stopped',
    'died',
    'returned',
    'joined',
    'removed',
    'warning-began',
    'warning-ended',
  ]),
  /** The ID and the API address of the member that it has happened to. */
  member: z.string(),
  api: z.string(),
  release: z.string().exactOptional(),
  code: z.string().exactOptional(),
  summary: z.string().exactOptional(),
});

/** Something that a caller has changed through this member's API. */
const memberChange = z.object({
  time: z.string(),
  /** Missing if the member checks no logins, or if the reader may not see the log. */
  user: z.string().exactOptional(),
  /** `task`, `template`, `handler`, `topic`, `silence`, `configuration`, `user` or `other`. */
  kind: z.string(),
  /** `created`, `changed`, `enabled`, `disabled`, `deleted` or `intended`. */
  act: z.string(),
  subject: z.string(),
  /** What people call the task, if that is not its ID. */
  name: z.string().exactOptional(),
  /** That of a handler. */
  topic: z.string().exactOptional(),
  /** The names of what has changed, and never the values. */
  fields: z.array(z.string()).exactOptional(),
  /** True if the change to a task or template has gone to all members that share their tasks. */
  shared: z.boolean().exactOptional(),
});

/** `more` says that older ones were left out. */
export const memberEvents = z.object({
  events: z.array(memberEvent),
  more: z.boolean(),
  changes: z.array(memberChange).default([]),
  'more-changes': z.boolean().default(false),
});

export type MemberEvent = z.infer<typeof memberEvent>;
export type MemberChange = z.infer<typeof memberChange>;
export type MemberEvents = z.infer<typeof memberEvents>;
