/**
 * The answers that a survey reads. Kapacitor 1.5 and 1.8 have all of these fields. A survey never reads logs, `httpOut` or
 * a backup, because an original holds a lock while it answers those.
 */
import { z } from 'zod';
import type { Result } from '../../../member/base/result.ts';
import { taskStats } from '../../contract/task-counts.ts';

const fields = (...names: readonly string[]): string => names.map((name) => `&fields=${name}`).join('');
const time = z.string().default('');

export const countersPath = `/tasks?limit=1000000${fields('status', 'executing', 'error', 'modified', 'last-enabled', 'stats')}`;
export const countedTasks = z.object({
  tasks: z.array(
    z.object({
      id: z.string(),
      status: z.string(),
      executing: z.boolean(),
      error: z.string(),
      modified: time,
      'last-enabled': time,
      stats: taskStats,
      /** Only our members have this. */
      'last-errors': z.record(z.string(), z.object({ error: z.string() })).nullish(),
    }),
  ),
});
export type CountedTask = z.infer<typeof countedTasks>['tasks'][number];

export const pageSize = 100;
export const scriptsPath = (offset: number): string =>
  `/tasks?offset=${offset}&limit=${pageSize}&script-format=raw${fields('type', 'dbrps', 'script', 'vars')}`;
export const scriptPage = z.object({
  tasks: z.array(
    z.object({
      id: z.string(),
      type: z.string(),
      dbrps: z.array(z.object({ db: z.string(), rp: z.string() })).nullish(),
      script: z.string(),
      vars: z.record(z.string(), z.object({ type: z.string(), value: z.unknown().optional() })).nullish(),
    }),
  ),
});

/** The options may hold secrets, so they stay in memory. */
export const handlerList = z.object({
  handlers: z.array(
    z.object({
      id: z.string(),
      kind: z.string(),
      match: z.string().default(''),
      options: z.record(z.string(), z.json()).nullable().default(null),
    }),
  ),
});

export const configList = z.object({
  sections: z.record(z.string(), z.object({ elements: z.array(z.object({ options: z.looseObject({}) })).nullish() })),
});

export const serverVars = z.looseObject({
  version: z.string(),
  cluster_id: z.string(),
  server_id: z.string(),
});

/** `bytes` is the size as it was sent, and `serverAt` the time by the server's clock. */
export type Ask = <T>(
  path: string,
  schema: z.ZodType<T>,
) => Promise<Result<{ readonly body: T; readonly bytes: number; readonly serverAt: number }, string>>;
