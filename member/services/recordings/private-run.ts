/** A replay's private copy of a task. It has its own runner, so no live points reach it. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Result } from '../../base/errors/result.ts';
import type { WriteBody } from '../../influx/block.ts';
import type { QueriedBatch } from '../../influx/queried-batch.ts';
import type { PipelineDefinition } from '../../pipeline/definition.ts';
import type { PipelineEnvironment } from '../../pipeline/environment.ts';
import type { Task } from '../../tasks/task.ts';
import { backlogLimit, TaskRunner } from '../../tasks/task-runner.ts';
import { createWakeTimer, type WakeTimer } from '../tasks/wake-timer.ts';
import { TaskFailure } from './query-source.ts';

export interface PrivateRunOptions {
  readonly task: Task;
  readonly definition: PipelineDefinition;
  /**
   * Creates the run's environment. The environment must deliver responses to nodes from inside a `runInTask` callback, so
   * that the runner notices any failure or new deadline.
   */
  readonly environment: (runInTask: (work: () => void) => void) => PipelineEnvironment;
  readonly nowMs: () => number;
  /** Aborted when the member stops. */
  readonly signal: AbortSignal;
}

/** Thrown when a replay is left unfinished because the member is stopping. */
export class Cancelled extends Error {}

const pollMs = 5;
/** How long to work before yielding to the event loop. */
const sliceMs = 5;

export class PrivateRun {
  readonly runner = new TaskRunner();
  readonly task: Task;
  private readonly options: PrivateRunOptions;
  private readonly timer: WakeTimer;
  private failure: string | undefined;
  private sliceEndMs: number;

  constructor(options: PrivateRunOptions) {
    this.options = options;
    this.task = options.task;
    this.timer = createWakeTimer(this.runner, options.nowMs, () => this.settle());
    this.sliceEndMs = options.nowMs() + sliceMs;
  }

  start(): Result<void, string> {
    const { task, definition, environment } = this.options;
    const runInTask = (work: () => void): void => {
      this.runner.runInTask(task.id, work);
      this.settle();
    };
    const started = this.runner.start({ id: task.id, dbrps: task.dbrps }, definition, environment(runInTask), null);
    this.settle();
    return started;
  }

  get queryCount(): number {
    return this.runner.queryCount(this.task.id);
  }

  async write(body: WriteBody): Promise<void> {
    this.runner.deliver(this.task.id, body);
    await this.calm();
  }

  async collect(query: number, batch: QueriedBatch): Promise<void> {
    this.runner.deliverBatch(this.task.id, query, batch);
    await this.calm();
  }

  /** Call this after all data has been fed in. Resolves when the run has no pending work. */
  async drain(): Promise<void> {
    this.runner.finish(this.task.id);
    this.settle();
    while (this.failure === undefined && this.runner.backlog() > 0) await this.wait(pollMs);
    this.check();
  }

  /** Waits for the given time, then rejects if the run has failed. If the member stops, it rejects immediately. */
  async wait(ms: number): Promise<void> {
    await delay(Math.min(ms, 2 ** 31 - 1), undefined, { signal: this.options.signal }).catch(() => {
      throw new Cancelled();
    });
    this.check();
  }

  close(): void {
    this.runner.stopAll();
    this.timer.dispose();
  }

  private async calm(): Promise<void> {
    this.settle();
    this.check();
    while (this.runner.backlog() > backlogLimit) await this.wait(pollMs);
    if (this.options.nowMs() < this.sliceEndMs) return;
    await new Promise((resolve) => setImmediate(resolve));
    this.sliceEndMs = this.options.nowMs() + sliceMs;
    if (this.options.signal.aborted) throw new Cancelled();
    this.check();
  }

  private settle(): void {
    for (const { error } of this.runner.takeFailures()) this.failure ??= error;
    this.timer.reschedule();
  }

  private check(): void {
    if (this.failure !== undefined) throw new TaskFailure(`task run: ${this.failure}`);
  }
}
