/** The calls from a lab to the process that keeps its points and answers its queries (tests-and-backtests.md#queries). */
import { z } from 'zod';

/** Line protocol in which every point has its time in nanoseconds. */
export interface TimedLines {
  readonly db: string;
  readonly rp: string;
  readonly lines: string;
}

export type MeasurementName = Pick<LatestPoint, 'db' | 'rp' | 'name'>;

/** The values are written as in line protocol. */
const shownPoint = z.object({ at: z.number(), tags: z.string(), fields: z.array(z.string()) });

/** What a measurement has got lately. */
export const latestPoint = z.object({
  db: z.string(),
  rp: z.string(),
  name: z.string(),
  series: z.number(),
  /** The time of its newest point. */
  at: z.number(),
  /** Its ten newest points, newest first. */
  newest: z.array(shownPoint),
  /** The series that it has had for longest. `line` has a field's means over the last 15 minutes, in equal steps. */
  first: z.object({
    tags: z.string(),
    fields: z.array(
      z.object({ name: z.string(), value: z.union([z.number(), z.string()]), line: z.array(z.number().nullable()) }),
    ),
  }),
  /** Why queries don't see some of its points. */
  conflict: z.string().nullable(),
});

export type LatestPoint = z.infer<typeof latestPoint>;

export interface RawWrite {
  readonly db: string;
  /** Empty for the database's default. */
  readonly rp: string;
  readonly precision: 'n' | 'u' | 'ms' | 's' | 'm' | 'h' | 'auto';
  readonly body: Uint8Array;
  /** Whether the valid lines are kept if others are invalid. */
  readonly allowsPartial: boolean;
}

export interface StoredWrite {
  /** The valid points, in pieces that every receiver takes. */
  readonly writes: readonly TimedLines[];
  readonly counts: readonly (MeasurementName & { readonly points: number })[];
  /** What is wrong with the other lines. */
  readonly error: string | null;
}

export type QueryParameters = readonly (readonly [name: string, value: string])[];

export interface QueryReply {
  readonly status: number;
  readonly body: string;
}

export interface HostSeries {
  readonly db: string;
  readonly measurements: readonly string[];
  readonly hosts: readonly string[];
}

export interface StoreCalls {
  write(write: RawWrite): StoredWrite;
  /** For lines that the lab has made itself. Returns the parser's message if one is invalid. */
  keep(write: TimedLines): string | null;
  /** Notes that these measurements have earlier points elsewhere, so that queries for those are refused. */
  lacks(gap: { readonly measurements: readonly MeasurementName[]; readonly beforeMs: number }): null;
  forget(series: HostSeries): null;
  query(parameters: QueryParameters): Promise<QueryReply>;
  /** Whether this text does more than to list and create databases. */
  needsOwner(statements: string): boolean;
  /** The points of the last seconds, oldest first. If they have more characters than `length`, the oldest are left out. */
  recent(wanted: {
    readonly seconds: number;
    readonly length: number;
    readonly measurements?: readonly string[] | undefined;
  }): TimedLines[];
  /** `without` describes the series of the sample hosts. */
  latest(wanted: { readonly count: number; readonly without: HostSeries }): LatestPoint[];
}

export interface StoreMessage<Name extends keyof StoreCalls = keyof StoreCalls> {
  /** The answer repeats it. */
  readonly id: number;
  readonly name: Name;
  readonly input: Parameters<StoreCalls[Name]>[0];
}

/** Ends the query with this ID. It is still answered, with an error. */
export interface StoreCancellation {
  readonly cancel: number;
}
