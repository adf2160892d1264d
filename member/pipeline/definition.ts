/**
 * Types that describe a compiled script. `definePipeline` (define.ts) compiles a script, and `startRun` (start.ts) runs
 * the result.
 */
import type { Result } from '../base/errors/result.ts';
import type { JsonValue } from '../base/cores/store.ts';
import type { TimeZone } from '../base/time/time-zone.ts';
import type { Var } from '../tick/evaluate/vars.ts';
import type { Position } from '../tick/syntax/node.ts';
import type { PipelineEnvironment } from './environment.ts';
import type { PipelineNode } from './graph/node.ts';
import type { UdfInfo } from './nodes/udf/messages.ts';
import type { PipelineRun } from './run.ts';
import type { RunWatch } from './engine/machine.ts';
import type { Dbrp, DeadmanSettings, TaskType } from './task-types.ts';
import type { PlanOptions, QueryPlan } from './nodes/query/query-plan.ts';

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

export interface StartOptions {
  /** The databases and retention policies that the task reads. */
  readonly dbrps: readonly Dbrp[];
  /** State saved by an earlier run. Ignored if the script's nodes have changed. */
  readonly snapshot?: JsonValue | null;
  readonly watch?: RunWatch | undefined;
}
