import { remembered } from '../../base/values/remembered.ts';
import type { Graph, PipelineNode } from './node.ts';

/** Returns every node once, parents before children, in the order in which Kapacitor 1.5.4 prints and starts them. */
export function walkOrder(graph: Graph): readonly PipelineNode[] {
  const finished: PipelineNode[] = [];
  const seen = new Set<PipelineNode>();
  const visit = (node: PipelineNode): void => {
    if (seen.has(node)) return;
    seen.add(node);
    for (const child of node.children) visit(child);
    finished.push(node);
  };
  for (const source of [...graph.sources].reverse()) visit(source);
  return finished.reverse();
}

/** The nodes above the given ones. */
export function ancestorsOf(
  nodes: readonly PipelineNode[],
  above = (node: PipelineNode): readonly PipelineNode[] => node.parents,
): ReadonlySet<PipelineNode> {
  // A set's loop also visits what is added during it.
  const found = new Set(nodes.flatMap(above));
  for (const node of found) for (const parent of above(node)) found.add(parent);
  return found;
}

const totalShifts = new WeakMap<PipelineNode, number>();

/** How far the times of a node's results are ahead of the data that has just arrived. A join waits for its slowest parent. */
export function totalShiftSeconds(node: PipelineNode): number {
  return remembered(totalShifts, node, () => {
    const above = node.parents.map(totalShiftSeconds);
    return node.shiftSeconds + (above.length === 0 ? 0 : Math.min(...above));
  });
}

/** Graphviz text for a pipeline that is not running. */
export function graphText(taskId: string, nodes: readonly PipelineNode[]): string {
  const edges = nodes
    .filter((node) => node.isDrawn)
    .flatMap((node) => node.children.map((child) => `${node.name} -> ${child.name};\n`));
  return `digraph ${taskId} {\n${edges.join('')}}`;
}
