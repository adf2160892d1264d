/** The queries that a batch task would run in a time range. `planned-queries.ts` works them out. */
import type { InfluxQuery } from '../../../influx/query.ts';
import type { Dbrp } from '../../task-types.ts';

export interface PlanOptions {
  /** The databases and retention policies that the task may query. */
  readonly dbrps: readonly Dbrp[];
  readonly startNs: bigint;
  readonly stopNs: bigint;
  /** The current wall-clock time. Queries never extend into the future. */
  readonly nowNs: bigint;
  /** True to plan the queries of a running task, which applies `alignGroup`. A recording does not. */
  readonly isLive?: boolean;
}

export interface QueryPlan {
  readonly cluster: string;
  readonly isByMeasurement: boolean;
  /** True if a batch takes its time from its newest point, rather than from the end of the queried range. */
  readonly keepsBatchTime: boolean;
  readonly ranges: Iterable<QueryRange>;
}

export interface QueryRange {
  readonly stopNs: bigint;
  readonly statement: InfluxQuery;
}
