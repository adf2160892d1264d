/**
 * The field `report` of `GET /cluster`: what a member knows about the way from its data to the receivers. Times are ages, so
 * that a wrong clock spoils none.
 */
import { z } from 'zod';
import { impacts } from '../health/warnings/warning-kind.ts';

/** It carries its row of the table, so a reader understands a code that is newer than itself. */
export const warningRecord = z.object({
  code: z.string(),
  /** Only the first hundred. */
  subjects: z.array(z.string()),
  'subject-count': z.number(),
  summary: z.string(),
  /** The whole sentence. It may quote an error, so a limited login doesn't get it. */
  detail: z.string().exactOptional(),
  'lasted-ms': z.number(),
  severity: z.string(),
  impact: z.enum(impacts).catch('risks'),
  effect: z.string(),
  remedy: z.string(),
  /** See `WarningFacts`. Members before 0.11.0 have these only in the summary. */
  facts: z.object({ source: z.string().exactOptional(), unit: z.string().exactOptional() }).exactOptional(),
  /** The warnings that may have caused it, each by its code and one subject. Missing if the member doesn't say. */
  'explained-by': z.array(z.object({ code: z.string(), name: z.string().exactOptional() })).exactOptional(),
});

export const memberReport = z.object({
  'uptime-ms': z.number(),
  /** What `/ready` answers. */
  ready: z.boolean(),
  /** Since a point from outside last reached a task with alerts. Null if none has since the start. */
  'last-point-ms': z.number().nullable(),
  /** The share of one core that the process has used lately. */
  cpu: z.number(),
  'memory-bytes': z.number(),
  tasks: z.object({
    /** The running tasks that have alerts, those among them that get data, and those among these that reach a handler. */
    running: z.number(),
    fed: z.number(),
    heard: z.number(),
    /** How many tasks are in each state. A film of a release before 0.7.0 lacks it. */
    states: z.record(z.string(), z.number()).exactOptional(),
    /** The first hundred of the running tasks whose alerts go to no handler. */
    unwired: z.array(z.string()).exactOptional(),
  }),
  /** The worst twenty, and the number of the rest. */
  warnings: z.array(warningRecord),
  'unlisted-warnings': z.number(),
});

export type WarningRecord = z.infer<typeof warningRecord>;
export type MemberReport = z.infer<typeof memberReport>;
