/** The points and batches from a UDF, collected into as few blocks as their order and types allow. */
import { nanosOf, secondsOf } from '../../../influx/block.ts';
import { areEqual } from '../../../influx/tag-table.ts';
import { PartBatch } from '../../engine/batch.ts';
import type { Batch } from '../../engine/batch.ts';
import { noDimensions } from '../../engine/groups.ts';
import type { Dimensions, GroupTable } from '../../engine/groups.ts';
import { RowOutput } from '../../engine/row-output.ts';
import type { FieldSource } from '../../engine/row-output.ts';
import type { Rows } from '../../engine/rows.ts';
import type { UdfData, UdfMark, UdfPoint } from './responses.ts';

export interface UdfOutputSink {
  rows(rows: Rows): void;
  batch(batch: Batch): void;
}

export class UdfOutput {
  private readonly groups: GroupTable;
  private readonly provides: 'stream' | 'batch';
  private readonly sink: UdfOutputSink;
  private readonly rows: RowOutput;
  /** The dimensions of the last point, cached because most points share them. */
  private dimensions: Dimensions = noDimensions;
  /** The message that began the current batch. */
  private begin: UdfMark | undefined;

  constructor(groups: GroupTable, provides: 'stream' | 'batch', sink: UdfOutputSink) {
    this.groups = groups;
    this.provides = provides;
    this.sink = sink;
    this.rows = new RowOutput(groups);
  }

  get isInBatch(): boolean {
    return this.begin !== undefined;
  }

  /** Returns an error if the message is not allowed in the current state. */
  take(data: UdfData): string | undefined {
    if (data.kind === 'point') return this.takePoint(data.point);
    if (this.provides === 'stream') return 'received a batch from a function that provides a stream';
    if (data.kind === 'begin') {
      if (this.begin !== undefined) return 'a batch began before the previous one ended';
      this.begin = data.mark;
      return undefined;
    }
    if (this.begin === undefined) return 'received the end of a batch that never began';
    this.endBatch(this.begin, data.mark);
    return undefined;
  }

  /** Passes on the points collected so far. Points in a batch are held back until the batch ends. */
  flush(): void {
    if (this.begin === undefined) for (const { rows } of this.rows.take()) this.sink.rows(rows);
  }

  private takePoint(point: UdfPoint): string | undefined {
    const { begin, groups } = this;
    if (begin === undefined && this.provides === 'batch') return 'received a point outside a batch';
    const tags = groups.tags.internRecord(point.tags);
    const fields: FieldSource = {
      writeTo(block) {
        for (const [name, { type, value }] of point.fields) if (!block.setField(name, type, value)) return false;
        return true;
      },
    };
    // Points in a batch carry no measurement name, so they take it from the message that began the batch.
    const block =
      begin === undefined
        ? this.rows.rowWith(point.name, fields, point.database, point.retentionPolicy)
        : this.rows.rowWith(begin.name, fields);
    const group = begin === undefined ? groups.of(point.name, tags, this.dimensionsOf(point)) : groups.none;
    block.addRow(secondsOf(point.timeNs), nanosOf(point.timeNs), tags.id, group.number);
    return undefined;
  }

  private dimensionsOf({ dimensions: tagNames, byName }: UdfPoint): Dimensions {
    if (byName !== this.dimensions.byName || !areEqual(tagNames, this.dimensions.tagNames))
      this.dimensions = { tagNames, byName };
    return this.dimensions;
  }

  /**
   * As in Kapacitor 1.5.4, the batch's name, tags and timestamp come from the UDF's end-of-batch message. Only `byName`
   * (grouping by measurement) comes from its begin-batch message.
   */
  private endBatch({ byName }: UdfMark, { name, tags: record, timeNs }: UdfMark): void {
    this.begin = undefined;
    const tags = this.groups.tags.internRecord(record);
    const group = this.groups.ofBatch(name, tags, byName);
    const header = { name, group, tags, seconds: secondsOf(timeNs), nanos: nanosOf(timeNs) };
    const parts = this.rows.take().map((part) => ({
      ...part,
      rows: { ...part.rows, name, groups: new Uint32Array(part.rows.length).fill(group.number) },
    }));
    this.sink.batch(new PartBatch(header, parts));
  }
}
