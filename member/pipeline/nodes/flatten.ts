import { ok } from '../../base/errors/result.ts';
import { spend } from '../../base/cores/work.ts';
import { variadicMethod } from '../../tick/evaluate/describe.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { PartBatch } from '../engine/batch.ts';
import type { Batch } from '../engine/batch.ts';
import type { Barrier, MachineContext } from '../engine/machine.ts';
import { PrefixedNames } from '../engine/prefixed-fields.ts';
import { FieldList } from '../engine/row-output.ts';
import type { KeptPoint } from '../engine/kept-points.ts';
import { MomentMachine } from '../engine/moment-machine.ts';
import type { Moment } from '../engine/moment-machine.ts';
import { isPresent, tagsAt } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { isEarlier } from '../engine/times.ts';
import { adding, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { momentLookback, PipelineNode } from '../graph/node.ts';
import { durationField, listOf, textField } from '../graph/own-field.ts';

const flattenDefinition: ObjectDefinition<FlattenNode> = nodeDefinition({
  goType: '*pipeline.FlattenNode',
  help: {
    on: ['The tags whose values become prefixes of the fields.', ".on('host', 'port')"],
    delimiter: ['The separator between the parts of a new name. Defaults to a dot.', ".delimiter('.')"],
    tolerance: [
      'Rounds times to the nearest multiple of this. Points that then agree count as simultaneous.',
      '.tolerance(1s)',
    ],
    dropOriginalFieldName: ['Leaves the original field name out of the new one.', '.dropOriginalFieldName()'],
  },
  properties: {
    on: listOf('string', 'tags'),
    delimiter: textField('delimiter'),
    tolerance: durationField('toleranceNs'),
    dropOriginalFieldName: variadicMethod([], 'bool', (node, _args, [drops, ...more]) => {
      node.dropsFieldName = more.length > 0 || (drops ?? true);
    }),
  },
});

/**
 * `flatten`: merges a group's points with the same timestamp into a single point. Their tags become part of the field
 * names.
 */
class FlattenNode extends PipelineNode {
  readonly definition = flattenDefinition;
  readonly kind = 'flatten';
  tags: readonly string[] = [];
  delimiter = '.';
  toleranceNs = 0n;
  dropsFieldName = false;

  override get lookback() {
    return this.wants === 'stream' ? momentLookback(this.toleranceNs) : undefined;
  }

  override createMachine(context: MachineContext) {
    return ok(new FlattenMachine(context, this));
  }
}

/**
 * The cache of prefixed field names is cleared when it holds this many prefixes. The limit is meant to be high enough
 * for all the prefixes of one flattened point.
 */
const maxPrefixes = 4096;

class FlattenMachine extends MomentMachine<FlattenNode> {
  private readonly fields = new FieldList();
  private readonly names = new Map<string, PrefixedNames>();

  override onBatch(batch: Batch): void {
    const last = this.collect(batch);
    // A flattened point that has no fields is normally dropped, but the last one of a batch is kept.
    if (last.points.length > 0) this.flatten(last, true);
    last.points = [];
    this.emitBatch(new PartBatch(batch.header, this.output.take()));
  }

  /** After a later barrier, no more points can come for the waiting one. */
  override onBarrier(barrier: Barrier): void {
    const moment = this.momentOf(barrier.name, barrier.group);
    if (moment.points.length > 0 && isEarlier(moment, barrier)) {
      this.merge(moment);
      moment.points = [];
      this.emitParts(this.output.take());
    }
    this.emitBarrier(barrier);
  }

  protected override merge(moment: Moment): void {
    this.flatten(moment, false);
  }

  private flatten({ name, group, seconds, nanos, points }: Moment, keepsEmpty: boolean): void {
    this.collectFields(points);
    if (this.fields.size === 0 && !keepsEmpty) return;
    this.output.rowWith(name, this.fields).addRow(seconds, nanos, group.tags.id, group.number);
  }

  private collectFields(collected: readonly KeptPoint[]): void {
    const { tags, delimiter } = this.node;
    this.fields.clear();
    // As in Kapacitor 1.5.4, `prefix` is not reset when a point is skipped for a missing tag. The tag values already
    // added for that point end up in the next point's field names.
    let prefix = '';
    points: for (const { rows, row } of collected) {
      const own = tagsAt(rows, row);
      for (const [index, tag] of tags.entries()) {
        const value = own.get(tag);
        if (value === undefined) {
          this.report('point missing tag for flatten operation', {
            error: `tag ${tag} is missing from point`,
            missing: tag,
          });
          continue points;
        }
        prefix += index > 0 ? delimiter + value : value;
      }
      this.addFields(rows, row, prefix);
      prefix = '';
    }
  }

  private addFields({ fields }: Rows, row: number, prefix: string): void {
    const names = this.node.dropsFieldName ? undefined : this.namesBehind(prefix);
    spend(fieldWork * fields.length);
    for (let place = 0; place < fields.length; place++) {
      const field = fields[place];
      if (field === undefined || !isPresent(field.column, row)) continue;
      const { name, column } = field;
      this.fields.add(names?.at(place, name) ?? prefix, column.type, column.values[row] ?? 0);
    }
  }

  private namesBehind(prefix: string): PrefixedNames {
    let names = this.names.get(prefix);
    if (names === undefined) {
      if (this.names.size === maxPrefixes) this.names.clear();
      names = new PrefixedNames(prefix === '' ? '' : prefix + this.node.delimiter);
      this.names.set(prefix, names);
    }
    return names;
  }
}

/** Work units charged for copying one field into a flattened point (see `spend`). */
const fieldWork = 100;

export const flattenModule = chainMethod('flatten', adding(FlattenNode), [
  'Merges points that have the same time into one, with tag values as part of the field names.',
  "|flatten()\n    .on('host', 'port')",
]);
