import { ok } from '../../base/result.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { Batch } from '../engine/batch.ts';
import { Machine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
import type { Rows } from '../engine/rows.ts';
import { anyNode, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';

const noOpDefinition: ObjectDefinition<NoOpNode> = nodeDefinition({
  goType: '*pipeline.NoOpNode',
  embeds: [anyNode],
});

/**
 * A placeholder child for a node that is observed by `stats` but has no real children. Points are counted on outgoing
 * edges, so the observed node needs at least one child.
 */
export class NoOpNode extends PipelineNode {
  readonly definition = noOpDefinition;
  readonly kind = 'noop';

  override createMachine(context: MachineContext) {
    return ok(new NoOpMachine(context, this));
  }
}

class NoOpMachine extends Machine {
  override onRows(rows: Rows, selected: Int32Array, count: number): void {
    this.emitRows(rows, selected, count);
  }

  override onBatch(batch: Batch): void {
    this.emitBatch(batch);
  }
}
