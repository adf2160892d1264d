/** What the program that runs backtests is given, and what it reports (backtest.md). Times are milliseconds since 1970. */
import { z } from 'zod';

export const scriptVersion = z.object({
  /** The task's ID, for templates such as `{{ .TaskName }}`. */
  task: z.string(),
  script: z.string(),
  /** Ignored if the script declares its own databases. */
  dbrps: z.array(z.object({ db: z.string(), rp: z.string() })),
  /** In the JSON format of the members' API. */
  vars: z.record(z.string(), z.unknown()),
});

export const backtestJob = z.object({
  /** The address of InfluxDB. It may contain a user and a password, or a token as the password. */
  influx: z.string().min(1).max(8_192),
  skipVerify: z.boolean(),
  fromMs: z.number().int(),
  toMs: z.number().int(),
  draft: scriptVersion,
  deployed: scriptVersion.nullable(),
  /** The project's folder, or the script's file in it. It has the files for `sideload` nodes. */
  project: z.string().optional(),
});

/** Asks for the data itself instead of the alerts. Only series with these tags are read. */
export const sampleJob = backtestJob.extend({ tags: z.record(z.string(), z.string()) });

/** Asks what each handler of a project would have sent. `against` is the folder of a project to compare with. */
export const projectJob = backtestJob
  .pick({ influx: true, skipVerify: true, fromMs: true, toMs: true })
  .extend({ folder: z.string(), environment: z.string().optional(), against: z.string().optional() });

/** `paged` has the messages that are a change to CRITICAL. */
const handlerFigures = z.object({
  handler: z.string(),
  messages: z.number(),
  paged: z.array(z.object({ at: z.number(), id: z.string() })),
});

/**
 * A message about a new level that only the project sends (`gained`), or only the one that it is compared with (`lost`).
 * The other kinds are sent by both, but to another address, with another message, or with another request.
 */
const sentDifference = z.object({
  kind: z.enum(['lost', 'gained', 'redirected', 'reworded', 'altered']),
  handler: z.string(),
  at: z.number(),
  id: z.string(),
  level: z.enum(['OK', 'INFO', 'WARNING', 'CRITICAL']),
  /** The alert's tags, as in `host=a,path=/`. */
  series: z.string(),
  message: z.string(),
  /** For `altered`: the names of the JSON keys and headers that differ. */
  parts: z.string().optional(),
});

export const backtestSample = z.object({
  writes: z.array(z.object({ db: z.string(), rp: z.string(), lines: z.string() })),
  /** For a batch script: the answers to each query, one batch per line. */
  queries: z.array(z.string()),
  /** The last statement of each query. */
  statements: z.array(z.string()).optional(),
});

export const backtestEstimate = z.object({
  queries: z.array(z.string()),
  /** How many points the stream scripts would get, judged by a few samples. Null if there is no stream script. */
  points: z.number().nullable(),
  /** How many queries the batch scripts would run. */
  batchQueries: z.number(),
});

/** An event whose level differs from the previous event with the same ID. */
const levelChange = z.object({
  version: z.enum(['draft', 'deployed']),
  at: z.number(),
  id: z.string(),
  level: z.enum(['OK', 'INFO', 'WARNING', 'CRITICAL']),
  message: z.string(),
  tags: z.record(z.string(), z.string()),
});

const progress = z.object({
  kind: z.literal('progress'),
  /** Everything before this time has been read. */
  reachedMs: z.number(),
  /** These three count from the start. */
  points: z.number(),
  series: z.number(),
  /** The draft's events, including repeats of the same level. */
  events: z.number(),
  /** The changes and the gaps in the data since the previous report. */
  changes: z.array(levelChange),
  gaps: z.array(z.object({ fromMs: z.number(), toMs: z.number() })),
  /** For a project: what each handler has sent since the previous report. */
  handlers: z.array(handlerFigures).optional(),
  /** The same for the project that it is compared with. */
  against: z.object({ handlers: z.array(handlerFigures), differences: z.array(sentDifference) }).optional(),
});

export const backtestNotice = z.discriminatedUnion('kind', [
  z.object({ kind: z.literal('started'), queries: z.array(z.string()) }),
  progress,
  /** `isPartial`: a file of the project could not be tried. */
  z.object({ kind: z.literal('done'), warnings: z.array(z.string()), isPartial: z.literal(true).exactOptional() }),
  z.object({ kind: z.literal('failed'), message: z.string() }),
]);

export type ScriptVersion = z.infer<typeof scriptVersion>;
export type BacktestJob = z.infer<typeof backtestJob>;
export type BacktestEstimate = z.infer<typeof backtestEstimate>;
export type ProjectJob = z.infer<typeof projectJob>;
export type HandlerFigures = z.infer<typeof handlerFigures>;
export type SentDifference = z.infer<typeof sentDifference>;
export type SampleJob = z.infer<typeof sampleJob>;
export type BacktestSample = z.infer<typeof backtestSample>;
export type LevelChange = z.infer<typeof levelChange>;
export type BacktestNotice = z.infer<typeof backtestNotice>;
