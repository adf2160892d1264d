import { assert } from '../../base/errors/assert.ts';
import type { Cell, ValueType } from '../../tick/lambda/column.ts';
import type { GroupTable } from './groups.ts';
import type { RowsBuilder } from './rows-builder.ts';
import { RowsCollector } from './rows-collector.ts';

/** The fields of a point that a node creates. */
export interface FieldSource {
  /**
   * Writes the fields to the block's current row. If a name appears twice, the last value wins. Returns false as soon
   * as a field doesn't fit the block's columns. The caller then retries with a new block.
   */
  writeTo(block: RowsBuilder): boolean;
}

/** A list of fields that a node fills one by one. It is cleared and reused for each point. */
export class FieldList implements FieldSource {
  size = 0;
  private readonly names: string[] = [];
  private readonly types: ValueType[] = [];
  private readonly values: Cell[] = [];

  clear(): void {
    this.size = 0;
  }

  add(name: string, type: ValueType, value: Cell): void {
    const index = this.size++;
    this.names[index] = name;
    this.types[index] = type;
    this.values[index] = value;
  }

  writeTo(block: RowsBuilder): boolean {
    for (let i = 0; i < this.size; i++) {
      if (!block.setField(this.names[i] ?? '', this.types[i] ?? 'missing', this.values[i] ?? 0)) return false;
    }
    return true;
  }
}

/**
 * Collects the points that a node creates into blocks. A new block begins when the measurement name or a field's type
 * changes.
 */
export class RowOutput extends RowsCollector {
  private readonly groups: GroupTable;

  constructor(groups: GroupTable) {
    super();
    this.groups = groups;
  }

  /**
   * Writes the fields to a block and returns that block. The caller must immediately call the block's `addRow` to
   * complete the point.
   */
  rowWith(name: string, fields: FieldSource, database = '', retentionPolicy = ''): RowsBuilder {
    const open = this.builder;
    const isLike = open?.name === name && open.database === database && open.retentionPolicy === retentionPolicy;
    if (isLike && !open.isSparse && fields.writeTo(open)) return open;
    const made = this.begin({ name, database, retentionPolicy, tagTable: this.groups.tags });
    const isWritten = fields.writeTo(made);
    assert(isWritten, 'a row must fit into an empty block');
    return made;
  }
}
