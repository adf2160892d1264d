/** The routes for a task's versions, and for what a deleted task has yet to send (http-api.md#versions). */
import { z } from 'zod';
import { taskBacklogsPath, versionsOfTaskPath } from '../paths.ts';
import { change, readItem } from './route.ts';
import { dbrp, taskBody } from './tasks.ts';

export const taskVersion = z.object({
  number: z.number(),
  /** Empty in the app's own list, if somebody else has saved it. */
  time: z.string(),
  /** Empty without logins. */
  user: z.string(),
  /** The first word of the request's User-Agent, or the `[load]` folder. */
  client: z.string(),
  'template-id': z.string(),
  dbrps: z.array(dbrp),
  script: z.string(),
  vars: taskBody.shape.vars,
});

/** Newest first. */
export const versionList = z.object({ versions: z.array(taskVersion) });

export type TaskVersion = z.output<typeof taskVersion>;

export const listVersions = (id: string) => readItem(versionsOfTaskPath(id), versionList);

/** Gives a new task the versions and the deadmen's groups of `from`, which may have been deleted a moment ago. */
export const inheritPast = (id: string, from: string) => change('POST', versionsOfTaskPath(id), { from });

/** Drops the events that the handlers in a deleted task's script have yet to send. */
export const giveUpBacklogs = (id: string) => change('DELETE', `${taskBacklogsPath}/${encodeURIComponent(id)}`);
