import type { ValueType } from '../../../tick/lambda/column.ts';
import type { BatchHeader } from '../../engine/batch.ts';
import type { FieldValues } from '../../engine/field-values.ts';
import type { Group } from '../../engine/groups.ts';
import type { Barrier, MachineContext } from '../../engine/machine.ts';
import { Queue } from '../../engine/queue.ts';
import type { NextTurn } from '../../environment.ts';
import { AggregateMachine } from './aggregate-machine.ts';
import type { SteppedAggregate } from './aggregates.ts';
import type { InfluxqlNode } from './influxql.ts';

/** The work of one turn, in the units of `spend`: about 5 ms. */
const turnWork = 5_000_000;
/** The cost of passing on a result, a barrier or a deletion. */
const outputWork = 20_000;
/** A live task skips batches while this many values wait. Throttling the writers would delay every other task. */
const mostWaitingValues = 2_000_000;

/** A calculation, or a message that must not overtake the results before it. */
interface Job {
  readonly values: number;
  readonly steps?: Iterator<number, void>;
  readonly emit: () => void;
}

/** Calculates an aggregate that can take seconds. It works in short turns, so that the rest of the member keeps running. */
export class SteppedMachine extends AggregateMachine {
  private readonly stepped: SteppedAggregate;
  private readonly nextTurn: NextTurn;
  private readonly jobs = new Queue<Job>();
  private waitingValues = 0;

  constructor(context: MachineContext, node: InfluxqlNode, aggregate: SteppedAggregate, nextTurn: NextTurn) {
    super(context, node, aggregate);
    this.stepped = aggregate;
    this.nextTurn = nextTurn;
  }

  /** A replay has its own runner, so it can be throttled without harm. */
  override backlog(): number {
    return this.isReplay() ? this.waitingValues : Math.min(1, this.jobs.length);
  }

  override isFinishing(): boolean {
    return this.jobs.length > 0;
  }

  override close(): void {
    if (this.jobs.length > 0)
      this.report('failed to aggregate batch', 'the task has stopped before the result was ready');
    this.jobs.clear();
  }

  protected override reduce(values: FieldValues, type: ValueType, header: BatchHeader): void {
    if (this.waitingValues >= mostWaitingValues && !this.isReplay()) {
      const cause = `${this.node.kind} is slower than its input, and ${this.waitingValues} values are waiting`;
      this.report('failed to aggregate batch', `${cause}; use a shorter season, or run it less often`);
      return;
    }
    const { size, steps } = this.stepped.begin(values, this.reduced);
    this.add({ values: Math.max(1, size), steps, emit: () => this.emitReduced(values, type, header) });
  }

  protected override emitBarrier(barrier: Barrier): void {
    this.inOrder(() => super.emitBarrier(barrier));
  }

  protected override emitDeleteGroup(group: Group): void {
    this.inOrder(() => super.emitDeleteGroup(group));
  }

  private isReplay(): boolean {
    return this.context.environment.replay !== null;
  }

  private inOrder(emit: () => void): void {
    if (this.jobs.length === 0) emit();
    else this.add({ values: 1, emit });
  }

  private add(job: Job): void {
    this.jobs.push(job);
    this.waitingValues += job.values;
    if (this.jobs.length === 1) this.askForTurn();
  }

  private askForTurn(): void {
    this.nextTurn(() => this.context.outside(() => this.takeTurn()));
  }

  private takeTurn(): void {
    let work = 0;
    for (let job = this.jobs.first; job !== undefined; job = this.jobs.first) {
      if (work >= turnWork) return this.askForTurn();
      const step = job.steps?.next();
      if (step !== undefined && step.done !== true) {
        work += step.value;
        continue;
      }
      work += outputWork;
      this.jobs.shift();
      this.waitingValues -= job.values;
      job.emit();
      this.reduced.reset();
    }
  }
}
