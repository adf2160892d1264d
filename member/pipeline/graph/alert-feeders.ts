import type { PipelineNode } from './node.ts';
import { ancestorsOf } from './walk.ts';

/** The alert nodes, and all nodes whose output they depend on. An error in any other node costs no alert. */
export function alertFeeders(nodes: readonly PipelineNode[]): ReadonlySet<PipelineNode> {
  const alerts = nodes.filter(({ kind }) => kind === 'alert');
  return new Set([...alerts, ...ancestorsOf(alerts, ({ feeders }) => feeders)]);
}

/** The names of a rule's other nodes. A script without alerts has none, because its outputs are all that it has. */
export function besideAlerts(nodes: readonly PipelineNode[]): ReadonlySet<string> {
  const feeding = alertFeeders(nodes);
  return new Set(feeding.size === 0 ? [] : nodes.filter((node) => !feeding.has(node)).map(({ name }) => name));
}
