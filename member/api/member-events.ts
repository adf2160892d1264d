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

/** `more` says that older events were left out. */
export const memberEvents = z.object({ events: z.array(memberEvent), more: z.boolean() });

export type MemberEvent = z.infer<typeof memberEvent>;
export type MemberEvents = z.infer<typeof memberEvents>;
