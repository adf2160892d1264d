/** Tasks and templates, as returned by the members' API. */
import { z } from 'zod';

const dbrp = z.object({ db: z.string(), rp: z.string() });

/** Durations are in nanoseconds. A variable of type `star` has no value. */
const scriptVar = z.object({
  type: z.string(),
  value: z.unknown(),
  description: z.string().default(''),
});

const scriptVars = z.record(z.string(), scriptVar).nullish();

/** A task as it appears in the list. `useCatalogs` reads the whole list. */
export const listedTask = z.object({
  id: z.string(),
  type: z.enum(['stream', 'batch']),
  dbrps: z.array(dbrp),
  script: z.string(),
  status: z.enum(['enabled', 'disabled']),
  executing: z.boolean(),
  /** The error that stopped the task. Empty if there was none. */
  error: z.string(),
  vars: scriptVars,
  modified: z.string().optional(),
  'last-enabled': z.string().optional(),
  /** The lists of Kapacitor 1.5.4 lack it. */
  'template-id': z.string().optional(),
  /** Patterns for the members on which the task is meant to run. Missing if that is all of them. */
  members: z.array(z.string()).optional(),
});

const nodeStats = z.record(z.string(), z.record(z.string(), z.number()));

/** One task with the details that the list lacks: its template, its graph and the statistics of its nodes. */
export const taskDetail = listedTask.extend({
  'template-id': z.string().default(''),
  /** Graphviz source. Each edge shows how many points have passed through it. */
  dot: z.string(),
  /** The last error of each node. Kapacitor 1.5.4 doesn't report them. */
  'last-errors': z.record(z.string(), z.object({ error: z.string() })).optional(),
  /** Empty while the task is not running. */
  stats: z
    .object({ 'task-stats': z.object({ throughput: z.number() }), 'node-stats': nodeStats })
    .partial()
    .nullable(),
});

export function taskPath(id: string): string {
  return `/tasks/${encodeURIComponent(id)}?script-format=raw`;
}

export const listedTemplate = z.object({
  id: z.string(),
  type: z.enum(['stream', 'batch']),
  script: z.string(),
  error: z.string(),
  /**
   * The variables that the template's tasks may set, with their defaults. If a default is null, the task must provide a
   * value.
   */
  vars: scriptVars,
});

export type Dbrp = z.infer<typeof dbrp>;
export type ScriptVar = z.infer<typeof scriptVar>;
export type ListedTask = z.infer<typeof listedTask>;
export type TaskDetail = z.infer<typeof taskDetail>;
export type ListedTemplate = z.infer<typeof listedTemplate>;

/** A limit that no list reaches. With `limit=-1`, Kapacitor 1.5.4 returns no templates. */
export const noLimit = 'limit=1000000';

export const taskNamesPath = `/tasks?${noLimit}&fields=id`;
export const taskNames = z.object({ tasks: z.array(z.object({ id: z.string() })) });
