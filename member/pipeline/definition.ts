/**
 * Types that describe a compiled script. `definePipeline` (define.ts) compiles a script, and `startRun` (start.ts) runs
 * the result.
 */
import type { Result } from '../base/result.ts';
import type { JsonValue } from '../base/store.ts';
import type { TimeZone } from '../base/time-zone.ts';
import type { InfluxQuery } from '../influx/query.ts';
import type { Var } from '../tick/evaluate/vars.ts';
import type { Position } from '../tick/syntax/node.ts';
import type { PipelineEnvironment } from './environment.ts';
import type { PipelineNode } from './graph/node.ts';
import type { UdfInfo } from './nodes/udf/messages.ts';
import type { PipelineRun, RunWatch } from './run.ts';

export type TaskType = 'stream' | 'batch';

/** What a project's task reads if nothing names a database. A lab's sample data goes there. */
export const defaultPlace: Dbrp = { db: 'telegraf', rp: 'autogen' };

export interface Dbrp {
  readonly db: string;
  readonly rp: string;
}

/** The `[deadman]` section: settings for the alert nodes that `deadman()` creates. */
export interface DeadmanSettings {
  readonly isGlobal: boolean;
  readonly threshold: number;
  readonly intervalNs: bigint;
  readonly id: string;
  readonly message: string;
}

export interface DefineOptions {
  /** Values for the script's variables. */
  readonly vars?: ReadonlyMap<string, Var> | undefined;
  /** Whether the script is a task template. If so, variables without a value get their type's zero value. */
  readonly isTemplate?: boolean;
  /** The wall clock in nanoseconds since 1970, for `now()` in the script. */
  readonly wallNs?: bigint;
  /** The time zone for functions such as `hour(now())` in the script. Default: UTC. */
  readonly zone?: TimeZone;
  readonly deadman?: DeadmanSettings;
  /** User-defined functions, with the information that each reports about itself. */
  readonly udfs?: ReadonlyMap<string, UdfInfo>;
}

/** An error in a script, worded as in Kapacitor 1.5.4 but without the prefix that the API adds. */
export interface DefineError {
  /** For `script` errors, the API's message begins with `invalid TICKscript: `. For `type` errors, it has no prefix. */
  readonly kind: 'script' | 'type';
  readonly message: string;
  /** 0 if the error has no position. */
  readonly line: number;
  readonly char: number;
}

export interface PipelineDefinition {
  readonly type: TaskType;
  /** The databases and retention policies declared by the script's `dbrp` statements. */
  readonly dbrps: readonly Dbrp[];
  /** The variables that the script declares, with their defaults. */
  readonly declaredVars: ReadonlyMap<string, Var>;
  /** How long the script's `expect_data` allows its data to pause, in milliseconds. Null if it has no such duration. */
  readonly expectedMs: number | null;
  /** Names of the nodes (`stream0`, `from1`, …), in the same order as in the Graphviz text. */
  readonly nodeNames: readonly string[];
  /** The graph, parents before children, for tools that analyse a script. */
  readonly nodes: readonly PipelineNode[];
  /** For editors: where the script creates each node, keyed by node name. */
  readonly places: ReadonlyMap<string, Position>;
  /** The measurements read by a stream task's `from` nodes. An empty name means every measurement. */
  readonly measurements: readonly string[];
  /** The windows and queries that need `align()` in a cluster (see `unaligned.ts`). */
  readonly unaligned: readonly string[];
  /**
   * Returns the queries that a batch task would have run in a time range, as one plan per `query` node in graph order.
   * If the task would fail to start, returns that error instead.
   */
  planQueries(options: PlanOptions): Result<readonly QueryPlan[], string>;
  /** Graphviz text for a task that is not running. */
  dot(taskId: string): string;
  /**
   * Starts a new, independent run. On failure, returns a complete error message, such as `endpoint 'x' does not exist`.
   */
  start(environment: PipelineEnvironment, options: StartOptions): Result<PipelineRun, string>;
}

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

export interface StartOptions {
  /** The databases and retention policies that the task reads. */
  readonly dbrps: readonly Dbrp[];
  /** State saved by an earlier run. Ignored if the script's nodes have changed. */
  readonly snapshot?: JsonValue | null;
  readonly watch?: RunWatch | undefined;
}
