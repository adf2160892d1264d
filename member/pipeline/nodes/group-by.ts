import { ok } from '../../base/errors/result.ts';
import { variadicMethod } from '../../tick/evaluate/describe.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { ScriptValue } from '../../tick/evaluate/value.ts';
import { PartBatch } from '../engine/batch.ts';
import type { Batch, BatchHeader } from '../engine/batch.ts';
import { checkDimensions, dimensionsFor, Grouper, groupingOf } from '../engine/grouper.ts';
import type { Group } from '../engine/groups.ts';
import { inHalves } from '../engine/lambda-input.ts';
import { Machine } from '../engine/machine.ts';
import { allowBatch, HeldPoints } from '../engine/given-work.ts';
import type { Barrier, MachineContext } from '../engine/machine.ts';
import { tagsAt, withGroups } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { RowsCollector } from '../engine/rows-collector.ts';
import { zeroTimeSeconds } from '../engine/times.ts';
import { addingAll, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';
import { flag } from '../graph/own-field.ts';

const groupByDefinition: ObjectDefinition<GroupByNode> = nodeDefinition({
  goType: '*pipeline.GroupByNode',
  help: {
    byMeasurement: ['Also handles each measurement separately.', '.byMeasurement()'],
    exclude: ['Leaves out these tags when grouping by all of them.', ".exclude('cpu')"],
  },
  properties: {
    byMeasurement: flag('isByMeasurement'),
    exclude: variadicMethod([], 'string', (node, _args, names) => {
      node.excluded.push(...names);
    }),
  },
});

/** `groupBy`: regroups points by the given tags. */
export class GroupByNode extends PipelineNode {
  readonly definition = groupByDefinition;
  readonly kind = 'groupby';
  readonly dimensions: readonly ScriptValue[];
  readonly excluded: string[] = [];
  isByMeasurement = false;

  constructor(graph: Graph, edge: EdgeType, dimensions: readonly ScriptValue[]) {
    super(graph, edge);
    this.dimensions = dimensions;
  }

  override validate(): string | undefined {
    return checkDimensions(this.dimensions, this.excluded);
  }

  override grouping(): readonly unknown[] {
    return [this.dimensions, this.excluded, this.isByMeasurement];
  }

  override createMachine(context: MachineContext) {
    return ok(new GroupByMachine(context, this));
  }
}

interface Buffered {
  readonly header: BatchHeader;
  readonly points: RowsCollector;
  count: number;
}

class GroupByMachine extends Machine<GroupByNode> {
  private readonly grouping = groupingOf(this.node.dimensions, this.node.excluded, this.node.isByMeasurement);
  private readonly plain = new Grouper(this.context.groups, this.grouping);
  /**
   * Used instead of `plain` for points that are already grouped by measurement, so that they stay grouped by
   * measurement as well as by the new tags.
   */
  private readonly byName = new Grouper(this.context.groups, { ...this.grouping, byName: true });
  private buffered = new Map<number, Buffered>();
  private readonly held = new HeldPoints();
  /** No point has had more fields than this. */
  private width = 0;
  private lastSeconds = zeroTimeSeconds;
  private lastNanos = 0;

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    if (count === 0) return;
    const { groups } = this.context;
    const isByName = (index: number): boolean => groups.at(rows.groups[selected[index] ?? 0] ?? 0).dimensions.byName;
    const first = isByName(0);
    for (let i = 1; i < count; i++) {
      if (isByName(i) === first) continue;
      inHalves(selected, count, (part, length) => this.onRows(rows, part, length));
      return;
    }
    const grouper = first ? this.byName : this.plain;
    this.emitRows(withGroups(rows, grouper.groupsOf(rows, selected, count)), selected, count);
  }

  /**
   * Regroups the points from all batches with the same timestamp. Emits the new groups when a batch with a different
   * timestamp arrives.
   */
  override onBatch(batch: Batch): void {
    const { header } = batch;
    this.emitBefore(header.seconds, header.nanos);
    this.held.add(batch.count);
    this.width = Math.max(this.width, batch.width);
    const byName = this.grouping.byName || header.group.dimensions.byName;
    for (const { rows, selected, count } of batch.parts()) {
      for (let i = 0; i < count; i++) {
        const row = selected[i] ?? 0;
        const tags = tagsAt(rows, row);
        const group = this.context.groups.of(header.name, tags, dimensionsFor({ ...this.grouping, byName }, tags.keys));
        let held = this.buffered.get(group.number);
        if (held === undefined) {
          held = { header: { ...header, group, tags: group.tags }, points: new RowsCollector(), count: 0 };
          this.buffered.set(group.number, held);
        }
        held.points.add(rows, row, group.number);
        held.count++;
      }
    }
  }

  override onBarrier(barrier: Barrier): void {
    this.emitBefore(barrier.seconds, barrier.nanos);
    this.emitBarrier(barrier);
  }

  override onDeleteGroup(group: Group): void {
    this.held.drop(this.buffered.get(group.number)?.count ?? 0);
    this.buffered.delete(group.number);
    this.emitDeleteGroup(group);
  }

  override heldGroups(): Iterable<number> {
    return this.buffered.keys();
  }

  override cardinality(): number {
    return this.buffered.size;
  }

  private emitBefore(seconds: number, nanos: number): void {
    if (seconds === this.lastSeconds && nanos === this.lastNanos) return;
    this.lastSeconds = seconds;
    this.lastNanos = nanos;
    const held = [...this.buffered.values()];
    this.buffered = new Map();
    for (const { header, points, count } of held) {
      this.held.release(count, this.width, allowBatch);
      this.emitBatch(new PartBatch(header, points.sortedByTime()));
    }
  }
}

export const groupByModule = chainMethod('groupBy', addingAll(GroupByNode, 'any'), [
  'Handles each value of these tags separately. * means all tags.',
  "|groupBy('host')",
]);
