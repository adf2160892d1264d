/** A running pipeline. */
import type { Millis } from '../base/time/deadline.ts';
import type { JsonValue } from '../base/cores/store.ts';
import type { WriteBody } from '../influx/block.ts';
import type { QueriedBatch } from '../influx/queried-batch.ts';
import type { LongResult } from '../influx/long-result.ts';
import type { LastError, PointError } from './engine/node-errors.ts';
import type { Bookmark } from './engine/slices.ts';
import type { Growth } from './engine/group-growth.ts';
import type { RunCounters } from './run-counters.ts';
import type { Selection, SkippedPoints } from './selections.ts';

export interface PipelineRun {
  /**
   * Runs the points of one write request through the pipeline before returning, unless a node must wait for a response.
   * The points may be for any database: the pipeline keeps only those that match the task's dbrps and `from` nodes.
   * With a bookmark, the task may take only a slice. Call again while the bookmark has rows left.
   */
  write(body: WriteBody, bookmark?: Bookmark): void;
  /** The points that may concern it. Undefined if it must see every write. */
  readonly selections: readonly Selection[] | undefined;
  /** Counts points as if `write` had been given them. None of them may pass its `selections`. */
  countSkipped(skipped: SkippedPoints): void;
  /**
   * Feeds a query result into a batch task. `query` says which `query` node receives it, as an index into the result of
   * `planQueries`.
   */
  collectBatch(query: number, batch: QueriedBatch): void;
  readonly queryCount: number;
  /**
   * Signals that no more data will arrive. Nodes flush their buffered data. Some may still be waiting for responses.
   */
  finish(): void;
  /** Processes all deadlines that have passed. */
  wake(now: Millis): void;
  /** Frees the groups that no node holds, unless a node has queued data. The run calls it once enough are deleted. */
  sweep(): void;
  /** When `wake` must be called next. Check it again after every `write` and `wake`. */
  nextDeadline(): Millis;
  /**
   * Number of rows queued at nodes that are waiting for a response. While it is high, the caller should throttle
   * writers.
   */
  backlog(): number;
  /** Estimates the heap that its groups and buffered points take. It visits them all, so ask only when memory is short. */
  retainedBytes(): number;
  /**
   * Call this if a node threw an exception and may therefore be in an inconsistent state. The task stops as if the node
   * had failed.
   */
  abandon(reason: string): void;
  /**
   * The error that stopped the task, such as `alert2: …`. The task then processes nothing more. Null if there was no
   * error.
   */
  error(): string | null;
  stats(): RunStats;
  /** The first node that fails on every point that it gets. Nodes with `.quiet()`, and those beside a rule's alerts, are left out. */
  failingNode(): (PointError & { readonly name: string }) | undefined;
  counters(): RunCounters;
  /** Undefined unless the number of groups keeps growing. */
  growth(): Growth | undefined;
  /** Which nodes have shown that they work: all, only those that have had points so far, or not even those. */
  working(): 'all' | 'some' | 'unknown';
  /** Graphviz text for a running task. */
  dot(view: DotView): string;
  httpOutputNames(): readonly string[];
  httpOutput(name: string): LongResult | undefined;
  /** Calls `done` once `snapshot()` is up to date. If the run ends first, `done` is called at that point. */
  prepareSnapshot(done: () => void): void;
  /** The node state that persists across a restart. Null if no node has any. */
  snapshot(): JsonValue | null;
  /** Flushes all buffered data, releases the task's alert topics, and stops inhibiting other alerts. */
  close(): void;
}

export type DotView = 'attributes' | 'labels';

export interface RunStats {
  /** Points per second, or batches per second for a batch task. */
  readonly throughput: number;
  readonly nodes: readonly NodeStats[];
  readonly edges: readonly EdgeStats[];
}

export interface NodeStats {
  /** The node's name, such as `from1`. */
  readonly name: string;
  /** The node's type, such as `from`. */
  readonly kind: string;
  /** `avg_exec_time_ns`, `collected`, `emitted`, `errors`, `working_cardinality`, and the node's own statistics. */
  readonly values: Readonly<Record<string, number>>;
  readonly lastError?: LastError | undefined;
  /** Of the names that its lambdas have missed, those that no point has had. Undefined if they have missed none. */
  readonly neverFound?: readonly string[] | undefined;
}

export interface EdgeStats {
  readonly parent: string;
  readonly child: string;
  readonly type: 'stream' | 'batch';
  readonly collected: number;
  readonly emitted: number;
}
