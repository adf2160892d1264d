import { nanosOf, secondsOf } from '../../../influx/block.ts';
import type { TagSet } from '../../../influx/tag-table.ts';
import type { ValueType } from '../../../tick/lambda/column.ts';
import { PartBatch } from '../../engine/batch.ts';
import type { Batch, BatchHeader } from '../../engine/batch.ts';
import { FieldValues } from '../../engine/field-values.ts';
import { GroupStates } from '../../engine/group-states.ts';
import type { Group } from '../../engine/groups.ts';
import { rehouse, RehousingTurn } from '../../engine/kept-points.ts';
import type { Barrier, MachineContext } from '../../engine/machine.ts';
import type { TagTables } from '../../engine/retained-bytes.ts';
import { allRows, fieldOf, isPresent, tagsAt, wholeOf } from '../../engine/rows.ts';
import type { Rows } from '../../engine/rows.ts';
import { RowsBuilder } from '../../engine/rows-builder.ts';
import { isBefore } from '../../engine/times.ts';
import type { Time } from '../../engine/times.ts';
import type { Aggregate } from './aggregates.ts';
import type { InfluxqlNode } from './influxql.ts';
import { InfluxqlMachine } from './influxql-machine.ts';
import { epochPoint, noPoint, ownTime, Reduced } from './reduced.ts';

/**
 * The stream points in one group that share a timestamp. The set is complete once a point with a different timestamp
 * arrives.
 */
interface Collecting {
  seconds: number;
  nanos: number;
  name: string;
  readonly values: FieldValues;
}

/** Maximum number of result rows that are held back to form a block. */
const blockLimit = 4096;

/** Creates one result (or a batch of results) from each batch, or from stream points that share a timestamp. */
export class AggregateMachine extends InfluxqlMachine {
  private readonly aggregate: Aggregate;
  private readonly collecting = new GroupStates<Collecting>();
  /** The measurement name of each group's first batch. All of the group's results use this name. */
  private readonly names = new GroupStates<string>();
  private readonly values: FieldValues;
  protected readonly reduced = new Reduced();
  private builder: RowsBuilder | undefined;
  /** The next block is likely to be as long as the last one, and growing a block costs more than filling it. */
  private lastLength = 0;
  private readonly turn = new RehousingTurn();

  constructor(context: MachineContext, node: InfluxqlNode, aggregate: Aggregate) {
    super(context, node);
    this.aggregate = aggregate;
    this.values = new FieldValues(this.accepts);
  }

  override onBatch(batch: Batch): void {
    const { group } = batch.header;
    this.see(group);
    const { values } = this;
    batch.readField(this.node.field, values);
    if (values.leftOut > 0) this.reportLeftOut(values, 'point in batch');
    const isUsable = values.count > 0;
    if (isUsable || this.aggregate.isEmptyOk) {
      const name = this.names.get(group.number) ?? batch.header.name;
      this.names.set(group.number, name);
      if (!isUsable) values.reset();
      const header = name === batch.header.name ? batch.header : { ...batch.header, name };
      this.reduce(values, isUsable ? values.type : 'float', header);
    }
    values.release();
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    this.seeRows(rows, selected, count);
    const column = fieldOf(rows, this.node.field);
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const { values } = this.collectingAt(rows, row);
      const before = values.count;
      if (column === undefined || !isPresent(column, row)) values.addMissing();
      else values.add(column, rows, row);
      if (values.count === before) this.reportLeftOut(values, 'point');
    }
    if (this.turn.isDue(rows.length, this.collecting.size)) this.rehouse();
  }

  override onBarrier(barrier: Barrier): void {
    this.flush();
    super.onBarrier(barrier);
  }

  protected override forget(group: Group): void {
    this.collecting.delete(group);
    this.names.delete(group);
    this.flush();
  }

  override flush(): void {
    const { builder } = this;
    if (builder === undefined || builder.length === 0) return;
    this.builder = undefined;
    this.lastLength = builder.length;
    this.emitRows(builder.finish(), allRows(builder.length), builder.length);
  }

  override bufferedBytes(tables: TagTables): number {
    let bytes = super.bufferedBytes(tables);
    for (const { values } of this.collecting.values()) bytes += values.bufferedBytes(tables);
    return bytes;
  }

  private rehouse(): void {
    const kept = Array.from(this.collecting.values(), ({ values }) => ({ values, points: values.points() }));
    rehouse(kept.flatMap(({ points }) => points));
    for (const { values, points } of kept) values.moveTo(points);
  }

  /**
   * Returns the buffer for points with this row's group and timestamp. If the group still has buffered points with a
   * different timestamp, they are aggregated first.
   */
  private collectingAt(rows: Rows, row: number): Collecting {
    const number = rows.groups[row] ?? 0;
    const seconds = rows.seconds[row] ?? 0;
    const nanos = rows.nanos[row] ?? 0;
    const known = this.collecting.get(number);
    if (known !== undefined && known.seconds === seconds && known.nanos === nanos) return known;
    if (known === undefined) {
      const made = { seconds, nanos, name: rows.name, values: new FieldValues(this.accepts, 8) };
      this.collecting.set(number, made);
      return made;
    }
    const { values } = known;
    if (values.count > 0) {
      const group = this.context.groups.at(number);
      this.reduce(values, values.type, {
        name: known.name,
        group,
        tags: group.tags,
        seconds: known.seconds,
        nanos: known.nanos,
      });
    }
    values.release();
    known.seconds = seconds;
    known.nanos = nanos;
    known.name = rows.name;
    return known;
  }

  private readonly accepts = (type: ValueType): boolean => this.aggregate.resultType(type) !== undefined;

  /**
   * Reports an error for each point whose field was missing or had the wrong type. In a stream, such a point is
   * reported when it arrives rather than during aggregation, as in Kapacitor 1.5.4.
   */
  private reportLeftOut(values: FieldValues, what: 'point in batch' | 'point'): void {
    for (let i = 0; i < values.missingBefore; i++) this.reportUnusable(undefined);
    for (const type of values.refused) this.reportUnusable(type);
    for (let i = 0; i < values.missingAfter; i++) this.reportMismatch(what, undefined, values.type);
    for (const type of values.mistyped) this.reportMismatch(what, type, values.type);
    values.forgetLeftOut();
  }

  protected reduce(values: FieldValues, type: ValueType, header: BatchHeader): void {
    this.reduced.reset();
    this.aggregate.reduce(values, this.reduced);
    this.emitReduced(values, type, header);
  }

  protected emitReduced(values: FieldValues, type: ValueType, header: BatchHeader): void {
    const { reduced } = this;
    if (reduced.failure !== undefined) {
      this.report('failed to aggregate batch', reduced.failure);
      return;
    }
    const resultType = this.aggregate.resultType(type) ?? type;
    if (this.context.provides === 'batch') this.emitBatch(this.resultBatch(values, resultType, header));
    else if (reduced.count === 1) this.addResult(values, resultType, header);
  }

  private addResult(values: FieldValues, type: ValueType, header: BatchHeader): void {
    const { seconds, nanos } = this.timeOf(0, values, header);
    const isAdded = this.aggregate.isSelector
      ? this.addSelected(values, this.reduced.points[0] ?? 0, header, seconds, nanos)
      : this.addPlain(type, header, seconds, nanos);
    if (!isAdded) {
      this.flush();
      this.builder = undefined;
      this.addResult(values, type, header);
      return;
    }
    if (this.builder !== undefined && this.builder.length >= blockLimit) this.flush();
    else this.wantFlush();
  }

  private addPlain(type: ValueType, header: BatchHeader, seconds: number, nanos: number): boolean {
    const builder = this.builderFor(header.name, this.context.groups.tags);
    if (builder === undefined || !builder.setField(this.node.as, type, this.reduced.values[0] ?? 0)) return false;
    builder.addRow(seconds, nanos, header.group.tags.id, header.group.number);
    return true;
  }

  /**
   * Outputs the point that a selector such as `max` has picked, with all its fields and tags. The field that the
   * selector reads is renamed to the node's `as` name.
   */
  private addSelected(
    values: FieldValues,
    point: number,
    header: BatchHeader,
    seconds: number,
    nanos: number,
  ): boolean {
    const rows = values.sourceOf(point);
    const row = values.rows[point] ?? 0;
    if (rows === undefined) return true;
    const builder = this.builderFor(header.name, rows.tagTable);
    if (builder === undefined) return false;
    const { field, as } = this.node;
    for (const { name, column } of rows.fields) {
      if (!isPresent(column, row) || (name === as && as !== field)) continue;
      if (!builder.setField(name === field ? as : name, column.type, column.values[row] ?? 0)) return false;
    }
    const tagId = rows.tagIds[row] ?? 0;
    builder.addRow(seconds, nanos, tagId, this.groupOf(rows.tagTable.at(tagId), header).number);
    return true;
  }

  /**
   * Determines the group from the point's own tags, as in Kapacitor 1.5.4. An upstream node may have changed those tags
   * within the batch.
   */
  private groupOf(tags: TagSet, { name, group }: BatchHeader): Group {
    const { dimensions } = group;
    const isOwn = dimensions.tagNames.every((tag) => (tags.get(tag) ?? '') === (group.tags.get(tag) ?? ''));
    return isOwn ? group : this.context.groups.of(name, tags, dimensions);
  }

  /**
   * Returns the builder for the current block, or undefined if the new row has a different measurement or tag table. In
   * that case the block must be emitted first.
   */
  private builderFor(name: string, tagTable: Rows['tagTable']): RowsBuilder | undefined {
    const { builder } = this;
    if (builder !== undefined) return builder.name === name && builder.tagTable === tagTable ? builder : undefined;
    this.builder = new RowsBuilder(
      { name, database: '', retentionPolicy: '', tagTable },
      Math.max(16, this.lastLength + 1),
    );
    return this.builder;
  }

  private timeOf(result: number, values: FieldValues, header: BatchHeader): Time {
    const point = this.reduced.points[result] ?? noPoint;
    if (!this.node.usesPointTimes || point === noPoint || !this.reduced.hasPointTime) return header;
    if (point === epochPoint) return { seconds: 0, nanos: 0 };
    if (point === ownTime) {
      const ns = this.reduced.timesNs[result] ?? 0n;
      return { seconds: secondsOf(ns), nanos: nanosOf(ns) };
    }
    return { seconds: values.secondsOf(point), nanos: values.nanosOf(point) };
  }

  /**
   * Builds the result batch. Its timestamp is that of the input batch or of the newest result point, whichever is
   * later.
   */
  private resultBatch(values: FieldValues, type: ValueType, header: BatchHeader): Batch {
    const { groups } = this.context;
    const group = groups.ofBatch(header.name, header.group.tags, header.group.dimensions.byName);
    let { seconds, nanos } = header;
    const builder = new RowsBuilder(
      { name: header.name, database: '', retentionPolicy: '', tagTable: groups.tags },
      this.reduced.count,
    );
    for (let i = 0; i < this.reduced.count; i++) {
      const time = this.timeOf(i, values, header);
      builder.setField(this.node.as, type, this.reduced.values[i] ?? 0);
      const tags = this.tagsOf(values, this.reduced.points[i] ?? noPoint, group);
      builder.addRow(time.seconds, time.nanos, tags.id, group.number);
      if (isBefore(seconds, nanos, time.seconds, time.nanos)) ({ seconds, nanos } = time);
    }
    return new PartBatch({ name: header.name, group, tags: group.tags, seconds, nanos }, [wholeOf(builder.finish())]);
  }

  private tagsOf(values: FieldValues, point: number, group: Group): TagSet {
    const rows = values.sourceOf(point);
    if (!this.aggregate.keepsPointTags || rows === undefined) return group.tags;
    const tags = tagsAt(rows, values.rows[point] ?? 0);
    return this.context.groups.tags.internRecord({ ...group.tags.toRecord(), ...tags.toRecord() });
  }
}
