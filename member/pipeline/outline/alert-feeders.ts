import type { PipelineNode } from '../graph/node.ts';
import { ancestorsOf } from '../graph/walk.ts';

/** The alert nodes, and all nodes whose output they depend on. An error in any other node costs no alert. */
export function alertFeeders(nodes: readonly PipelineNode[]): ReadonlySet<PipelineNode> {
  const alerts = nodes.filter(({ kind }) => kind === 'alert');
  return new Set([...alerts, ...ancestorsOf(alerts, ({ feeders }) => feeders)]);
}
