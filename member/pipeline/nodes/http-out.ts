import { ok } from '../../base/errors/result.ts';
import type { LongResult, SeriesParts } from '../../influx/long-result.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { PartBatch } from '../engine/batch.ts';
import type { Batch } from '../engine/batch.ts';
import { GroupMachine } from '../engine/group-machine.ts';
import { GroupStates } from '../engine/group-states.ts';
import type { Group } from '../engine/groups.ts';
import { LatestPoints } from '../engine/latest-points.ts';
import type { Barrier, MachineContext } from '../engine/machine.ts';
import { batchRowParts, pointRow } from '../engine/result-rows.ts';
import { batchBytes, type TagTables } from '../engine/retained-bytes.ts';
import { isUngrouped } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { adding, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';
import { textField } from '../graph/own-field.ts';

const httpOutDefinition: ObjectDefinition<HttpOutNode> = nodeDefinition({
  goType: '*pipeline.HTTPOutNode',
  help: { endpoint: ['The last part of the URL.', ".endpoint('top10')"] },
  properties: {
    endpoint: textField('endpoint'),
  },
});

/** `httpOut`: keeps each group's latest point or batch to serve API requests. */
class HttpOutNode extends PipelineNode {
  readonly definition = httpOutDefinition;
  readonly kind = 'http_out';
  endpoint: string;

  constructor(graph: Graph, edge: EdgeType, endpoint: string) {
    super(graph, edge);
    this.endpoint = endpoint;
  }

  override createMachine(context: MachineContext) {
    return ok(new HttpOutMachine(context, this));
  }
}

const cellsPerPart = 2_000;

export class HttpOutMachine extends GroupMachine<HttpOutNode> {
  readonly endpoint = this.node.endpoint;
  /** Each group's latest point. Used when the input is a stream. */
  private readonly points = new LatestPoints();
  private readonly batches = new GroupStates<Batch>();
  /**
   * The order in which the groups first appeared, indexed by group number: 1 for the first group, 2 for the second, and
   * so on. 0 means that the group does not exist.
   */
  private readonly places: number[] = [];
  private lastPlace = 0;

  /** The groups that exist now. Each is read when the caller gets to it, and is left out if it has been deleted by then. */
  result(): LongResult {
    // Before the first group arrives, the result is null. It is an empty list only after all groups have been deleted.
    if (this.lastPlace === 0) return { series: null, count: 0 };
    const placeOf = (group: number): number => this.places[group] ?? 0;
    const shown = [...this.places.keys()].filter((group) => placeOf(group) > 0);
    shown.sort((a, b) => placeOf(a) - placeOf(b));
    return { series: this.seriesOf(shown, this.lastPlace), count: shown.length };
  }

  private *seriesOf(groups: readonly number[], lastPlace: number): Iterable<SeriesParts | null> {
    for (const group of groups) {
      const place = this.places[group] ?? 0;
      // A later place means that the number stands for another group now.
      if (place > 0 && place <= lastPlace) yield this.latestOf(group);
    }
  }

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    this.seeRows(rows, selected, count);
    const last = lastRows(rows, selected, count, this.context.groups.size);
    this.points.put(rows, last.rows, last.groups, last.found);
    for (let i = 0; i < last.found; i++) {
      const group = last.groups[i] ?? 0;
      this.show(group);
      last.rows[group] = -1;
    }
    this.emitRows(rows, selected, count);
  }

  override onBatch(batch: Batch): void {
    const { group } = batch.header;
    this.see(group);
    this.show(group.number);
    this.batches.set(group.number, new PartBatch(batch.header, batch.parts()));
    this.emitBatch(batch);
  }

  override onBarrier(barrier: Barrier): void {
    this.show(barrier.group.number);
    super.onBarrier(barrier);
  }

  override bufferedBytes(tables: TagTables): number {
    let bytes = 0;
    for (const batch of this.batches.values()) bytes += batchBytes(batch, tables);
    return bytes;
  }

  protected override forget(group: Group): void {
    // A group is deleted only after the node has seen it, so `places` already has this entry and needs no bounds check.
    this.places[group.number] = 0;
    this.points.delete(group.number);
    this.batches.delete(group);
  }

  /** Returns a group's latest result row, or null if the group has received only a barrier. */
  private latestOf(group: number): SeriesParts | null {
    const point = this.points.at(group);
    if (point !== undefined) return [pointRow(point.rows, point.row)];
    const batch = this.batches.get(group);
    return batch === undefined ? null : batchRowParts(batch, cellsPerPart);
  }

  private show(group: number): void {
    while (this.places.length <= group) this.places.push(0);
    if (this.places[group] === 0) this.places[group] = ++this.lastPlace;
  }
}

interface LastRows {
  /**
   * The index of each group's last row, by group number. -1 for groups without a row. The array is reused, so the
   * caller must reset the entries to -1 after reading them.
   */
  readonly rows: Int32Array;
  readonly groups: Int32Array;
  found: number;
}

let shared: LastRows = { rows: new Int32Array(256).fill(-1), groups: new Int32Array(256), found: 0 };

/** Finds the last row of each group. Groups are in order of first appearance. */
function lastRows(block: Rows, selected: Int32Array, count: number, groupCount: number): LastRows {
  if (shared.rows.length < groupCount)
    shared = { rows: new Int32Array(2 * groupCount).fill(-1), groups: new Int32Array(2 * groupCount), found: 0 };
  const { rows, groups: order } = shared;
  const { groups } = block;
  let found = 0;
  // With a single group, only the last row matters.
  const first = isUngrouped(block) ? Math.max(0, count - 1) : 0;
  for (let i = first; i < count; i++) {
    const row = selected[i] ?? 0;
    const group = groups[row] ?? 0;
    if (rows[group] === -1) order[found++] = group;
    rows[group] = row;
  }
  shared.found = found;
  return shared;
}

export const httpOutModule = chainMethod('httpOut', adding(HttpOutNode, 'string'), [
  'Shows the newest data of each group at a URL: /kapacitor/v1/tasks/TASK/NAME.',
  "|httpOut('top10')",
]);
