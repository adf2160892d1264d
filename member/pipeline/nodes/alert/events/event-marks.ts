import type { Level } from '../../../../alerts/model/publication.ts';
import { setOwn } from '../../../../base/values/own-members.ts';
import type { TagSet } from '../../../../influx/tag-table.ts';
import { intFromBig } from '../../../../tick/lambda/int64.ts';
import { forEachPoint, PartBatch } from '../../../engine/batch.ts';
import type { Batch } from '../../../engine/batch.ts';
import type { GroupTable } from '../../../engine/groups.ts';
import { RowOutput } from '../../../engine/row-output.ts';
import { isPresent, tagsAt } from '../../../engine/rows.ts';
import type { Rows, RowSelection } from '../../../engine/rows.ts';
import type { RowsBuilder } from '../../../engine/rows-builder.ts';
import type { AlertNode } from '../alert.ts';

/** Facts about an event that the node can add to its outgoing points as tags or fields. */
export interface EventMark {
  readonly id: string;
  readonly level: Level;
  readonly message: string;
  readonly durationNs: bigint;
}

/**
 * Adds an event's level, ID, message and duration to the points that are passed on, if the node is configured to do so.
 */
export class EventMarks {
  readonly areWanted: boolean;
  private readonly node: AlertNode;
  private readonly groups: GroupTable;
  private readonly overwritten: ReadonlySet<string>;

  constructor(node: AlertNode, groups: GroupTable) {
    this.node = node;
    this.groups = groups;
    const { levelTag, idTag, levelField, messageField, durationField, idField } = node;
    this.overwritten = new Set([levelField, messageField, durationField, idField].filter((name) => name !== ''));
    this.areWanted = this.overwritten.size > 0 || levelTag !== '' || idTag !== '';
  }

  /**
   * Adds each event's level, ID, message and duration to its row, as configured. `marks` has one entry per selected
   * row.
   */
  onRows(rows: Rows, selected: Int32Array, marks: readonly EventMark[]): readonly RowSelection[] {
    const output = new RowOutput(this.groups);
    for (const [index, mark] of marks.entries()) {
      const row = selected[index] ?? 0;
      const tags = this.tagsWith(tagsAt(rows, row), mark);
      const { dimensions } = this.groups.at(rows.groups[row] ?? 0);
      this.addRow(output, rows, row, mark, tags, this.groups.of(rows.name, tags, dimensions).number);
    }
    return output.take();
  }

  onBatch(batch: Batch, mark: EventMark): Batch {
    const { header } = batch;
    const tags = this.tagsWith(header.tags, mark);
    const group = this.groups.ofBatch(header.name, tags, header.group.dimensions.byName);
    const output = new RowOutput(this.groups);
    forEachPoint(batch, (rows, row) => {
      const pointTags = this.tagsWith(tagsAt(rows, row), mark);
      this.addRow(output, rows, row, mark, pointTags, group.number);
    });
    return new PartBatch({ ...header, group, tags }, output.take());
  }

  private tagsWith(tags: TagSet, mark: EventMark): TagSet {
    const { levelTag, idTag } = this.node;
    const record = tags.toRecord();
    if (levelTag !== '') setOwn(record, levelTag, mark.level);
    if (idTag !== '') setOwn(record, idTag, mark.id);
    return this.groups.tags.internRecord(record);
  }

  private addRow(output: RowOutput, rows: Rows, row: number, mark: EventMark, tags: TagSet, group: number): void {
    const fields = { writeTo: (block: RowsBuilder) => this.writeFields(block, rows, row, mark) };
    const block = output.rowWith(rows.name, fields, rows.database, rows.retentionPolicy);
    block.addRow(rows.seconds[row] ?? 0, rows.nanos[row] ?? 0, tags.id, group);
  }

  /**
   * Copies the row's fields into `block` and adds the event's fields. Returns false if a field's type differs from its
   * type in the block's earlier rows.
   */
  private writeFields(block: RowsBuilder, rows: Rows, row: number, mark: EventMark): boolean {
    for (const { name, column } of rows.fields) {
      if (this.overwritten.has(name) || !isPresent(column, row)) continue;
      if (!block.setField(name, column.type, column.values[row] ?? 0)) return false;
    }
    const { levelField, messageField, durationField, idField } = this.node;
    if (levelField !== '') block.setField(levelField, 'string', mark.level);
    if (messageField !== '') block.setField(messageField, 'string', mark.message);
    if (idField !== '') block.setField(idField, 'string', mark.id);
    if (durationField !== '') block.setField(durationField, 'int', intFromBig(mark.durationNs));
    return true;
  }
}
