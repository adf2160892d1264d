/** The fields `health` and `receivers` of `GET /tasks`, and the request to `POST /cluster/intended`. */
import { z } from 'zod';
import { roles } from '../health/routes/route.ts';

/** Worst first. The state and the cause are plain strings, so that a reader can show one that is newer than itself. */
export const taskFindings = z.array(
  z.object({
    state: z.string(),
    cause: z.string(),
    text: z.string(),
    error: z.string().exactOptional(),
    /** A topic that needs a handler. */
    topic: z.string().exactOptional(),
  }),
);

/** A handler that sends a task's alerts. Its options are left out, so every reader may see it. */
export const reportedReceiver = z.object({ topic: z.string(), handler: z.string(), kind: z.string() });

export const intention = z.strictObject({
  /** The data or the receivers that these tasks lack at present are meant to be missing. */
  tasks: z.array(z.string()).exactOptional(),
  /** What a plan leaves of these tasks' receivers. */
  losses: z
    .array(z.object({ task: z.string(), left: z.object({ key: z.string(), role: z.enum(roles), count: z.number() }) }))
    .readonly()
    .exactOptional(),
});

/** `unknown` has the tasks that this member lacks. */
export const intentionAnswer = z.object({ unknown: z.array(z.string()) });

export type TaskFindings = z.infer<typeof taskFindings>;
export type ReportedReceiver = z.infer<typeof reportedReceiver>;
export type Intention = z.infer<typeof intention>;
