/**
 * Tracks a member's running pipelines: which data each one gets, when to wake it, and whether it has failed. A failing
 * task does not affect other tasks. This module is pure: the daemon passes in time and data, and does all I/O.
 */
import { earliest, never, type Millis } from '../base/deadline.ts';
import { errorStack } from '../base/error-text.ts';
import { ok, type Result } from '../base/result.ts';
import type { KnownOutline } from '../base/routes/outline.ts';
import type { JsonValue } from '../base/store.ts';
import type { Vitals } from '../base/task-health/vitals.ts';
import type { WriteBody } from '../influx/block.ts';
import type { QueriedBatch } from '../influx/queried-batch.ts';
import type { QueryResult } from '../influx/result.ts';
import type { Dbrp, PipelineDefinition, StartOptions } from '../pipeline/definition.ts';
import type { Bookmark } from '../pipeline/engine/slices.ts';
import type { PipelineEnvironment } from '../pipeline/environment.ts';
import { outlineOfDefinition } from '../pipeline/outline/outline.ts';
import type { DotView, PipelineRun, RunStats } from '../pipeline/run.ts';
import { contain, startContained, type ContainedRun } from './contained-run.ts';
import { categoriesOf, inhibitorsFirst, type Categories } from './inhibition-order.ts';
import { Ingress, type IngressCount } from './ingress.ts';

export interface StartedTask extends Pick<StartOptions, 'watch'> {
  readonly id: string;
  readonly dbrps: readonly Dbrp[];
}

export interface TaskFailure {
  readonly task: string;
  readonly error: string;
  /** The stack trace. Undefined if a node reported the error. */
  readonly stack: string | undefined;
}

interface Running extends ContainedRun {
  readonly task: StartedTask;
  readonly categories: Categories;
  readonly measurements: readonly string[];
  readonly health: Pick<Vitals, 'run' | 'expectedMs'>;
  readonly definition: PipelineDefinition;
  outline: KnownOutline | undefined;
  deadline: Millis;
}

/** Who reads one database and retention policy. */
interface Route {
  readonly targets: readonly string[];
  /** An empty name means every measurement. */
  readonly measurements: Set<string>;
}

/**
 * Writers are throttled when more than this many rows are queued for a node. For comparison, Kapacitor 1.5.4 buffers
 * 1000 points per edge.
 */
export const backlogLimit = 10_000;

export class TaskRunner {
  /** In the order in which the tasks get a write, and are woken. */
  private running = new Map<string, Running>();
  private readonly received = new Ingress();
  private routes = new Map<string, Map<string, Route>>();
  private deadline: Millis = never;
  private failures: TaskFailure[] = [];
  private starts = 0;

  start(
    task: StartedTask,
    definition: PipelineDefinition,
    environment: PipelineEnvironment,
    snapshot: JsonValue | null,
  ): Result<void, string> {
    const started = startContained(() =>
      definition.start(environment, { dbrps: task.dbrps, snapshot, watch: task.watch }),
    );
    if (!started.ok) return started;
    const categories = categoriesOf(definition);
    const { measurements, expectedMs } = definition;
    const health = { run: ++this.starts, expectedMs };
    const entry: Running = {
      task,
      categories,
      measurements,
      health,
      definition,
      outline: undefined,
      run: started.value,
      stack: undefined,
      deadline: never,
    };
    this.running.set(task.id, entry);
    if (categories.inhibited.length === 0) this.addRoutes(entry);
    else {
      this.running = inhibitorsFirst(this.running);
      this.reroute();
    }
    this.settle(entry);
    return ok(undefined);
  }

  /** Returns false if the task was not running. */
  stop(id: string): boolean {
    const entry = this.running.get(id);
    if (entry !== undefined) this.remove(entry);
    return entry !== undefined;
  }

  stopAll(): void {
    for (const entry of this.running.values()) contain(entry, (run) => run.close());
    this.running.clear();
    this.reroute();
    this.reschedule();
  }

  isExecuting(id: string): boolean {
    return this.running.has(id);
  }

  executingIds(): readonly string[] {
    return [...this.running.keys()];
  }

  /** The tasks that read a database and retention policy: first those that inhibit, then the others as they were started. */
  targets(db: string, rp: string): readonly string[] {
    return this.routes.get(db)?.get(rp)?.targets ?? [];
  }

  isRead(db: string, rp: string, measurement: string): boolean {
    const read = this.routes.get(db)?.get(rp)?.measurements;
    return read !== undefined && (read.has(measurement) || read.has(''));
  }

  /** The retention policies that running stream tasks read in this database. */
  policiesRead(db: string): readonly string[] {
    return [...(this.routes.get(db)?.keys() ?? [])];
  }

  /** Passes the points from a write request to one task. Does nothing if the task is no longer running. */
  deliver(id: string, body: WriteBody, bookmark?: Bookmark): void {
    this.ask(id, (run) => run.write(body, bookmark), body.rowCount);
    if (!this.running.has(id)) bookmark?.rest.splice(0);
  }

  /** Passes a batch to one of a batch task's queries. */
  deliverBatch(id: string, query: number, batch: QueriedBatch): void {
    this.ask(id, (run) => run.collectBatch(query, batch), batch.timesNs.length);
  }

  /** Call this when no more data will arrive. Nodes then flush any data they have held back. */
  finish(id: string): void {
    this.ask(id, (run) => run.finish());
  }

  queryCount(id: string): number {
    return this.running.get(id)?.run.queryCount ?? 0;
  }

  /** Counts the points in an incoming request body, whether or not any task reads them. */
  countIngress(body: WriteBody, db: string, rp: string): void {
    this.received.count(body, db, rp);
  }

  ingress(): readonly IngressCount[] {
    return this.received.counts();
  }

  /**
   * Call this when a response for a node has arrived. `work` passes the response to the node. This method then checks
   * whether the run has failed or its next deadline has changed.
   */
  act(id: string, work: () => void): void {
    if (this.running.has(id)) this.ask(id, work);
    else this.actLate(id, work);
  }

  /** Processes all deadlines that have passed. */
  wake(now: Millis): void {
    for (const entry of this.running.values()) {
      if (entry.deadline > now) continue;
      contain(entry, (run) => run.wake(now));
      this.settle(entry);
    }
    this.reschedule();
  }

  nextDeadline(): Millis {
    return this.deadline;
  }

  /**
   * The length of the longest input queue among the nodes that are waiting for a response. While this is above
   * `backlogLimit`, the caller should throttle writers.
   */
  backlog(): number {
    let longest = 0;
    for (const entry of this.running.values()) longest = Math.max(longest, entry.run.backlog());
    return longest;
  }

  /** Like `backlog`, but for a single task. */
  backlogOf(id: string): number {
    return this.running.get(id)?.run.backlog() ?? 0;
  }

  /** Stops the task with the most groups (the highest cardinality), if there is one. Returns its ID. */
  endLargest(reasonOf: (groups: number) => string): string | undefined {
    let largest: Running | undefined;
    let most = 0;
    for (const entry of this.running.values()) {
      const groups = Math.max(...entry.run.stats().nodes.map(({ values }) => values['working_cardinality'] ?? 0));
      if (groups <= most) continue;
      largest = entry;
      most = groups;
    }
    if (largest === undefined) return undefined;
    largest.run.abandon(reasonOf(most));
    this.settle(largest);
    return largest.task.id;
  }

  /** The tasks that have failed since the last call. */
  takeFailures(): readonly TaskFailure[] {
    if (this.failures.length === 0) return this.failures;
    const taken = this.failures;
    this.failures = [];
    return taken;
  }

  stats(id: string): RunStats | undefined {
    return this.ask(id, (run) => run.stats());
  }

  /** Null if the task doesn't run. */
  vitals(id: string): Vitals | null {
    const entry = this.running.get(id);
    return entry === undefined ? null : Object.assign(entry.run.vitals(), entry.health);
  }

  /** The same object while the task runs. Undefined if it doesn't. */
  outline(id: string): KnownOutline | undefined {
    const entry = this.running.get(id);
    return entry && (entry.outline ??= outlineOfDefinition(id, entry.definition));
  }

  growth(id: string): ReturnType<PipelineRun['growth']> {
    return this.running.get(id)?.run.growth();
  }

  failingNode(id: string): ReturnType<PipelineRun['failingNode']> {
    return this.running.get(id)?.run.failingNode();
  }

  /** Undefined if the task doesn't run. */
  working(id: string): ReturnType<PipelineRun['working']> | undefined {
    return this.running.get(id)?.run.working();
  }

  dot(id: string, view: DotView): string | undefined {
    return this.ask(id, (run) => run.dot(view));
  }

  httpOutput(id: string, name: string): QueryResult | undefined {
    return this.ask(id, (run) => run.httpOutput(name));
  }

  httpOutputNames(id: string): readonly string[] {
    return this.running.get(id)?.run.httpOutputNames() ?? [];
  }

  /** Calls `done` once `snapshot()` is as up to date as possible. Never calls it for a task that is not running. */
  prepareSnapshot(id: string, done: () => void): void {
    this.ask(id, (run) => run.prepareSnapshot(done));
  }

  snapshot(id: string): JsonValue | null {
    return this.ask(id, (run) => run.snapshot()) ?? null;
  }

  /**
   * Calls `question` with the task's running pipeline. Returns undefined if the task is not running, or if an exception
   * has terminated it.
   */
  private ask<T>(id: string, question: (run: PipelineRun) => T, points = 0): T | undefined {
    const entry = this.running.get(id);
    if (entry === undefined) return undefined;
    const answer = contain(entry, question, points);
    this.settle(entry);
    return answer;
  }

  /**
   * Runs a node's callback for a response that arrived after its task had stopped. An exception is still reported as a
   * task failure.
   */
  private actLate(id: string, work: () => void): void {
    try {
      work();
    } catch (thrown) {
      this.failures.push({ task: id, error: String(thrown), stack: errorStack(thrown) });
    }
  }

  private reroute(): void {
    this.routes = new Map();
    for (const entry of this.running.values()) this.addRoutes(entry);
  }

  private addRoutes({ task, measurements: own }: Running): void {
    for (const { db, rp } of task.dbrps) {
      const targets = this.targets(db, rp);
      if (targets.at(-1) === task.id) continue;
      const policies = this.routes.get(db) ?? new Map<string, Route>();
      const measurements = policies.get(rp)?.measurements ?? new Set();
      for (const name of own) measurements.add(name);
      // Create a new list, because the code that passes a write request's points to the tasks may still be using the
      // old one.
      this.routes.set(db, policies.set(rp, { targets: [...targets, task.id], measurements }));
    }
  }

  private remove(entry: Running): void {
    const { task, run } = entry;
    const before = run.error();
    this.running.delete(task.id);
    contain(entry, () => run.close());
    const error = run.error();
    if (error !== before && error !== null) this.failures.push({ task: task.id, error, stack: entry.stack });
    this.reroute();
    this.reschedule();
  }

  private reschedule(): void {
    this.deadline = never;
    for (const entry of this.running.values()) this.deadline = earliest(this.deadline, entry.deadline);
  }

  /** Call this after every operation on a run. Records the run's failure or its next deadline. */
  private settle(entry: Running): void {
    const error = entry.run.error();
    if (error !== null) {
      this.failures.push({ task: entry.task.id, error, stack: entry.stack });
      this.remove(entry);
      return;
    }
    const next = entry.run.nextDeadline();
    if (next === entry.deadline) return;
    const wasFirst = entry.deadline === this.deadline;
    entry.deadline = next;
    if (next < this.deadline) this.deadline = next;
    else if (wasFirst) this.reschedule();
  }
}
