/** An export from a dashboard often lacks the tags that its query filtered on, and names a field after its function. */
import { lambdasOf, partsOf } from '../../../member/pipeline/graph/node-lambdas.ts';
import type { PipelineNode } from '../../../member/pipeline/graph/node.ts';
import { InfluxqlNode } from '../../../member/pipeline/nodes/influxql/influxql.ts';

/** The names that the script reads and that no point has. `lines` is line protocol. */
export function missingNames(nodes: readonly PipelineNode[], lines: string): readonly string[] {
  const has = (name: string): boolean =>
    [' ', ','].some((before) => lines.includes(`${before}${name.replace(/[ ,=]/g, '\\$&')}=`));
  return [...new Set(nodes.slice(0, 1).flatMap(namesRead))].filter((name) => name !== 'time' && !has(name));
}

/** `lines` is the CSV as line protocol. */
export function missingColumns(nodes: readonly PipelineNode[], lines: string): readonly string[] {
  return missingNames(nodes, lines).map(
    (name) =>
      `the script reads "${name}", but the CSV has no such column. Add it, or export the points as line protocol`,
  );
}

function namesRead(node: PipelineNode): readonly string[] {
  // The later lambdas of an `eval` may read the results of the earlier ones.
  const parts = lambdasOf(node)
    .slice(0, node.kind === 'eval' ? 1 : undefined)
    .flatMap((lambda) => partsOf(lambda));
  const own = parts.flatMap((part) => (part.kind === 'reference' ? [part.name] : []));
  if (node instanceof InfluxqlNode) return [node.field];
  return node.traits.fields === 'same' ? [...own, ...node.children.flatMap(namesRead)] : own;
}
