/** The base class for nodes that merge points with the same group and timestamp, such as `combine`. */
import { forEachPoint } from './batch.ts';
import type { Batch } from './batch.ts';
import { HeldPoints } from './given-work.ts';
import { GroupStates } from './group-states.ts';
import type { Group } from './groups.ts';
import { rehouse, RehousingTurn } from './kept-points.ts';
import type { KeptPoint } from './kept-points.ts';
import { Machine } from './machine.ts';
import type { Barrier } from './machine.ts';
import { pointBytes, type TagTables } from './retained-bytes.ts';
import { RowOutput } from './row-output.ts';
import type { Rows } from './rows.ts';
import { TimeGrid } from './times.ts';

/** A group's latest points, which share one timestamp. */
export interface Moment {
  readonly name: string;
  readonly group: Group;
  /** The points' shared timestamp after rounding. NaN before the first point. */
  seconds: number;
  nanos: number;
  points: KeptPoint[];
}

/** Points count as simultaneous if their timestamps are equal after rounding to a multiple of `toleranceNs`. */
export abstract class MomentMachine<Node extends { readonly toleranceNs: bigint }> extends Machine<Node> {
  protected readonly output = new RowOutput(this.context.groups);
  private readonly moments = new GroupStates<Moment>();
  private readonly grid = new TimeGrid(this.node.toleranceNs);
  private readonly turn = new RehousingTurn();
  /** Counts only the points of a stream, because no part of a batch is held. */
  private readonly held = new HeldPoints();

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    for (let i = 0; i < count && !this.context.isStopped; i++) {
      const row = selected[i] ?? 0;
      this.addPoint(this.momentOf(rows.name, this.context.groups.at(rows.groups[row] ?? 0)), rows, row);
      this.held.add(1);
    }
    if (this.turn.isDue(rows.length, this.held.count)) rehouse(this.kept());
    this.emitParts(this.output.take());
  }

  override onBarrier(barrier: Barrier): void {
    this.momentOf(barrier.name, barrier.group);
    this.emitBarrier(barrier);
  }

  override onDeleteGroup(group: Group): void {
    const moment = this.moments.delete(group);
    if (moment === undefined) return;
    this.held.drop(moment.points.length);
    this.emitDeleteGroup(group);
  }

  override heldGroups(): Iterable<number> {
    return this.moments.numbers();
  }

  override bufferedBytes(tables: TagTables): number {
    let bytes = 0;
    for (const { points } of this.moments.values()) {
      for (const point of points) bytes += pointBytes(point, tables);
    }
    return bytes;
  }

  override cardinality(): number {
    return this.moments.size;
  }

  /** Writes the result for these points to `output`. There is always at least one point. */
  protected abstract merge(moment: Moment): void;

  /**
   * Merges consecutive points in the batch that share a timestamp. The points with the last timestamp are returned to
   * the caller unmerged.
   */
  protected collect(batch: Batch): Moment {
    const { name, group } = batch.header;
    const moment = newMoment(name, group);
    this.moments.set(group.number, moment);
    forEachPoint(batch, (rows, row) => {
      if (!this.context.isStopped) this.addPoint(moment, rows, row);
    });
    return moment;
  }

  private *kept(): Iterable<KeptPoint> {
    for (const { points } of this.moments.values()) yield* points;
  }

  protected momentOf(name: string, group: Group): Moment {
    let moment = this.moments.get(group.number);
    if (moment === undefined) {
      moment = newMoment(name, group);
      this.moments.set(group.number, moment);
    }
    return moment;
  }

  private addPoint(moment: Moment, rows: Rows, row: number): void {
    const { grid } = this;
    grid.round(rows.seconds[row] ?? 0, rows.nanos[row] ?? 0);
    if (grid.seconds !== moment.seconds || grid.nanos !== moment.nanos) {
      const { seconds, nanos } = grid;
      this.held.release(moment.points.length, (moment.points[0]?.rows ?? rows).fields.length);
      if (moment.points.length > 0) this.merge(moment);
      moment.seconds = seconds;
      moment.nanos = nanos;
      moment.points = [];
    }
    moment.points.push({ rows, row });
  }
}

function newMoment(name: string, group: Group): Moment {
  return { name, group, seconds: Number.NaN, nanos: 0, points: [] };
}
