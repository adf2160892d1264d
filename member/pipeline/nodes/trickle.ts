import { ok } from '../../base/errors/result.ts';
import { method } from '../../tick/evaluate/describe.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import type { Batch } from '../engine/batch.ts';
import { Machine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
import { tagsAt } from '../engine/rows.ts';
import { chainMethod, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';

const trickleDefinition: ObjectDefinition<TrickleNode> = nodeDefinition({ goType: '*pipeline.TrickleNode' });

/** `trickle`: turns batches into a stream. Each point gets its batch's name and is grouped by the same tags. */
class TrickleNode extends PipelineNode {
  readonly definition = trickleDefinition;
  readonly kind = 'trickle';

  override createMachine(context: MachineContext) {
    return ok(new TrickleMachine(context, this));
  }
}

class TrickleMachine extends Machine<TrickleNode> {
  override onBatch(batch: Batch): void {
    const { name, group } = batch.header;
    for (const { rows, selected, count } of batch.parts()) {
      const groups = new Uint32Array(rows.length);
      for (let i = 0; i < count; i++) {
        const row = selected[i] ?? 0;
        groups[row] = this.context.groups.of(name, tagsAt(rows, row), group.dimensions).number;
      }
      this.emitRows({ ...rows, name, database: '', retentionPolicy: '', groups }, selected, count);
    }
  }
}

export const trickleModule = chainMethod(
  'trickle',
  method([], (parent: PipelineNode, _args, call) =>
    parent.provides === 'batch'
      ? parent.link(new TrickleNode(parent.graph, 'batch', 'stream'))
      : call.panic('cannot Trickle stream edge'),
  ),
  ['Turns batches into a stream of single points.', '|trickle()'],
);
