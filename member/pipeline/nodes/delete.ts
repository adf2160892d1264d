import { ok } from '../../base/errors/result.ts';
import type { TagSet } from '../../influx/tag-table.ts';
import { method } from '../../tick/evaluate/describe.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { PartBatch } from '../engine/batch.ts';
import type { Batch } from '../engine/batch.ts';
import { Machine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
import { Retagger } from '../engine/retagger.ts';
import { isPresent, tagsAt, withFields, withGroups } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { adding, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';

const deleteDefinition: ObjectDefinition<DeleteNode> = nodeDefinition({
  goType: '*pipeline.DeleteNode',
  help: {
    field: ['Removes this field.', ".field('usage_guest')"],
    tag: ['Removes this tag. The data is then no longer grouped by it.', ".tag('rack')"],
  },
  properties: {
    field: method(['string'], (node, [name]) => {
      node.fields.add(name);
    }),
    tag: method(['string'], (node, [name]) => {
      node.tags.add(name);
    }),
  },
});

/** `delete`: removes fields and tags. If the data was grouped by a removed tag, it is no longer grouped by that tag. */
export class DeleteNode extends PipelineNode {
  readonly definition = deleteDefinition;
  readonly kind = 'delete';
  readonly fields = new Set<string>();
  readonly tags = new Set<string>();

  override createMachine(context: MachineContext) {
    return ok(new DeleteMachine(context, this));
  }
}

class DeleteMachine extends Machine<DeleteNode> {
  private readonly retagger = new Retagger(this.context.groups);
  override readonly ownStats = { fields_deleted: 0, tags_deleted: 0 };

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    this.emitRows(this.regrouped(this.without(rows, selected, count), selected, count), selected, count);
  }

  override onBatch(batch: Batch): void {
    const { header } = batch;
    const tags = this.stripped(header.tags);
    const group = this.context.groups.ofBatch(header.name, tags, header.group.dimensions.byName);
    const parts = batch.parts().map((part) => ({ ...part, rows: this.without(part.rows, part.selected, part.count) }));
    this.emitBatch(new PartBatch({ ...header, group, tags }, parts));
  }

  private without(rows: Rows, selected: Int32Array, count: number): Rows {
    for (const { name, column } of rows.fields) {
      if (!this.node.fields.has(name)) continue;
      for (let i = 0; i < count; i++) if (isPresent(column, selected[i] ?? 0)) this.ownStats.fields_deleted++;
    }
    const kept = rows.fields.filter(({ name }) => !this.node.fields.has(name));
    const left = withFields(rows, kept);
    return this.node.tags.size === 0
      ? left
      : this.retagger.mapped(left, selected, count, false, (old) => this.stripped(old));
  }

  private regrouped(rows: Rows, selected: Int32Array, count: number): Rows {
    if (this.node.tags.size === 0) return rows;
    const { groups: table } = this.context;
    const groups = new Uint32Array(rows.length);
    for (let i = 0; i < count; i++) {
      const row = selected[i] ?? 0;
      const { tagNames, byName } = table.at(rows.groups[row] ?? 0).dimensions;
      const left = { tagNames: tagNames.filter((tag) => !this.node.tags.has(tag)), byName };
      groups[row] = table.of(rows.name, tagsAt(rows, row), left).number;
    }
    return withGroups(rows, groups);
  }

  private stripped(old: TagSet): TagSet {
    for (const key of old.keys) if (this.node.tags.has(key)) this.ownStats.tags_deleted++;
    return this.retagger.without(old, this.node.tags);
  }
}

export const deleteModule = chainMethod('delete', adding(DeleteNode), [
  'Removes fields and tags.',
  "|delete()\n    .field('usage_guest')",
]);
