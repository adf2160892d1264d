import { ok } from '../../base/errors/result.ts';
import { method } from '../../tick/evaluate/describe.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { PassingMachine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
import { anyNode, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { Graph } from '../graph/node.ts';
import { FromNode } from './from.ts';

const streamDefinition: ObjectDefinition<StreamNode> = nodeDefinition({
  goType: '*pipeline.StreamNode',
  embeds: [anyNode],
  help: {
    from: ['Selects the points that a stream task reads.', "|from()\n    .measurement('cpu')\n    .groupBy('host')"],
  },
  chainMethods: {
    from: method([], (node: StreamNode) => node.link(new FromNode(node.graph))),
  },
});

/** `stream`: the source of a stream task. The task's dbrps and its `from` nodes determine which points it gets. */
export class StreamNode extends PipelineNode {
  readonly definition = streamDefinition;
  readonly kind = 'stream';

  constructor(graph: Graph) {
    super(graph, 'stream');
  }

  override createMachine(context: MachineContext) {
    return ok(new PassingMachine(context, this));
  }
}
