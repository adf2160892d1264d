import { err, ok } from '../../base/errors/result.ts';
import type { Result } from '../../base/errors/result.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { nanosOf, secondsOf, timeNs } from '../../influx/block.ts';
import { PartBatch } from '../engine/batch.ts';
import type { Batch } from '../engine/batch.ts';
import { Machine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
import { withTimes } from '../engine/rows.ts';
import type { Rows } from '../engine/rows.ts';
import { adding, chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { EdgeType, Graph } from '../graph/node.ts';

const shiftDefinition: ObjectDefinition = nodeDefinition({ goType: '*pipeline.ShiftNode' });

/** `shift`: moves the timestamps of points and batches forward or back. */
export class ShiftNode extends PipelineNode {
  readonly definition = shiftDefinition;
  readonly kind = 'shift';
  readonly shiftNs: bigint;

  constructor(graph: Graph, edge: EdgeType, shiftNs: bigint) {
    super(graph, edge);
    this.shiftNs = shiftNs;
  }

  override get shiftSeconds(): number {
    return Number(this.shiftNs) / 1e9;
  }

  override createMachine(context: MachineContext): Result<Machine, string> {
    if (this.shiftNs === 0n) return err('invalid shift value: must be non zero duration');
    return ok(new ShiftMachine(context, this));
  }
}

class ShiftMachine extends Machine<ShiftNode> {
  private readonly bySeconds = secondsOf(this.node.shiftNs);
  private readonly byNanos = nanosOf(this.node.shiftNs);

  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    this.emitRows(this.shifted(rows), selected, count);
  }

  override onBatch(batch: Batch): void {
    const { header } = batch;
    const time = timeNs(header.seconds, header.nanos) + this.node.shiftNs;
    const parts = batch.parts().map((part) => ({ ...part, rows: this.shifted(part.rows) }));
    this.emitBatch(new PartBatch({ ...header, seconds: secondsOf(time), nanos: nanosOf(time) }, parts));
  }

  private shifted(rows: Rows): Rows {
    const seconds = new Float64Array(rows.length);
    const nanos = new Int32Array(rows.length);
    for (let i = 0; i < rows.length; i++) {
      const sum = (rows.nanos[i] ?? 0) + this.byNanos;
      const carry = sum >= 1_000_000_000 ? 1 : 0;
      nanos[i] = sum - carry * 1_000_000_000;
      seconds[i] = (rows.seconds[i] ?? 0) + this.bySeconds + carry;
    }
    return withTimes(rows, { seconds, nanos });
  }
}

export const shiftModule = chainMethod('shift', adding(ShiftNode, 'duration'), [
  'Moves the times of all points, to compare with earlier data.',
  '|shift(1h)',
]);
