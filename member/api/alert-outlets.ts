/** What `check-scripts --outlets` says about a task: where its alerts go, and how their IDs are made. */
import { z } from 'zod';

export const alertOutlet = z.object({
  /** `main:TASK` stands for the topics of the task's own handlers, whose names also have a node's number. */
  topic: z.string(),
  /** The parts of an ID. `other` is a part that only a running task can work out. */
  id: z.array(z.object({ kind: z.enum(['text', 'tag', 'other']), text: z.string() })),
});

export type AlertOutlet = z.infer<typeof alertOutlet>;
