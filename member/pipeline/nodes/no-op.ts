import { ok } from '../../base/errors/result.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { PassingMachine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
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
    return ok(new PassingMachine(context, this));
  }
}
