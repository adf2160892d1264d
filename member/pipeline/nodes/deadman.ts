import { formatGoDuration } from '../../base/time/duration.ts';
import { variadicMethod } from '../../tick/evaluate/describe.ts';
import type { LambdaNode } from '../../tick/syntax/node.ts';
import type { NodeModule } from '../graph/chain-node.ts';
import type { PipelineNode } from '../graph/node.ts';
import { AlertNode } from './alert/alert.ts';
import { deadmanCondition } from './alert/definition/deadman-condition.ts';
import { DerivativeNode } from './derivative.ts';
import { StatsNode } from './stats.ts';

/** `deadman`: an alert that fires if a node emits too few points. It consists of `stats`, `derivative` and `alert`. */
export function addDeadman(
  node: PipelineNode,
  threshold: number,
  intervalNs: bigint,
  conditions: readonly LambdaNode[] = [],
): AlertNode {
  const { graph } = node;
  const stats = StatsNode.addTo(node, intervalNs);
  stats.isAligned = true;
  stats.isOfDeadman = true;
  const rate = stats.link(new DerivativeNode(graph, 'stream', 'emitted'));
  rate.isNonNegative = true;
  rate.unitNs = intervalNs;
  const alert = rate.link(new AlertNode(graph, 'stream'));
  alert.crit = deadmanCondition(threshold, conditions);
  alert.watchedName = node.name;
  alert.messageId = graph.deadman.id.replace('NODE_NAME', () => node.name);
  alert.message = graph.deadman.message.replace('INTERVAL', () => formatGoDuration(intervalNs));
  return alert;
}

export const deadmanModule: NodeModule = {
  help: {
    deadman: [
      'Raises an alert if too few points pass here, for example because a host is silent.',
      "|deadman(0.0, 30s)\n    .topic('silent-hosts')",
    ],
  },
  nodeMethods: {
    deadman: variadicMethod(['float', 'duration'], 'lambda', (parent: PipelineNode, [threshold, interval], lambdas) =>
      addDeadman(parent, threshold, interval, lambdas),
    ),
  },
};
