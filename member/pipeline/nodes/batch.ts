import { ok } from '../../base/errors/result.ts';
import { method } from '../../tick/evaluate/describe.ts';
import type { ObjectDefinition } from '../../tick/evaluate/describe.ts';
import { PassingMachine } from '../engine/machine.ts';
import type { MachineContext } from '../engine/machine.ts';
import { anyNode, nodeDefinition } from '../graph/chain-node.ts';
import { PipelineNode } from '../graph/node.ts';
import type { Graph } from '../graph/node.ts';
import { QueryFluxNode } from './query/query-flux.ts';
import { QueryNode } from './query/query.ts';

const batchDefinition: ObjectDefinition<BatchNode> = nodeDefinition({
  goType: '*pipeline.BatchNode',
  embeds: [anyNode],
  help: {
    query: [
      'Runs an InfluxQL query on a schedule, and passes on its result.',
      "|query('SELECT mean(usage_idle) FROM telegraf.autogen.cpu')\n    .period(5m)\n    .every(1m)",
    ],
    queryFlux: [
      'Has InfluxDB run a Flux script on a schedule. Each table of its result becomes a batch.',
      "|queryFlux('from(bucket: \"telegraf\") |> range(start: -5m)')\n    .org('acme')\n    .every(1m)",
    ],
  },
  chainMethods: {
    query: method(['string'], (node: BatchNode, [query]) => node.link(new QueryNode(node.graph, query))),
    queryFlux: method(['string'], (node: BatchNode, [query]) => node.link(new QueryFluxNode(node.graph, query))),
  },
});

/** `batch`: the source of a batch task. */
export class BatchNode extends PipelineNode {
  readonly definition = batchDefinition;
  readonly kind = 'batch';

  constructor(graph: Graph) {
    super(graph, 'none', 'batch');
  }

  /** The task's Graphviz text omits this node's edges and begins at the `query` nodes, as in Kapacitor 1.5.4. */
  override get isDrawn(): boolean {
    return false;
  }

  override createMachine(context: MachineContext) {
    return ok(new PassingMachine(context, this));
  }
}
