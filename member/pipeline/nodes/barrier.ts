import { earliest, never } from '../../base/deadline.ts';
import type { Millis } from '../../base/deadline.ts';
import { ok } from '../../base/result.ts';
import { nanosOf, secondsOf, timeNs } from '../../influx/block.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { PartBatch } from '../engine/batch.ts';
import type { Batch } from '../engine/batch.ts';
import { GroupStates } from '../engine/group-states.ts';
import type { Group } from '../engine/groups.ts';
import { Machine } from '../engine/machine.ts';
import type { Barrier, MachineContext } from '../engine/machine.ts';
import type { Rows } from '../engine/rows.ts';
import { isBefore, nextTick, zeroTimeSeconds } from '../engine/times.ts';
import { adding, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import { boolField, durationField } from '../graph/own-field.ts';

const barrierDefinition: ObjectDefinition<BarrierNode> = nodeDefinition({
  goType: '*pipeline.BarrierNode',
  help: {
    idle: ['Advances time after this long without data. Windows and joins after this node then close.', '.idle(10s)'],
    period: ['Advances time at this interval, even while data arrives.', '.period(10s)'],
    delete: ['Also forgets the group, which frees its memory.', '.delete(TRUE)'],
  },
  properties: {
    idle: durationField('idleNs'),
    period: durationField('periodNs'),
    delete: boolField('isDeleting'),
  },
});

/**
 * `barrier`: tells downstream nodes how far time has advanced. It is driven by the clock, so it works even if no points
 * arrive.
 */
export class BarrierNode extends PipelineNode {
  readonly definition = barrierDefinition;
  readonly kind = 'barrier';
  idleNs = 0n;
  periodNs = 0n;
  isDeleting = false;

  override validate(): string | undefined {
    if (this.idleNs !== 0n && this.periodNs !== 0n) return 'cannot specify both idle and period';
    if (this.periodNs === 0n && this.idleNs <= 0n) return 'idle must be greater than zero';
    if (this.idleNs === 0n && this.periodNs <= 0n) return 'period must be greater than zero';
    return undefined;
  }

  override createMachine(context: MachineContext) {
    return ok(new BarrierMachine(context, this));
  }
}

/** How far time has advanced in one group. */
interface Progress {
  readonly group: Group;
  pointSeconds: number;
  pointNanos: number;
  barrierSeconds: number;
  barrierNanos: number;
  deadline: Millis;
}

class BarrierMachine extends Machine<BarrierNode> {
  private readonly isIdle = this.node.idleNs !== 0n;
  private readonly intervalMs: Millis = Number(this.isIdle ? this.node.idleNs : this.node.periodNs) / 1e6;
  private readonly progress = new GroupStates<Progress>();
  /** A lower bound on the deadlines of all groups. */
  private earliestDeadline = never;

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    const now = this.context.environment.clock.monotonicMs();
    const kept = this.roomFor(count);
    let keptCount = 0;
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const progress = this.progressOf(rows.groups[row] ?? 0, now);
      if (this.takes(progress, rows.seconds[row] ?? 0, rows.nanos[row] ?? 0, now)) kept[keptCount++] = row;
    }
    this.emitRows(rows, kept, keptCount);
  }

  override onBatch(batch: Batch): void {
    const now = this.context.environment.clock.monotonicMs();
    const progress = this.progressOf(batch.header.group.number, now);
    const parts = batch.parts().map(({ rows, selected, count }) => {
      const kept = selected
        .subarray(0, count)
        .filter((row) => this.takes(progress, rows.seconds[row] ?? 0, rows.nanos[row] ?? 0, now));
      return { rows, selected: kept, count: kept.length };
    });
    this.emitBatch(new PartBatch(batch.header, parts));
  }

  override onBarrier(barrier: Barrier): void {
    const now = this.context.environment.clock.monotonicMs();
    const progress = this.progressOf(barrier.group.number, now);
    if (!this.takes(progress, barrier.seconds, barrier.nanos, now)) return;
    if (this.isIdle) {
      progress.barrierSeconds = barrier.seconds;
      progress.barrierNanos = barrier.nanos;
    }
    this.emitBarrier(barrier);
  }

  override onDeleteGroup(group: Group): void {
    if (this.progress.delete(group) !== undefined) this.emitDeleteGroup(group);
  }

  override nextDeadline(): Millis {
    return this.earliestDeadline;
  }

  override wake(now: Millis): void {
    let next = never;
    for (const progress of this.progress.values()) {
      if (progress.deadline <= now) this.raise(progress, now);
      if (this.progress.get(progress.group.number) === progress) next = earliest(next, progress.deadline);
    }
    this.earliestDeadline = next;
  }

  /** Stops scheduling barriers, because downstream nodes have finished and no longer accept them. */
  override finish(): void {
    this.earliestDeadline = never;
  }

  override cardinality(): number {
    return this.progress.size;
  }

  private raise(progress: Progress, now: Millis): void {
    const { clock } = this.context.environment;
    const time = this.isIdle ? timeNs(progress.pointSeconds, progress.pointNanos) + this.node.idleNs : clock.wallNs();
    progress.barrierSeconds = secondsOf(time);
    progress.barrierNanos = nanosOf(time);
    progress.pointSeconds = progress.barrierSeconds;
    progress.pointNanos = progress.barrierNanos;
    progress.deadline = this.isIdle ? now + this.intervalMs : nextTick(progress.deadline, this.intervalMs, now);
    const { group, barrierSeconds: seconds, barrierNanos: nanos } = progress;
    this.emitBarrier({ group, name: 'barrier', seconds, nanos });
    if (!this.node.isDeleting) return;
    // Act as if the upstream node had deleted the group, which also removes the group's point counts.
    for (const edge of this.inputs) edge.groupCounts?.delete(group);
    this.onDeleteGroup(group);
  }

  private progressOf(group: number, now: Millis): Progress {
    let progress = this.progress.get(group);
    if (progress === undefined) {
      const wall = this.context.environment.clock.wallNs();
      progress = {
        group: this.context.groups.at(group),
        pointSeconds: secondsOf(wall),
        pointNanos: nanosOf(wall),
        barrierSeconds: zeroTimeSeconds,
        barrierNanos: 0,
        deadline: now + this.intervalMs,
      };
      this.progress.set(group, progress);
      this.earliestDeadline = earliest(this.earliestDeadline, progress.deadline);
    }
    return progress;
  }

  /** Whether to accept a point. Points older than the last barrier are dropped. */
  private takes(progress: Progress, seconds: number, nanos: number, now: Millis): boolean {
    if (isBefore(seconds, nanos, progress.barrierSeconds, progress.barrierNanos)) return false;
    progress.pointSeconds = seconds;
    progress.pointNanos = nanos;
    if (this.isIdle) progress.deadline = now + this.intervalMs;
    return true;
  }
}

export const barrierModule = chainMethod('barrier', adding(BarrierNode), [
  'Advances time when no data arrives, so that windows and joins do not wait forever.',
  '|barrier()\n    .idle(10s)',
]);
